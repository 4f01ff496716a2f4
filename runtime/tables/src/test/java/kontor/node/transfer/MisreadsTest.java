package kontor.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.kernel.model.Json;
import kontor.node.transfer.ImportFile.Item;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ordinary files that are easy to misread. In the tables of this test, a slash with spaces ends a line. */
class MisreadsTest {
    @TempDir
    private Path folder = Path.of("");

    private record Read(ImportFile file, List<Item> items) {
        /** Returns a field of each row, or ! for a row that is refused. */
        String all(String field) {
            return items.stream()
                    .map(item -> item.entity() == null
                            ? "!"
                            : Json.of(item.entity()).at("/" + field).asText())
                    .collect(Collectors.joining(" "));
        }

        String said() {
            return file.notes().stream().map(Note::sentence).collect(Collectors.joining("\n"))
                    + items.stream().map(item -> "\n" + item.reason()).collect(Collectors.joining());
        }
    }

    private Read read(String name, String text, ImportOptions options) throws IOException {
        var path = Files.writeString(folder.resolve(name), text.replace(" / ", "\n"));
        var file = ImportFile.open(path, Patients.fields(), options, Questions.NOBODY);
        var items = new ArrayList<Item>();
        file.each(items::add);
        return new Read(file, items);
    }

    private Read read(String text) throws IOException {
        return read("a.csv", text + "\n", ImportOptions.NONE);
    }

    private static ImportOptions dates(@Nullable String order) {
        return new ImportOptions(null, null, null, order, 2000, null, null, Map.of(), Set.of(), false, null);
    }

    @ParameterizedTest
    @CsvSource({
        "yy/MM/dd,24/03/15,2024-03-15",
        "yy.MM.dd,24.03.15,2024-03-15",
        "yy-MMM-dd,24-Mar-15,2024-03-15",
        "yyMMdd,240315,2024-03-15",
        "MM.dd.yyyy,01.02.2024,2024-01-02",
        "dd/mm/yyyy,01/02/2024,2024-02-01",
        "ddMMyyyy,20102011,2011-10-20",
        "M/d/yyyy,31.12.2024,!",
        "yyyy/MM/dd,31/12/2024,!",
        "d/M/yyyy,2024-01-02,2024-01-02"
    })
    void theGivenOrderOfADateIsObeyedOrTheCellRefused(String order, String cell, String date) throws IOException {
        assertThat(read("a.csv", "id,born / a," + cell, dates(order)).all("born"))
                .isEqualTo(date);
    }

    @Test
    void everyGuessIsNamedWithItsEvidence() throws IOException {
        var read = read(
                "a.csv",
                "Report / id;born;weight;allergies / a;01/02/24;1.234 €;x, y / b;31/12/24;5,5 €;\n",
                dates(null));
        assertThat(read.said())
                .contains("the separator is taken to be ';'", "line 1 is above the header")
                .contains("day first, because of '31/12/24' in line 4", "from 2000 to 2099")
                .contains("decimal comma, because of '5,5 €' in line 4; so '1.234 €' in line 3 is 1234")
                .contains("the currency € is dropped", "split at ','");
        assertThat(read("id,lastName,born,weight / a,Ada,2024-01-02,1.5").file.notes())
                .isEmpty();
        assertThatThrownBy(() -> read("id,born / a,12.31.2023 / b,01.02.2024")).hasMessageContaining("line 3");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "id;lastName;weight / a;Ada;1,5 / b;Bob;2 / Gesamtergebnis;;3,5|a b",
                "id,lastName,weight / 1,Ada,1 / 2,Bob,2 / Yhteensä,,3|1 2",
                "id,lastName,weight / 1,Ada,1 / 2,Bob,2 / ,Insgesamt,3|1 2",
                "id,lastName,weight / Alle,,3 / 1,Ada,1 / 2,Bob,2|1 2",
                "id,lastName,weight / 1,A,1 / 2,B,2 / Nord,,3 / 3,C,4 / Süd,,4 / Alle,,7|1 2 3",
                "id,lastName,weight / 1,A,1x / 2,B,2 / Nord,,3 / 3,C,4 / 4,D,5 / Süd,,9 / 5,E,1|! 2 ! 3 4 5",
                "id,lastName,weight / 1,A,1 / 2,B,2 / Nord,,7 / 3,C,4 / 4,D,5 / Süd,,9 / 5,E,1|1 2 Nord 3 4 5",
                "id,lastName,weight / 1,A,0.33 / 2,B,0.33 / 3,C,0.33 / 計,,1.00|1 2 3",
                "id,weight / 1,10 / 2,20 / Razem,30|1 2",
                "id,weight / Ada,12.34 / Bob,1.11 / Cyd,2.22 / Yekün,15.67|Ada Bob Cyd !",
                "id,lastName,weight / 1,Ada,1 / 2,Bob,2 / Exported on Monday,,|1 2",
                "id,lastName,weight / 1,Ada,1 / id,lastName,weight / 2,Bob,2 / Page 1 of 1|1 2",
                "id,lastName,weight / 1,Ada,1 / 2,Bob,4 / Mittel,,2.5|1 2 !",
                "id,lastName,weight / 1,Ada,1 / 2,Bob,2 / Total,,99|1 2 !",
                "id,lastName,weight / North,, / 1,Ada,1 / 2,Bob,2|! 1 2",
                "id,lastName,weight / shell,Shell,10 / bp,BP,20 / total,TotalEnergies,7|shell bp total",
                "id,lastName,weight / shell,Shell,10 / bp,BP,20 / total,TotalEnergies,30|shell bp total",
                "id,weight / a,1 / b,2 / total,7|a b total",
                "id,lastName,weight / 3f2a,Ada,1 / a9c1,,2 / 77e0,, / b-1_x,,3|3f2a a9c1 77e0 b-1_x",
                "id,lastName,weight / ada,A,1 / bob,B,2 / jean-luc,,7|ada bob jean-luc",
                "id,lastName,weight / Berlin,Ada,10 / Bonn,Bob,20 / Yhteensä,,30|Berlin Bonn !",
                "id,lastName,weight / a,Ada,1 / b,Bob,2 / 計,2 guests,3|a b !",
                "id,lastName,weight / 101,Ada,1 / 102,Bob,2 / 2,,3|101 102 !",
                "lastName,id,weight / Ada,1,1 / Bob,2,2 / Ukupno,,3|1 2",
                "id,lastName,weight / a,Ada,1 / b,Bob,2 / c,,3|a b c",
                "id,weight / Ada,1 / Bob,2 / Cy,3|Ada Bob Cy",
                "id,lastName,weight / a,Ada,1 / cleared,, / unnamed,,1|a cleared unnamed",
                "id,lastName / sum,Sum / total,Total|sum total"
            })
    void rowsThatAreNotDataAreKnownByShapeAndSums(String table, String ids) throws IOException {
        var read = read(table);
        assertThat(read.all("id")).isEqualTo(ids);
        assertThat(read.file.notes())
                .filteredOn(note -> note.text().contains("is left out"))
                .hasSize(table.split(" / ", -1).length - 1 - read.items.size());
    }

    @Test
    void allRowsTakesATotalAsData() throws IOException {
        var options = new ImportOptions(
                null, null, null, null, null, null, null, Map.of(), Set.of(), false, null, null, true);
        assertThat(read("a.csv", "id,weight / 1,1 / 2,2 / Total,3", options).all("id"))
                .isEqualTo("1 2 Total");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "id,lastName,weight / a,Ada,5 / b,Bob|a !",
                "id,lastName / a,Ada / b|a !",
                "id,lastName,firstName / a,Ada,x / b,Smith, John, / c,Cy,y|a ! c",
                "id,lastName / a,Ada, / b,Bob,|a b",
                "id,weight / a,5.00 / b,7.25 / c,12|a b !",
                "id,weight / a,5.99 / b,7.25 / c,12|a b c"
            })
    void aRowWithTooFewOrTooManyCellsIsRefusedAlsoInTheFileOfRefusedRows(String table, String ids) throws IOException {
        var read = read("a.csv", table, ImportOptions.NONE);
        assertThat(read.all("id")).isEqualTo(ids);
        if (ids.contains("!")) {
            try (var refused = read.file.refused(folder.resolve("again.csv"))) {
                read.items.stream()
                        .filter(item -> item.entity() == null)
                        .forEach(item -> refused.add(item, "" + item.reason()));
            }
            assertThat(read(Files.readString(folder.resolve("again.csv"))).all("id"))
                    .isEqualTo("!");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"id", "lastName", "visits", "weight", "score", "allergies", "born"})
    void lostDigitsAreRefusedInAnyColumn(String field) throws IOException {
        for (var cell : List.of("4.00638E+12", "4,00638E+12", "4E+12", "1.23457e+08", "########")) {
            var read = read(field.equals("id") ? "id;lastName / " + cell + ";x" : "id;" + field + " / a;" + cell);
            assertThat(read.all("id")).as(cell).isEqualTo("!");
            assertThat(read.said()).contains("has lost digits");
        }
    }

    @Test
    void zerosAfterTheFifteenthDigitAreLostDigitsUnlessACellDisprovesIt() throws IOException {
        assertThat(read("id,lastName / a,12345678901234500000").all("id")).isEqualTo("!");
        assertThat(read("id,lastName / a,4111111111111110").said()).contains("may have lost digits");
        assertThat(read("id,lastName / a,12345678901234500000 / b,12345678901234567891")
                        .all("id"))
                .isEqualTo("a b");
        assertThat(read("id,lastName,weight / a,1E23,1.2345E+04 / b,'4E+12,1").all("lastName"))
                .isEqualTo("1E23 4E+12");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'01067",
                "\"'01067\"",
                "=\"01067\"",
                "\"=\"\"01067\"\"\"",
                "\"\t01067\"",
                "\"01067\t\"",
                "`01067",
                "’01067",
                "\u200e01067"
            })
    void theMarkThatProtectsDigitsIsRemovedAndNamed(String cell) throws IOException {
        var read = read("id,lastName,visits / " + String.join(",", cell, cell, cell));
        assertThat(List.of(read.all("id"), read.all("lastName"), read.all("visits")))
                .containsExactly("01067", "01067", "1067");
        assertThat(read.said()).contains("apostrophe");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'01067", "01067\t", "=\"1\"", "`1", "4E+12", "######", "'90s", "'1'"})
    void anExportedTextThatLooksProtectedComesBackAsItWas(String text) {
        assertThat(Cells.plain(Cells.escaped(text))).isEqualTo(text);
        assertThat(LostDigits.isShortened(Cells.escaped(text), false)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-$5.00", "$-5.00", "($5.00)", "$(5.00)", "(5.00)", "5.00-", "5,00- €", "5,00 €-", "- 5", "–5", "<5>",
                "▲5", "EUR -5", "-5,- Kč"
            })
    void aNegativeAmountIsNegativeHoweverItIsWritten(String cell) throws IOException {
        assertThat(Double.valueOf(read("id;weight / a;" + cell).all("weight"))).isEqualTo(-5);
    }

    @Test
    void aDashForNoCentsIsNoMinusAndTwoSignsAreNoNumber() throws IOException {
        assertThat(read("id;weight / a;5,- / b;Fr. 5.– / c;(-5) / d;5 CR / e;(5 / f;5 ¢")
                        .all("weight"))
                .isEqualTo("5 5 ! ! ! !");
    }

    @ParameterizedTest
    @CsvSource({"$5,€5", "5 USD,5 CAD", "US$5,R$5", "5 zł,5 Kč", "£5,(5 EUR)"})
    void twoCurrenciesInAColumnAreRefused(String one, String other) throws IOException {
        assertThatThrownBy(() -> read("id;weight / a;" + one + " / b;" + other))
                .hasMessageContaining("line 3")
                .hasMessageContaining("another currency");
        assertThat(read("id;weight / a;€5 / b;6 EUR / c;7").all("weight")).isEqualTo("5 6 7");
    }

    @Test
    void aStrayQuoteIsRefusedWithItsLineAndCause() {
        assertThatThrownBy(() -> read("id,lastName,firstName / a,Ada,x / b,\"Big\" Joe,y"))
                .hasMessageContaining("line 3: a cell continues after its closing quote");
        assertThatThrownBy(() -> read("id,lastName / a,Ada / b,\"Bo")).hasMessageContaining("line 3: a quote opens");
    }

    @Test
    void anOptionThatNamesNoColumnIsRefused() {
        var skip =
                new ImportOptions(null, null, null, null, null, null, null, Map.of(), Set.of("lastNme"), false, null);
        assertThatThrownBy(() -> read("a.csv", "id,lastName / a,b", skip)).hasMessageContaining("--skip 'lastNme'");
        var separator = new ImportOptions(null, ';', null, null, null, null, null, Map.of(), Set.of(), false, null);
        assertThatThrownBy(() -> read("a.json", "[{\"id\":\"a\"}]", separator)).hasMessageContaining("--separator");
    }

    @Test
    void eachOfManyRepeatedIdsNamesItsFirstLine() throws IOException {
        var once = IntStream.range(0, 2_000).mapToObj(i -> "\np-" + i).collect(Collectors.joining());
        var items = read("id" + once + once).items;
        for (int i = 0; i < 2_000; i++) {
            assertThat(items.get(i).reason()).isNull();
            assertThat(items.get(2_000 + i).reason()).contains("is in line " + (i + 2) + " already");
        }
    }

    @Test
    void aHugeValueCostsOnlyItsRow() throws IOException {
        var digits = "9".repeat(900_000);
        assertThat(read("id,weight,stay / a,12e999, / b,1e999999999, / c," + digits + ", / d,," + "9".repeat(30)
                                + " h / e,1,")
                        .all("id"))
                .isEqualTo("! ! ! ! e");
        assertThat(read("a.ndjson", "{\"id\":\"a\",\"weight\":1e999999999} / {\"id\":\"b\"}", ImportOptions.NONE)
                        .all("id"))
                .isEqualTo("! b");
    }

    @Test
    void aFileOfAnAbsurdShapeIsRefusedWithItsLine() throws IOException {
        var endless = "x".repeat(5_000_000);
        for (var text : List.of(
                endless, "id" + ",a".repeat(1_000_000), "id / " + endless, "id,born / a" + ",".repeat(1_000_000))) {
            assertThatThrownBy(() -> read(text)).hasMessageMatching("line [12]\\b.{20,200}");
        }
        assertThatThrownBy(() -> read("a.json", "{\"id\":\"" + endless, ImportOptions.NONE))
                .hasMessageContaining("line 1");
        var noise = new byte[100_000];
        new SplittableRandom(1).nextBytes(noise);
        var binary = Files.write(folder.resolve("b.csv"), noise);
        assertThatThrownBy(() -> ImportFile.open(binary, Patients.fields(), ImportOptions.NONE, Questions.NOBODY))
                .hasMessageContaining("not text");
    }
}
