package kontor.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.util.SplittableRandom;
import kontor.kernel.model.Json;
import kontor.node.transfer.CsvExport.Form;
import kontor.seeds.SeededTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An exported text computes nothing, at whichever separator a spreadsheet splits the file. */
class InnerFormulasTest {
    @ParameterizedTest
    @ValueSource(chars = {',', ';', '\t', '|'})
    void noPieceOfALineBeginsAFormula(char separator) throws IOException {
        var out = new StringWriter();
        try (var table = CsvExport.to(out, Patients.fields(), new Form(Form.USUAL.charset(), false, separator, '.'))) {
            for (var between : new String[] {",", ";", "\t", "|", "\n", "\r", "; ", ";\""}) {
                for (var formula : new String[] {"=A1", "+1200+34", "-SUM(A1)", "@SUM(A1)", "- cmd|' /C calc'!A0"}) {
                    var row = Json.object().put("id", "a").put("lastName", "x" + between + formula + between + "y");
                    row.putArray("allergies").add("a" + between + formula).add(formula);
                    table.write(row);
                }
            }
        }
        assertThat(out.toString().split("[,;\t|\r\n]", -1)).noneMatch(piece -> piece.matches("[ \"]*[=+@-].*"));
    }

    @Test
    void aTextWithAnotherSeparatorIsQuoted() throws IOException {
        var out = new StringWriter();
        try (var table = CsvExport.to(out, Patients.fields(), Form.USUAL)) {
            table.write(Json.object().put("id", "a;b").put("lastName", "c\td"));
        }
        assertThat(out.toString()).contains("\"a;b\",\"c\td\",");
    }

    @ParameterizedTest
    @ValueSource(strings = {"to do:\n- call\n- write", "[1,-2,-3.5]", "Ada, +49 30 1", "a;b", "x, @home", "'S', '-'"})
    void harmlessTextIsLeftAsItIs(String text) {
        assertThat(InnerFormulas.guarded(text)).isEqualTo(text);
        assertThat(InnerFormulas.plain(text)).isEqualTo(text);
    }

    @SeededTest(1)
    void anyTextIsRestored(long seed) {
        var random = new SplittableRandom(seed);
        var signs = ",;\t|\n \"''=+-@(1.a";
        for (int i = 0; i < 20_000; i++) {
            var text = new StringBuilder();
            random.ints(random.nextInt(12), 0, signs.length()).forEach(at -> text.append(signs.charAt(at)));
            assertThat(Cells.plain(Cells.escaped(text.toString())))
                    .as("seed %d", seed)
                    .isEqualTo(text.toString());
        }
    }
}
