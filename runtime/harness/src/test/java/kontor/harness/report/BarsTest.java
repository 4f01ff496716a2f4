package kontor.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class BarsTest {
    private static Row row(String contender, double... rates) {
        var rounds = DoubleStream.of(rates).mapToObj(rate -> new Sample().with(Figure.RATE, rate));
        return new Row("", contender, rounds.toList());
    }

    private static String svg(Row... rows) {
        return Bars.svg("orders", List.of(rows), Figure.RATE, "kontor"::equals);
    }

    @Test
    void aBarReachesFromZeroToTheMedianAndItsLineSpansTheRounds() {
        assertThat(svg(row("kontor", 600, 900, 800), row("peer", 100)))
                .contains("<rect x='200.0' y='50.0' width='400.0' height='20.0' fill='#0072b2'/>")
                .contains("<path d='M500.0 60.0L650.0 60.0'", ">800<")
                .contains("<rect x='200.0' y='78.0' width='50.0' height='20.0' fill='#b4b4b4'/>");
    }

    @Test
    void aContenderWithoutTheFigureIsLeftOutAndOneThatDidNothingHasNoLength() {
        assertThat(svg(row("kontor", 0), row("peer"))).contains("width='0.0'").doesNotContain(">peer<", "NaN");
    }
}
