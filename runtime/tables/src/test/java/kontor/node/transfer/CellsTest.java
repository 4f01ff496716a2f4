package kontor.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Text that a spreadsheet would evaluate stays text, and is read back unchanged. */
class CellsTest {
    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+49 30 1", "-2", "@here", "\tx", "\rx", "", "'", "'=1", "''", "''-"})
    void textThatLooksLikeAFormulaGetsAnApostrophe(String text) {
        assertThat(Cells.escaped(text)).isEqualTo("'" + text);
        assertThat(Cells.plain("'" + text)).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Ada", "'t Hooft", "1+1", "a=b", "'quoted'"})
    void otherTextIsLeftAsItIs(String text) {
        assertThat(Cells.escaped(text)).isEqualTo(text);
        assertThat(Cells.plain(text)).isEqualTo(text);
    }

    @Test
    void spaceOfEveryKindIsTrimmed() {
        assertThat(Stream.of(" a b ", "\u00a0a b\u202f", "\ufeffa b\t", "a b").map(Cells::trimmed))
                .containsOnly("a b");
        assertThat(Cells.trimmed(" \u200b ")).isEmpty();
    }
}
