package kontor.kernel.model;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MalformedJsonTest {
    @Test
    void anUnclosedObjectIsNamedByLineAndColumn() {
        assertThatThrownBy(() -> Json.parseWhole("[\n  {\"a\": 1"))
                .hasFieldOrPropertyWithValue("code", "KON-1400")
                .hasMessageEndingWith("(start marker at line 2, column 3)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "[1}", "{\"a\": NaN}", "{\"a\": +1}", "{} {}", "{} // a comment"})
    void noMessageNamesTheParsersSettings(String text) {
        assertThatThrownBy(() -> Json.parseWhole(text))
                .hasMessageContaining("not JSON at line 1")
                .hasMessageNotContainingAny("Source", "Feature", "jackson");
    }

    @Test
    void tooDeepANestingNamesTheLimit() {
        assertThatThrownBy(() -> Json.parseWhole("[".repeat(100))).hasMessageEndingWith("maximum allowed (64)");
    }
}
