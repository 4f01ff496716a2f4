package kontor.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import kontor.kernel.model.Json;
import kontor.node.transfer.ImportFile.Item;
import kontor.seeds.SeededTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The exports of PostgreSQL, MySQL and Stripe are read as they are written, and text stays text. */
class DatabaseExportsTest {
    private static final List<String> PIECES =
            List.of("\\", "N", "NULL", "\"", "\t", "\n", "\r", ",", " ", "{", "}", "'", "=", "0", "t", "ä", ".", "\0");

    @TempDir
    private Path folder = Path.of("");

    private Imported read(String text) throws IOException {
        return read(text, ImportOptions.NONE, DumpOptions.NONE);
    }

    private Imported read(String text, TextFormat format, String... columns) throws IOException {
        return read(text, ImportOptions.NONE, new DumpOptions(format, null, List.of(columns)));
    }

    private Imported read(String text, ImportOptions options, DumpOptions dump) throws IOException {
        var path = Files.writeString(folder.resolve("export.csv"), text);
        var file = ImportFile.open(path, Patients.fields(), options, dump, Questions.NOBODY);
        var items = new ArrayList<Item>();
        file.each(items::add);
        return new Imported(file, items);
    }

    private static String sample(String name) throws IOException {
        try (var in = DatabaseExportsTest.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static List<String> column(Imported read, String field) {
        return read.values(field).subList(0, 3);
    }

    @Test
    void bothFormatsOfPostgresGiveTheValuesOfItsTable() throws IOException {
        for (var name : List.of("postgres-copy.csv", "postgres-copy.txt")) {
            var read = read(sample(name));
            assertThat(column(read, "lastName")).containsExactly("\" Ann \"", "\"l1\\nl2\\tx\\\\y\"", "\"{x}\"");
            assertThat(column(read, "firstName")).containsExactly("\"\"", "null", "\"NULL\"");
            assertThat(column(read, "weight")).containsExactly("1.234", "null", "2");
            assertThat(column(read, "score")).startsWith("150000000000000000000");
            assertThat(column(read, "insured")).containsExactly("true", "false", "null");
            assertThat(column(read, "allergies"))
                    .containsExactly(
                            Json.text(Json.of(List.of("nuts", "rye bread", "a,b", "q\"x", "b\\s", "NULL", ""))),
                            "[]",
                            "[\"t\",\"f\"]");
            assertThat(column(read, "seenAt"))
                    .containsExactly("\"2024-01-02T03:04:05.123+01:00\"", "\"1880-01-01T00:00:00Z\"", "null");
            assertThat(column(read, "stay")).containsExactly("\"PT26H3M4S\"", "\"PT-22H\"", "\"PT72H\"");
            assertThat(column(read, "contacts")).startsWith("[{\"name\":\"Bo\"}]");
            assertThat(column(read, "labels")).startsWith("{\"k\":\"x\\ny\"}");
            assertThat(read.items().getLast().reason()).contains("'infinity'", "without months and years");
            assertThat(read.said()).contains("--format postgres-");
        }
    }

    @Test
    void theThreeExportsOfMysqlGiveTheSameRows() throws IOException {
        var header = "id,lastName,firstName,born,insured,allergies";
        var enclosed = "\"a\",\"x\\\"y\\\\\\\nz\",\\N,\"0000-00-00\",1,\"nuts,milk\"\n\"b\",\"B\",\"\",\\N,0,\"\"\n";
        var tabs = "a\tx\"y\\\\\\\nz\t\\N\t0000-00-00\t1\tnuts,milk\nb\tB\t\t\\N\t0\t\n";
        var all = List.of(
                read(header + "\n" + enclosed),
                // Without OPTIONALLY, numbers are enclosed too.
                read(header + "\n" + enclosed.replaceAll(",([01]),", ",\"$1\",")),
                read(enclosed, TextFormat.MYSQL_OUTFILE, header.split(",", -1)),
                read(tabs, TextFormat.MYSQL_OUTFILE, header.split(",", -1)),
                read(header.replace(',', '\t') + "\n" + tabs),
                read(header.replace(',', '\t') + "\n"
                        + tabs.replace("\\N", "NULL").replace("\\\n", "\\n")),
                read(header + "\na,\"x\"\"y\\\nz\",NULL,0000-00-00,1,\"nuts,milk\"\nb,B,,NULL,0,\n"));
        for (var read : all) {
            assertThat(read.values("lastName")).containsExactly("\"x\\\"y\\\\\\nz\"", "\"B\"");
            assertThat(read.values("firstName")).containsExactly("null", "\"\"");
            assertThat(read.values("born")).containsExactly("null", "null");
            assertThat(read.values("insured")).containsExactly("true", "false");
            assertThat(read.values("allergies")).containsExactly("[\"nuts\",\"milk\"]", "[]");
            assertThat(read.said()).contains("zero date");
        }
    }

    @Test
    void textThatOnlyLooksLikeADatabasesStaysText() throws IOException {
        var read = read("id,lastName\na,{x}\nb,t\nc,NULL\nd,C:\\temp\ne,\"\\N\"\n");
        assertThat(read.values("lastName"))
                .containsExactly("\"{x}\"", "\"t\"", "\"NULL\"", "\"C:\\\\temp\"", "\"\\\\N\"");
        assertThat(read.said()).contains("'NULL' in line 4 is read as text", "--format mysql-workbench");
        assertThat(read("id\tlastName\na\tC:\\dir\n").values("lastName")).containsExactly("\"C:\\\\dir\"");
    }

    @Test
    void spacesThatAreTrimmedForWantOfAProofAreNamedWithTheFormatThatKeepsThem() throws IOException {
        var commas = "id,lastName,visits\na,A, 1\nb, B ,2\n";
        var tabs = "id\tlastName\tfirstName\na\tAl\tA\nb\tB\t  \n";

        assertThat(read(commas).values("lastName")).containsExactly("\"A\"", "\"B\"");
        assertThat(read(commas).said()).contains("spaces", "' B ' in line 3", "--format postgres-csv");
        assertThat(read(tabs).said()).contains("'  ' in line 3", "--format postgres-text", "mysql-batch");
        assertThat(read(commas, TextFormat.POSTGRES_CSV).values("lastName")).endsWith("\" B \"");
        assertThat(read(commas, TextFormat.CSV).said()).doesNotContain("spaces");
        assertThat(read("id,lastName,visits\na,\" A \", 1\n").said()).doesNotContain("spaces");
    }

    @Test
    void whatMayBeTextOrAnEscapeIsAskedAbout() throws IOException {
        for (var text : List.of(
                "id,lastName\na,\\N\n",
                "id\tlastName\na\tC:\\temp\n",
                "id,lastName\n\"a\",\"x\\\\y\"\n",
                "id,lastName\n\"a\",\"x\\\"y\"\n")) {
            assertThatThrownBy(() -> read(text))
                    .isInstanceOf(Unclear.class)
                    .hasMessageContainingAll("line 2", "--format csv");
        }
        assertThat(read("id,lastName\na,\\N\n", TextFormat.CSV).values("lastName"))
                .containsExactly("\"\\\\N\"");
        assertThat(read("id,insured\na,\\N\n", TextFormat.CSV)
                        .items()
                        .getFirst()
                        .reason())
                .contains("true or false");
    }

    @Test
    void quotesBetweenTabsAreNotRemovedByAGuess() throws IOException {
        var text = "id\tlastName\tborn\na\t\"Al\"\t\\N\n";
        assertThatThrownBy(() -> read(text)).isInstanceOf(Unclear.class);
        for (var format : List.of(TextFormat.POSTGRES_TEXT, TextFormat.MYSQL_OUTFILE)) {
            assertThat(read(text, format).values("lastName")).containsExactly("\"\\\"Al\\\"\"");
        }
    }

    @Test
    void aSpreadsheetWithTheWordNullKeepsItsDecimalCommasAndTotals() throws IOException {
        var read = read("id;lastName;weight\na-1;A;1.234\na-2;B;2,5\na-3;C;NULL\nTotal;;1.236,5\n");
        assertThat(read.values("weight")).containsExactly("1234", "2.5", "null");
    }

    @Test
    void aDamagedExportIsRefusedWithItsCause() throws IOException {
        assertThat(read("id,allergies\na,{x}\nb,\"{x,y\"\n").values("allergies"))
                .satisfiesExactly(
                        one -> assertThat(one).isEqualTo("[\"x\"]"),
                        one -> assertThat(one).contains("but is none"));
        assertThat(read("id,allergies\na,{x}\nb,y\nc,{{x}}\n")
                        .values("allergies")
                        .getFirst())
                .contains("unlike other cells");
        assertThat(read("id,allergies\na,{{x}}\n").items().getFirst().reason()).contains("more dimensions");
        assertThat(read("a\t12", TextFormat.POSTGRES_TEXT, "id", "visits")
                        .items()
                        .getFirst()
                        .reason())
                .contains("cut off");
        assertThatThrownBy(() -> read("a\tC:\\dir\n", TextFormat.POSTGRES_TEXT, "id", "lastName"))
                .hasMessageContaining("'\\d' is no escape");
        assertThatThrownBy(() -> read("a\t\\N\n")).hasMessageContaining("--columns");
    }

    @Test
    void refusedRowsOfAnExportAreReadBackWithOrWithoutItsOptions() throws IOException {
        var read = read(
                "a\t \\\\N \t\\N\t1.234\nb\tNULL\t\t\\N\n",
                TextFormat.POSTGRES_TEXT,
                "id",
                "lastName",
                "firstName",
                "weight");
        var file = folder.resolve("refused.txt");
        try (var refused = read.file().refused(file)) {
            read.items().forEach(item -> refused.add(item, "no"));
        }
        var text = Files.readString(file);
        for (var again :
                List.of(read(text), read(text, TextFormat.POSTGRES_TEXT, "id", "lastName", "firstName", "weight"))) {
            assertThat(again.items())
                    .map(Item::entity)
                    .isEqualTo(read.items().stream().map(Item::entity).toList());
        }
    }

    @Test
    void aColumnThatNamesUtcIsInUtcWhateverTheZoneOfTheOthers() throws IOException {
        var berlin = new ImportOptions(
                null, null, null, null, null, ZoneId.of("Europe/Berlin"), null, Map.of(), Set.of(), false, null);
        for (var options : List.of(ImportOptions.NONE, berlin)) {
            for (var name : List.of("Seen (UTC)", "Seen date (UTC)", "Seen At (UTC)")) {
                assertThat(read("id," + name + "\nch_1,2024-01-02 03:04\n", options, DumpOptions.NONE)
                                .values("seenAt"))
                        .containsExactly("\"2024-01-02T03:04:00Z\"");
            }
        }
    }

    @Test
    void aTextThatLooksLikeANullLeadsToTheDefaultOfPostgresIfCellsAreEmpty() {
        for (var text : List.of(
                "id,lastName,firstName\na,\\N,\n",
                "id,lastName,firstName\na,\\N,\nb,C:\\temp,B\n",
                "id,lastName,allergies\na,\\N,\"{x,y}\"\nb,,\"{y,z}\"\n")) {
            assertThatThrownBy(() -> read(text)).hasMessageContaining("say --format postgres-csv or ");
        }
        assertThatThrownBy(() -> read("id,lastName\na,\\N\n"))
                .hasMessageContaining("say --format postgres-csv --null '\\N' or --format postgres-csv or ");
    }

    @Test
    void emptyCellsBesideAnotherMarkForNullAreNoted() throws IOException {
        var slashN = new DumpOptions(TextFormat.POSTGRES_CSV, "\\N", List.of());

        assertThat(read("id,lastName\na,\\N\nb,\n", ImportOptions.NONE, slashN).said())
                .contains("line 3", "empty text", "without --null");
        assertThat(read("id,lastName\na,\\N\nb,\"\"\n", ImportOptions.NONE, slashN)
                        .said())
                .doesNotContain("without --null");
    }

    @Test
    void theBitsOfMysqlAreBooleans() throws IOException {
        var rows = "a\t\1\nb\t\\0\nc\t\1\nd\t\1\n";
        for (var read : List.of(
                read(rows, TextFormat.MYSQL_OUTFILE, "id", "insured"),
                read(rows.replaceAll("(.)\t(.+)", "\"$1\",\"$2\""), TextFormat.MYSQL_OUTFILE, "id", "insured"),
                read("id\tinsured\n" + rows.replace("\\0", "\0"), TextFormat.MYSQL_BATCH))) {
            assertThat(read.values("insured")).containsExactly("true", "false", "true", "true");
        }
        // Each zero byte is at an even position, as in UTF-16.
        assertThat(read("101\t\0\n102\t\0\n", TextFormat.MYSQL_OUTFILE, "id", "insured")
                        .values("insured"))
                .containsExactly("false", "false");
        assertThatThrownBy(() -> read("a\1\1\2\3\n", TextFormat.MYSQL_BATCH)).hasMessageContaining("binary data");
    }

    @Test
    void aCarriageReturnAtTheEndOfARowIsTextUnlessAllRowsEndWithOne() throws IOException {
        for (var read : List.of(
                read("a\tcr\r\nb\tB\n", TextFormat.MYSQL_OUTFILE, "id", "lastName"),
                read("id\tlastName\na\tcr\r\n", TextFormat.MYSQL_BATCH),
                read("id\tborn\tlastName\na\t\\N\tcr\r\nb\t\\N\tB\n"))) {
            assertThat(read.values("lastName")).startsWith("\"cr\\r\"");
        }
        for (var rows : List.of("a\tA\r\nb\tB\r\n", "id\tlastName\na\tA\r\n", "a\tA\r\nb\ttwo\nlines\r\n")) {
            var read = read(rows, TextFormat.MYSQL_OUTFILE, "id", "lastName");
            assertThat(read.values("lastName")).startsWith("\"A\"");
            assertThat(read.said()).contains("carriage return");
        }
    }

    @Test
    void aTextThatAnUnescapedLineFeedHasCutIsRefusedAndNotShortened() throws IOException {
        var read = read("a\tA\r\nb\ttwo\nlines\r\n", TextFormat.MYSQL_OUTFILE, "id", "lastName");

        assertThat(read.values("lastName").get(1)).contains("seems to go on in the next line");
    }

    @SeededTest(30)
    void anyTextSurvivesEachFormat(long seed) throws IOException {
        var random = new SplittableRandom(seed);
        var texts = random.ints(8, 0, 6)
                .mapToObj(
                        size -> random.ints(size, 0, PIECES.size())
                                        .mapToObj(PIECES::get)
                                        .collect(Collectors.joining()) + "x")
                .toList();
        var options = new ImportOptions(
                StandardCharsets.UTF_8, null, null, null, null, null, null, Map.of(), Set.of(), false, null);
        for (var format : List.of(
                TextFormat.POSTGRES_CSV, TextFormat.POSTGRES_TEXT, TextFormat.MYSQL_OUTFILE, TextFormat.MYSQL_BATCH)) {
            var separator = format == TextFormat.POSTGRES_TEXT || format == TextFormat.MYSQL_BATCH ? "\t" : ",";
            var file = new StringBuilder();
            for (int i = 0; i < texts.size(); i++) {
                file.append(String.join(separator, "p" + i, written(format, texts.get(i)), written(format, null)))
                        .append('\n');
            }
            var read = read(
                    file.toString(), options, new DumpOptions(format, null, List.of("id", "lastName", "firstName")));
            assertThat(read.values("lastName"))
                    .as(format.word())
                    .isEqualTo(
                            texts.stream().map(text -> Json.text(Json.of(text))).toList());
            assertThat(read.values("firstName")).containsOnly("null");
        }
    }

    private static String written(TextFormat format, @Nullable String text) {
        if (text == null) {
            return format.nullText();
        }
        var escaped = text.replace("\\", "\\\\").replace("\0", "\\0");
        return switch (format) {
            case POSTGRES_CSV -> text.matches("[^\",\r\n]+") ? text : '"' + text.replace("\"", "\"\"") + '"';
            case MYSQL_OUTFILE -> '"' + escaped.replace("\"", "\\\"").replace("\n", "\\\n") + '"';
            case POSTGRES_TEXT ->
                escaped.replace("\n", "\\n").replace("\t", "\\t").replace("\r", "\\r");
            default -> escaped.replace("\n", "\\n").replace("\t", "\\t");
        };
    }
}
