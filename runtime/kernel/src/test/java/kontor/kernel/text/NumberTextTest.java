package kontor.kernel.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NumberTextTest {
    @ParameterizedTest
    @CsvSource({
        "29.90, 29.90",
        "9007199254740993, 9007199254740993",
        "0.1000000000000000055511151231257827, 0.1000000000000000055511151231257827",
        "' 5 ', 5",
        "+5, 5",
        "007, 7",
        ".5, 0.5",
        "5., 5",
        "-1.5e2, -150"
    })
    void aNumberKeepsAllItsDigits(String text, String number) {
        assertThat(NumberText.decimal(text).toPlainString()).isEqualTo(number);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-", ".", "1 000", "1_000", "0x10", "NaN", "Infinity", "1e9999", "٣", "10 €"})
    void anInvalidNumberIsRefused(String text) {
        assertThatThrownBy(() -> NumberText.decimal(text)).hasMessage("expected a number as 29.90");
    }

    @ParameterizedTest
    @ValueSource(strings = {"29,90", "1,000", "1.000,50"})
    void aCommaIsNotGuessed(String text) {
        assertThatThrownBy(() -> NumberText.decimal(text)).hasMessageContaining("with a point and without separators");
    }

    @ParameterizedTest
    @CsvSource({"10, 10", "10.0, 10", "1e3, 1000", "-9223372036854775808, -9223372036854775808"})
    void aWholeNumberMayBeWrittenAsADecimal(String text, long number) {
        assertThat(NumberText.whole(text)).isEqualTo(number);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.5", "9223372036854775808", "ten", "1,000"})
    void anInvalidWholeNumberIsRefused(String text) {
        assertThatThrownBy(() -> NumberText.whole(text)).hasMessage("expected a whole number as 10");
    }
}
