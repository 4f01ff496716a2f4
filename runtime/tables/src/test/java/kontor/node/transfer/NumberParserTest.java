package kontor.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import kontor.seeds.SeededTest;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Numbers are parsed as their author meant them, or the user is asked. */
class NumberParserTest {
    private static NumberParser settled(@Nullable Character mark, Questions questions, String... cells) {
        var parser = new NumberParser("Gewicht", mark);
        Stream.of(cells).forEach(parser::inspect);
        parser.settle(questions);
        return parser;
    }

    private static List<String> read(@Nullable Character mark, String... cells) {
        var parser = settled(mark, Questions.NOBODY, cells);
        return Stream.of(cells).map(cell -> parser.parse(cell).asText()).toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "12,5|12.5",
                "1.234,50|1234.50",
                "1,234.50|1234.50",
                "1'234.50|1234.50",
                "1 234,5|1234.5",
                "1.234.567|1234567",
                "0,123|0.123",
                "-0.5|-0.5",
                "−3,25|-3.25",
                "+7|7",
                ",5|0.5",
                "12,50 €|12.50",
                "$ 12.50|12.50",
                "1,5E3|1500",
                "1E-05|0.00001",
                "007|7",
                "12345678901234567890|12345678901234567890"
            })
    void aNumberThatCanBeReadInOneWayOnlyIsRead(String cell, String number) {
        var parser = settled(null, Questions.NOBODY, cell);
        assertThat(parser.parse(cell).decimalValue()).isEqualByComparingTo(number);
    }

    @Test
    void oneCellSettlesTheColumn() {
        assertThat(read(null, "1.234", "12,5")).containsExactly("1234", "12.5");
        assertThat(read(null, "1.234", "0.5")).containsExactly("1.234", "0.5");
        assertThat(read(null, "1,234", "1,234,567")).containsExactly("1234", "1234567");
    }

    @Test
    void anAmbiguousDecimalMarkIsNeverGuessed() {
        assertThatThrownBy(() -> read(null, "12", "1.234"))
                .isInstanceOf(Unclear.class)
                .hasMessage("column 'Gewicht': '1.234' may mean 1.234 or 1234; say --decimal , or --decimal .");
        // The other cells contradict each other, so they do not settle this one.
        assertThatThrownBy(() -> read(null, "1,5", "2.5", "1.234")).isInstanceOf(Unclear.class);
        assertThat(read(',', "1.234")).containsExactly("1234");
        assertThat(read('.', "1.234")).containsExactly("1.234");
        assertThat(settled(null, (_, _, _) -> 1, "1.234").parse("1.234").asText())
                .isEqualTo("1234");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"abc", "1,2,3", "12.34.56", "1.23,4.5", "--1", "1e", "12 kg", "01.234.5", "1,,5"})
    void anInvalidNumberIsRefused(String cell) {
        var parser = settled(null, Questions.NOBODY, cell);
        assertThatThrownBy(() -> parser.parse(cell))
                .isInstanceOf(CellFormatException.class)
                .hasMessageContaining(cell);
    }

    @ParameterizedTest
    @CsvSource({"1.234", "1.2340", "12.500", "999.999", "-1.234", "1234.567", "0.123", "5", "-0.10", "1.23"})
    void aNumberIsWrittenSoThatItIsReadInOneWayOnly(String number) {
        for (char mark : new char[] {'.', ','}) {
            var cell = NumberParser.written(new BigDecimal(number), mark);
            var parser = settled(null, Questions.NOBODY, cell);
            assertThat(parser.parse(cell).decimalValue()).isEqualTo(new BigDecimal(number));
        }
    }

    @SeededTest(53)
    void aNumberMeansTheSameWithAndWithoutAnExponentOfZero(long seed) {
        var random = new Random(seed);
        for (int i = 0; i < 5_000; i++) {
            char mark = random.nextBoolean() ? '.' : ',';
            var decimals = Integer.toString(random.nextInt(1_000, 2_000)).substring(random.nextInt(1, 4));
            var cell = (random.nextBoolean() ? "-" : "")
                    + "0".repeat(random.nextInt(2))
                    + random.nextInt(100_000)
                    + (random.nextBoolean() ? "" : mark + decimals);

            assertThat(NumberParser.parsed(cell, mark))
                    .as(cell)
                    .isNotNull()
                    .isEqualTo(NumberParser.parsed(cell + "e0", mark));
        }
    }
}
