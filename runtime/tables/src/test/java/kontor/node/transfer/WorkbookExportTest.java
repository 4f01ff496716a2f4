package kontor.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.zip.ZipFile;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shapes;
import kontor.node.transfer.words.Patient;
import kontor.node.workbook.SheetWriter;
import kontor.seeds.SeededTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An exported workbook has typed cells, computes nothing, and is imported to the same rows. */
class WorkbookExportTest {
    private final Path file;

    WorkbookExportTest(@TempDir Path folder) {
        file = folder.resolve("out.xlsx");
    }

    private void export(List<? extends JsonNode> rows) throws IOException {
        try (var out = Files.newOutputStream(file)) {
            var table = new WorkbookExport(out, Patients.fields());
            rows.forEach(table::write);
            table.finish();
        }
    }

    private String sheet() throws IOException {
        try (var zip = new ZipFile(file.toFile())) {
            var sheet = zip.getInputStream(zip.getEntry("xl/worksheets/sheet1.xml"));
            return new String(sheet.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static ObjectNode patient() {
        return Json.object().put("id", "a").put("lastName", "A");
    }

    /** Returns a row as a node stores it, which turns a record without any value into none. */
    private static String stored(ObjectNode row) {
        if (row.path("address").valueStream().allMatch(JsonNode::isNull)) {
            row.putNull("address");
        }
        return Json.text(Fit.whole(row, Shapes.struct(Patient.class), "").value());
    }

    private void comeBack(List<ObjectNode> rows, String why) throws IOException {
        export(rows);
        var items = Imported.of(file).items();
        assertThat(items).as(why).hasSameSizeAs(rows).allMatch(item -> item.reason() == null);
        for (int i = 0; i < rows.size(); i++) {
            assertThat(stored(Objects.requireNonNull(items.get(i).entity())))
                    .as(why)
                    .isEqualTo(stored(rows.get(i)));
        }
    }

    @SeededTest(1)
    void anyRowsComeBackAsTheyWere(long seed) throws IOException {
        var patients = new Patients(new SplittableRandom(seed));
        comeBack(IntStream.range(0, 500).mapToObj(i -> patients.next("p-" + i)).toList(), "seed " + seed);
        assertThat(sheet()).doesNotContain("<f>");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            weight    | 12.50                           | t="n"><v>12.50<
            weight    | 0.1234567890123456              | >0.1234567890123456</t>
            weight    | 12345678901234567.89            | >12345678901234567.89</t>
            visits    | -999999999999999                | t="n"><v>-999999999999999<
            visits    | 9007199254740993                | >9007199254740993</t>
            score     | 0.30000000000000004             | >0.30000000000000004</t>
            insured   | true                            | t="b"><v>1<
            born      | "2024-03-15"                    | t="n"><v>45366<
            born      | "1900-02-28"                    | >1900-02-28</t>
            next      | "9999-12-31T23:59:59.999"       | t="n"><v>2958465.99999998
            seenAt    | "2024-03-15T12:00:00Z"          | t="n"><v>45366.5<
            seenAt    | "2024-03-15T00:00:00Z"          | t="n"><v>45366<
            seenAt    | "2024-03-15T12:00:00.000001Z"   | .000001Z</t>
            wakesAt   | "06:00:00"                      | t="n"><v>0.25<
            stay      | "PT36H"                         | t="n"><v>1.5<
            stay      | "PT-1H"                         | >PT-1H</t>
            firstName | "=1+1"                          | >=1+1</t>
            firstName | "007"                           | >007</t>
            firstName | "a\\u0001\\r\\uffff"            | >a_x0001__x000D__xFFFF_</t>
            firstName | "_x000D_"                       | >_x005F_x000D_</t>
            firstName | "_x0041\\r"                     | >_x005F_x0041_x000D_</t>
            firstName | ""                              | ></t>
            """)
    void aValueGetsACellOfItsTypeUnlessThatWouldChangeIt(String field, String json, String xml) throws IOException {
        comeBack(List.of(patient().<ObjectNode>set(field, Json.parse(json))), field);
        assertThat(sheet()).contains(xml);
    }

    @Test
    void aTextIsNeverCut() throws IOException {
        comeBack(List.of(patient().put("firstName", "x".repeat(32_767))), "the longest");
        assertThatThrownBy(() -> export(List.of(patient().put("firstName", "x".repeat(32_768)))))
                .hasMessageContainingAll("firstName of 'a'", "32767", "CSV");
    }

    @Test
    void rowsBeyondTheEndOfASheetAreRefused() throws IOException {
        var sheet = new SheetWriter(OutputStream.nullOutputStream(), "Patient", List.of("id"));
        for (int i = 0; i < 1_048_575; i++) {
            sheet.add(List.of());
        }
        assertThatThrownBy(() -> sheet.add(List.of())).hasMessageContainingAll("1048575 rows", "CSV");
    }
}
