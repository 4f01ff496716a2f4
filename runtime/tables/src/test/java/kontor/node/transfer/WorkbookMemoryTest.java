package kontor.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.SplittableRandom;
import kontor.kernel.model.Json;
import kontor.node.workbook.Workbook;
import kontor.seeds.Chaos;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A workbook whose texts exceed the heap is read and written. */
@Tag("slow")
class WorkbookMemoryTest {
    private static final int ROWS = Chaos.size(20_000, 100_000);

    private static String name(int row) {
        var bytes = new byte[20];
        new SplittableRandom(row).nextBytes(bytes);
        return HexFormat.of().formatHex(bytes).repeat(45);
    }

    /** Copies the patients of one workbook to another, and fails if one has the name of another row. */
    static final class Copy {
        private Copy() {}

        public static void main(String[] files) throws IOException {
            var input = Workbook.open(Path.of(files[0]));
            try (var out = Files.newOutputStream(Path.of(files[1]))) {
                var table = new WorkbookExport(out, Patients.fields());
                input.read(input.sheets().getFirst(), row -> {
                    var id = SheetCell.of(row.cells().get(0)).asText();
                    var name = SheetCell.of(row.cells().get(1)).asText();
                    if (!name.equals(name(Integer.parseInt(id)))) {
                        throw new IllegalStateException("the wrong text in row " + row.number());
                    }
                    table.write(Json.object().put("id", id).put("lastName", name));
                    return true;
                });
                table.finish();
            }
        }
    }

    @Test
    void sharedStringsAreNotHeldInMemory(@TempDir Path folder) throws Exception {
        var book = new Book();
        var rows = new ArrayList<String>();
        for (int i = 0; i < ROWS; i++) {
            rows.add(book.row(book.number(i, "General"), name(i)));
        }
        // The rows of a sorted sheet refer to their texts in any order.
        Collections.shuffle(rows, new SplittableRandom(1));
        var in = book.sheet("Data", rows.toArray(String[]::new)).write(folder.resolve("in.xlsx"));
        var out = folder.resolve("out.xlsx");
        var temporary = Files.createDirectory(folder.resolve("tmp"));
        var copy = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx32m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + temporary,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Copy.class.getName(),
                        in.toString(),
                        out.toString())
                .redirectErrorStream(true)
                .start();
        var said = new String(copy.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(copy.waitFor()).as(said).isZero();
        assertThat(temporary).isEmptyDirectory();
        assertThat(Files.size(out)).isGreaterThan(ROWS * 20L);
    }
}
