package kontor.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import kontor.sdk.KontorException;
import kontor.seeds.SeededTest;
import org.apache.poi.poifs.filesystem.POIFSFileSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A workbook that cannot be read whole is refused before its first row, with the cause. */
class UnreadableWorkbookTest {
    private static final String SHEET = "xl/worksheets/sheet1.xml";

    private final Book book = new Book();
    private final Path file;

    UnreadableWorkbookTest(@TempDir Path folder) {
        file = folder.resolve("in.xlsx");
    }

    private String refusal() {
        return String.valueOf(catchThrowableOfType(
                KontorException.class,
                () -> ImportFile.open(file, Patients.fields(), ImportOptions.NONE, Questions.NOBODY)));
    }

    private Book patients(String more) {
        return book.sheet("Data", book.row("id", "lastName"), book.row("a", "Ada"), more);
    }

    @ParameterizedTest
    @CsvSource({"Workbook, old format .xls", "EncryptedPackage, is encrypted", "WordDocument, no workbook"})
    void anOlderContainerIsNamedByItsContent(String stream, String cause) throws IOException {
        try (var container = new POIFSFileSystem();
                var out = Files.newOutputStream(file)) {
            container.createDocument(new ByteArrayInputStream(new byte[100]), stream);
            container.writeFilesystem(out);
        }
        assertThat(refusal()).contains("KON-1930", cause);
    }

    @ParameterizedTest
    @CsvSource({"mimetype, .ods", "xl/workbook.bin, .xlsb", "patients.csv, zip archive"})
    void anotherArchiveIsNamedByItsContent(String part, String cause) throws IOException {
        Book.zip(file, Map.of(part, "x"));
        assertThat(refusal()).contains("KON-1930", cause);
    }

    @SeededTest(1)
    void aFileThatIsCutOrChangedAnywhereIsRefusedOrReadAsItWas(long seed) throws IOException {
        var random = new SplittableRandom(seed);
        var whole = Files.readAllBytes(patients("").write(file));
        for (int i = 0; i < 100; i++) {
            Files.write(file, Arrays.copyOf(whole, random.nextInt(4, whole.length)));
            assertThat(refusal()).as("seed %d", seed).contains("KON-1930", "cut off or damaged");

            var changed = whole.clone();
            changed[random.nextInt(4, whole.length)] ^= (byte) (1 << random.nextInt(8));
            try {
                var read = Imported.of(Files.write(file, changed));
                assertThat(read.values("lastName")).as("seed %d", seed).containsExactly("\"Ada\"");
            } catch (KontorException e) {
                assertThat(e.code()).as("seed %d", seed).isIn("KON-1930", "KON-1931");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <row><c t="s"><v>99</v></c></row>                       | text 99 of 4
            <row><c t="s"><v>x</v></c></row>                        | row 3
            <row><c s="7"><v>1</v></c></row>                        | style 7
            <row r="2"><c><v>1</v></c></row>                        | follows row 2
            <row><c r="ZZZZ3"><v>1</v></c></row>                    | columns
            <row><c r="A3"><v>1</v></c><c r="A3"><v>2</v></c></row> | two cells
            <row><c>                                                | row 3
            """)
    void aFaultInTheSheetIsNamedWithItsRow(String xml, String cause) throws IOException {
        patients(xml).write(file);
        assertThat(refusal()).contains("KON-1930", "sheet 'Data'", cause);
    }

    @Test
    void entitiesAreNotExpanded() throws IOException {
        patients("")
                .part(SHEET, "<!DOCTYPE worksheet [<!ENTITY a \"id\">]><worksheet>&a;</worksheet>")
                .write(file);
        assertThat(refusal()).contains("DOCTYPE");
    }

    @Test
    void aFileThatUnpacksBeyondTheLimitIsRefusedWhateverItsDirectorySays() throws IOException {
        var bytes = Files.readAllBytes(patients(" ".repeat(65 << 20)).write(file));
        assertThat(refusal()).contains("KON-1931", "unpacks to 66 MiB", "64 MiB");

        // In the directory the size stands 22 bytes before the name.
        int name = new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf(SHEET);
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(name - 22, 500);
        Files.write(file, bytes);
        assertThat(refusal()).contains("KON-1931", "more than its directory says");
    }

    @Test
    void anEndlessTextCostsItsRowAndAnEndlessTagTheFile() throws IOException {
        var endless = "x".repeat(3 << 20);
        patients(book.row("b", "<c t=\"inlineStr\"><is><t>" + endless + "</t></is></c>"))
                .write(file);
        assertThat(Imported.of(file).values("lastName").get(1)).contains("(B3)", "more than 1048576 characters");
        book.part(SHEET, "<worksheet a=\"" + endless + "\"/>").write(file);
        assertThatThrownBy(() -> Imported.of(file)).hasMessageContaining("a tag is longer");
    }

    @Test
    void manyAmpersandsAndLinksAreOrdinary() throws IOException {
        var rows = new StringBuilder();
        for (int i = 0; i < 30; i++) {
            rows.append(book.row("p" + i, "&".repeat(5_000)));
        }
        patients(rows.toString())
                .part("xl/worksheets/_rels/sheet1.xml.rels", "<Relationship/>".repeat(200_000))
                .write(file);
        assertThat(Imported.of(file).items()).hasSize(31).allMatch(item -> item.entity() != null);
    }
}
