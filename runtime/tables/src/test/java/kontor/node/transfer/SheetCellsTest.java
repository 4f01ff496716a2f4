package kontor.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A workbook's cell gives the value that a spreadsheet shows, or its row is refused with the cell's name. */
class SheetCellsTest {
    private final Book book = new Book();

    @TempDir
    private Path folder = Path.of("");

    private Path file(String field, String... cells) throws IOException {
        var rows = new ArrayList<>(List.of(book.row("id", field)));
        for (var cell : cells) {
            rows.add(book.row("p-" + rows.size(), cell));
        }
        return book.sheet("Data", rows.toArray(String[]::new)).write(folder.resolve("in.xlsx"));
    }

    private List<String> column(String field, String... cells) throws IOException {
        return Imported.of(file(field, cells)).values(field);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            weight      | 0.30000000000000004 | General                  | 0.3
            weight      | 1234.4999999999998  | #,##0.00                 | 1234.50
            weight      | 1.234               | General                  | 1.234
            weight      | 23.7881             | 0.00                     | 23.7881
            weight      | -5                  | #,##0.00\\ "€";[Red]\\-0 | -5.00
            weight      | 12.5                | 0.00\\ \\D\\M            | 12.50
            weight      | 1.4999999999999999E-2 | 0.00E+00               | 0.015
            weight      | 0.19                | #9                       | 0.19
            weight      | 7.0000000000000007E-2 | 0.0%                   | 0.070
            weight      | 1234567890123.45    | General                  | 1234567890123.45
            visits      | 999999999999999     | General                  | 999999999999999
            visits      | 4.006381333931E12   | #11                      | 4006381333931
            visits      | 1067                | 00000                    | 1067
            address.zip | 1067                | 00000                    | "01067"
            address.zip | 950                 | 00\\-000                 | "00-950"
            address.zip | 1067                | [<=99999]00000;00000\\-0000 | "01067"
            address.zip | 10671234            | [<=99999]00000;00000\\-0000 | "01067-1234"
            address.zip | 123456              | "K-"000                  | "K-123456"
            address.zip | 12345               | #,##0                    | "12345"
            address.zip | 4006381333931       | General                  | "4006381333931"
            lastName    | 0.19                | 0%                       | "19%"
            lastName    | 45366               | #14                      | "2024-03-15"
            allergies   | 1.234               | General                  | ["1.234"]
            insured     | 1                   | 0.00                     | true
            born        | 45366               | #14                      | "2024-03-15"
            born        | 45366               | #31                      | "2024-03-15"
            born        | 45366               | [$-F800]dddd\\,\\ mmmm\\ dd | "2024-03-15"
            born        | 45365.99999999999   | DD.MM.YY;@               | "2024-03-15"
            born        | 1                   | #14                      | "1900-01-01"
            born        | 59                  | #14                      | "1900-02-28"
            born        | 61                  | #14                      | "1900-03-01"
            next        | 45366.604166666664  | #22                      | "2024-03-15T14:30:00"
            next        | 45366               | #22                      | "2024-03-15T00:00:00"
            seenAt      | 45366.5             | yyyy-mm-dd hh:mm" UTC"   | "2024-03-15T12:00:00Z"
            wakesAt     | 0.60416666666666663 | h:mm AM/PM               | "14:30:00"
            wakesAt     | 0                   | #20                      | "00:00:00"
            stay        | 1.5625              | #46                      | "PT37H30M"
            stay        | 6.25E-2             | h:mm                     | "PT1H30M"
            stay        | 1.0474537037037E-3  | mm:ss.0                  | "PT1M30.5S"
            """)
    void aNumberMeansWhatItsFormatShows(String field, String stored, String format, String value) throws IOException {
        assertThat(column(field, book.number(stored, format))).containsExactly(value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            visits      | 1.23456789012345E+18 | General | 15 digits
            address.zip | 4111111111111110     | 0       | 15 digits
            weight      | 12345678901234.56    | 0.00    | 15 digits
            weight      | 1E+999999999         | General | not a value
            weight      | NaN                  | General | not a value
            weight      | 45413                | #16     | got the date 2024-05-01
            born        | 60                   | #14     | no day 60
            born        | 0                    | #14     | no day 0
            born        | -3                   | #14     | no day -3
            born        | 1E+20                | #14     | is none
            born        | 45366                | General | expected date
            born        | 45366.5              | #22     | without a time of day
            born        | 0.5                  | #20     | expected date
            wakesAt     | 1.5                  | #46     | expected a time of day
            stay        | 45366                | #14     | expected a duration
            """)
    void aNumberThatIsNotTheFieldsValueIsRefused(String field, String stored, String format, String reason)
            throws IOException {
        assertThat(column(field, book.number(stored, format)))
                .singleElement()
                .asString()
                .startsWith("sheet 'Data', row 2: " + field + " (B2): ")
                .contains(reason);
    }

    @Test
    void aWorkbookMayCountItsDaysFrom1904() throws IOException {
        book.with("<workbookPr date1904=\"1\"/>");
        assertThat(column("born", book.number(43904, "#14"), book.number(0, "#14")))
                .containsExactly("\"2024-03-15\"", "\"1904-01-01\"");
    }

    @Test
    void libreOfficeCountsWithoutTheFalseLeapDay() throws IOException {
        book.with("<fileVersion appName=\"Calc\"/>");
        assertThat(column("born", book.number(2, "#14"), book.number(-1, "#14"), book.number(45366, "#14")))
                .containsExactly("\"1900-01-01\"", "\"1899-12-29\"", "\"2024-03-15\"");
    }

    @Test
    void aDateMayBeStoredInIso8601() throws IOException {
        assertThat(column("born", "<c t=\"d\"><v>2024-03-15T00:00:00.000Z</v></c>", "<c t=\"d\"><v>1880-01-02</v></c>"))
                .containsExactly("\"2024-03-15\"", "\"1880-01-02\"");
    }

    @Test
    void optionsApplyToTextAndATimeNeedsItsZone() throws IOException {
        var file = book.sheet(
                        "Data",
                        book.row("id", "weight", "born", "seenAt"),
                        book.row(
                                "a",
                                book.number(1.234, "General"),
                                book.number(45324, "#14"),
                                book.number(45366.5, "#22")),
                        book.row("b", "1.234", "02/03/2024", ""))
                .write(folder.resolve("in.xlsx"));
        var zone = ZoneId.of("Europe/Berlin");
        var all = new ImportOptions(null, null, ',', "d/M/yyyy", null, zone, null, Map.of(), Set.of(), false, null);
        var read = Imported.of(file, all);
        assertThat(read.values("weight")).containsExactly("1.234", "1234");
        assertThat(read.values("born")).containsExactly("\"2024-02-02\"", "\"2024-03-02\"");
        assertThat(read.values("seenAt")).containsExactly("\"2024-03-15T12:00:00+01:00\"", "null");
        var some = new ImportOptions(null, null, ',', "d/M/yyyy", null, null, null, Map.of(), Set.of(), false, null);
        assertThatThrownBy(() -> Imported.of(file, some)).hasMessageContaining("--zone");
    }

    @Test
    void currenciesInFormatsAreDroppedWithANoteUnlessTheyDiffer() throws IOException {
        var euros = book.number(5, "#,##0.00\\ [$€-407]");
        var read = Imported.of(file("weight", euros, book.number(6, "[$EUR]\\ 0"), "7 €", book.number(0.5, "0%")));
        assertThat(read.values("weight")).containsExactly("5.00", "6", "7", "0.50");
        assertThat(read.said()).contains("EUR, € is dropped", "in sheet 'Data', row 2", "19% as 0.19");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[$$-409]#,##0.00", "\"CHF\" 0.00", "_-* #,##0\\ \"zł\"_-", "£0", "#7"})
    void aSecondCurrencyRefusesTheFile(String format) {
        assertThatThrownBy(() -> column("weight", book.number(500, "0\\ \"€\""), book.number(500, format)))
                .hasMessageStartingWith("sheet 'Data', row 3, column 'weight'")
                .hasMessageContaining("another currency");
    }

    @Test
    void textIsKeptHoweverItIsStored() throws IOException {
        var runs = "<r><rPr><b/></rPr><t>東</t></r>\n<r><t xml:space=\"preserve\"> 京</t></r><rPh><t>トウ</t></rPh>";
        assertThat(column(
                        "firstName",
                        "007",
                        " =1+1 ",
                        book.shared(runs),
                        "<c t=\"inlineStr\"><is>" + runs + "</is></c>",
                        "a_x000D_\nb_x005F_x000D_",
                        book.shared("<t><![CDATA[<&>]]></t>"),
                        book.text(""),
                        "<c t=\"b\"><v>1</v></c>"))
                .containsExactly(
                        "\"007\"",
                        "\" =1+1 \"",
                        "\"東 京\"",
                        "\"東 京\"",
                        "\"a\\r\\nb_x000D_\"",
                        "\"<&>\"",
                        "null",
                        "\"true\"");
    }

    @Test
    void aFormulaGivesItsSavedResultOrIsRefused() throws IOException {
        var values = column(
                "weight",
                "<c><f>1+2</f><v>3</v></c>",
                "<c><f>100.1-100</f><v>9.9999999999994316E-2</v></c>",
                "<c><f>1-1</f><v>0</v></c>",
                "<c t=\"str\"><f>\"\"</f><v></v></c>",
                "<c><f>1+2</f></c>",
                "<c><f>1+2</f><v/></c>",
                "<c t=\"e\"><f>1/0</f><v>#DIV/0!</v></c>",
                "<c t=\"b\"><f>1=1</f><v>1</v></c>");
        assertThat(values.subList(0, 4)).containsExactly("3", "0.1", "0", "null");
        assertThat(values.subList(4, 6)).allMatch(reason -> reason.contains("formula has not been computed"));
        assertThat(values.get(6)).startsWith("sheet 'Data', row 8: weight (B8): it holds the error #DIV/0!");
        assertThat(values.get(7)).contains("expected a number");
    }

    @Test
    void theZeroThatALibraryWritesForEveryFormulaIsNoResult() throws IOException {
        book.with("<calcPr fullCalcOnLoad=\"1\"/>");
        assertThat(column("weight", "<c><f>1+2</f><v>0</v></c>"))
                .singleElement()
                .asString()
                .contains("has not been computed");
    }

    @Test
    void anIdIsReadAsItIsShownUnlessDigitsWereLost() throws IOException {
        var file = book.sheet(
                        "Data",
                        book.row("id", "lastName"),
                        book.row(book.number(7, "000"), "A"),
                        book.row(book.number("1.0E3", "General"), "B"),
                        book.row(book.number("1234567890123450000", "0"), "C"),
                        book.row("<c t=\"e\"><v>#N/A</v></c>", "D"))
                .write(folder.resolve("in.xlsx"));
        var ids = Imported.of(file).values("id");
        assertThat(ids.subList(0, 2)).containsExactly("\"007\"", "\"1000\"");
        assertThat(ids.get(2)).contains("id (A4)", "15 digits");
        assertThat(ids.get(3)).contains("id (A5)", "#N/A");
    }
}
