package kontor.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The table is found in its workbook, and nothing that the workbook hides or merges is lost unsaid. */
class SheetLayoutTest {
    private final Book book = new Book();

    @TempDir
    private Path folder = Path.of("");

    private Path file() throws IOException {
        return book.write(folder.resolve("in.xlsx"));
    }

    private String patients(String id) {
        return "<sheetData>" + book.row("id", "lastName") + book.row(id, "Ada") + "</sheetData>";
    }

    private String at(String name, String text) {
        return book.text(text).replace("<c ", "<c r=\"" + name + "\" ");
    }

    @Test
    void ofSeveralSheetsOneMustBeChosen() throws IOException {
        book.sheetOf("2023", "visible", patients("old")).sheetOf("Neu & gut", "visible", patients("new"));
        var file = book.sheet("Empty").write(folder.resolve("named like.csv"));
        assertThatThrownBy(() -> Imported.of(file)).hasMessageContainingAll("'2023', 'Neu & gut'", "--sheet '2023'");
        assertThat(Imported.of(file, Imported.sheet("neu & gut")).values("id")).containsExactly("\"new\"");
        assertThatThrownBy(() -> Imported.of(file, Imported.sheet("Neu"))).hasMessageContaining("no such sheet");
        assertThatThrownBy(() -> Imported.of(file, Imported.sheet("Empty"))).hasMessageContaining("is empty");
        var asked = ImportFile.open(file, Patients.fields(), ImportOptions.NONE, (_, _, _) -> 1);
        assertThat(asked.told()).contains("sheet 'Neu & gut'");
    }

    @Test
    void aHiddenSheetIsLeftOutAndNamed() throws IOException {
        book.sheetOf("Lists", "veryHidden", patients("x")).sheetOf("Data", "visible", patients("a"));
        var read = Imported.of(book.sheet("Sheet3").write(folder.resolve("in.xlsx")));
        assertThat(read.values("id")).containsExactly("\"a\"");
        assertThat(read.said()).contains("left out: 'Lists' (hidden)");
        assertThat(Imported.of(file(), Imported.sheet("Lists")).values("id")).containsExactly("\"x\"");
    }

    @Test
    void hiddenRowsAndColumnsAreImportedAndCounted() throws IOException {
        book.sheetOf(
                "Data",
                "visible",
                "<cols><col min=\"2\" max=\"16384\" hidden=\"true\"/></cols><sheetData>" + book.row("id", "lastName")
                        + book.row("a", "A").replace("<row>", "<row hidden=\"1\">") + book.row("b", "B")
                        + "</sheetData><autoFilter ref=\"A1:B3\"/>");
        var read = Imported.of(file());
        assertThat(read.values("lastName")).containsExactly("\"A\"", "\"B\"");
        assertThat(read.said()).contains("filtered out are read too: 1", "hidden columns are read too: 'lastName'");
    }

    @Test
    void aTableMayStandAnywhereWithGapsInIt() throws IOException {
        book.sheet(
                "Data",
                "<row r=\"2\">" + at("A2", "Patients of 2024") + "</row>",
                "<row r=\"5\">" + at("C5", "id") + at("D5", " Last Name") + at("AB5", "weight") + "</row>",
                "<row r=\"6\">" + at("C6", "a") + at("AB6", "1,5") + "<c r=\"XFD6\"/></row>",
                "<row r=\"7\">" + at("C7", " ") + "</row>",
                "<row r=\"900\">" + at("C900", "b") + at("D900", "B") + "</row>",
                "<row r=\"1048576\">" + at("C1048576", "c") + at("AB1048576", "heavy") + "</row>");
        var read = Imported.of(file());
        assertThat(read.values("weight").subList(0, 2)).containsExactly("1.5", "null");
        assertThat(read.values("weight").get(2)).startsWith("sheet 'Data', row 1048576: weight (AB1048576): ");
        assertThat(read.said()).contains("header is in row 5");
    }

    @Test
    void aValueInAColumnWithoutANameIsNotDropped() throws IOException {
        var file = book.sheet("Data", book.row("id", "lastName"), book.row("a", "A", "", "call her"))
                .write(folder.resolve("in.xlsx"));
        assertThatThrownBy(() -> Imported.of(file)).hasMessageContaining("--skip 'column D'");
    }

    @Test
    void aMergedCellClearsNoField() throws IOException {
        book.sheetOf(
                "Data",
                "visible",
                "<sheetData>" + book.row("Title") + book.row("id", "lastName", "", "address.city")
                        + book.row("a", "A", "", "Bonn") + book.row("b", "B") + book.row("c", "C")
                        + "</sheetData><mergeCells><mergeCell ref=\"D3:D4\"/><mergeCell ref=\"A1:D1\"/>"
                        + "<mergeCell ref=\"B2:C2\"/><mergeCell ref=\"B3:C3\"/></mergeCells>");
        var cities = Imported.of(file()).values("address.city");
        assertThat(cities).hasSize(3).startsWith("\"Bonn\"").endsWith("null");
        assertThat(cities.get(1)).contains("row 4", "(D4)", "merged cells D3:D4");
    }

    @Test
    void aFormulaOverItsOwnColumnIsNoDataWhateverItsResult() throws IOException {
        book.sheet(
                "Data",
                book.row("id", "lastName", "weight"),
                book.row("a", "A", "<c><f>SUM(D1:D2)</f><v>5</v></c>"),
                book.row("b", "B", "<c><f>SUBTOTAL(109,C$2:C2)</f><v>77</v></c>"));
        var weights = Imported.of(file()).values("weight");
        assertThat(weights.getFirst()).isEqualTo("5");
        assertThat(weights.getLast()).contains("row 3", "adds up other rows", "--all-rows");
    }

    @Test
    void anOptionThatCannotApplyIsRefused() throws IOException {
        var file = book.sheetOf("Data", "visible", patients("a")).write(folder.resolve("in.xlsx"));
        var separator = new ImportOptions(null, ';', null, null, null, null, null, Map.of(), Set.of(), false, null);
        var encoding = new ImportOptions(
                StandardCharsets.UTF_8, null, null, null, null, null, null, Map.of(), Set.of(), false, null);
        assertThatThrownBy(() -> Imported.of(file, separator)).hasMessageStartingWith("--separator applies only");
        assertThatThrownBy(() -> Imported.of(file, encoding)).hasMessageStartingWith("--encoding applies only");
        var text = Files.writeString(folder.resolve("text.xlsx"), "id,lastName\na,Ada\n");
        assertThat(Imported.of(text).values("id")).containsExactly("\"a\"");
        assertThatThrownBy(() -> Imported.of(text, Imported.sheet("Data"))).hasMessageStartingWith("--sheet applies");
    }

    @Test
    void aTextFileMayBeginWithTheLettersOfAnArchive() throws IOException {
        var file = Files.writeString(folder.resolve("in.csv"), "PK,lastName\n1,Ada\n");
        var options = new ImportOptions(null, null, null, null, null, null, null, Map.of(), Set.of(), false, "PK");
        assertThat(Imported.of(file, options).values("id")).containsExactly("\"1\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"refused.xlsx", "refused.csv"})
    void refusedRowsKeepTheirValuesAndTheirFaults(String name) throws IOException {
        book.with("<workbookPr date1904=\"true\"/>")
                .sheet(
                        "Data",
                        book.row("id", "weight", "born", "address.zip", "visits"),
                        book.row(
                                "=a",
                                book.number(1.234, "0.000"),
                                book.number(43904, "#14"),
                                book.number(1067, "00000")),
                        book.row("b", "", "", "", book.number("1.23456789012345E+18", "General")),
                        book.row("c", "<c t=\"e\"><v>#REF!</v></c>"));
        var first = Imported.of(file());
        try (var refused = first.file().refused(folder.resolve(name))) {
            first.items().forEach(item -> refused.add(item, Objects.requireNonNullElse(item.reason(), "by the node")));
        }
        var again = Imported.of(folder.resolve(name));
        assertThat(again.items().getFirst().entity())
                .isNotNull()
                .isEqualTo(first.items().getFirst().entity());
        assertThat(again.items().subList(1, 3)).allMatch(item -> item.entity() == null);
    }
}
