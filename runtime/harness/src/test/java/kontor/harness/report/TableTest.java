package kontor.harness.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

class TableTest {
    private final Table table = new Table("track");

    private void rounds(String contender, double... rates) {
        for (double rate : rates) {
            table.add("64", contender, new Sample().with(Figure.RATE, rate).with(Figure.FAILED, 0));
        }
    }

    @Test
    void mediansComeWithTheirRangeAndRatiosAreTakenRoundByRound() {
        rounds("kontor", 1_000, 9_000, 4_000);
        rounds("peer", 500, 1_000, 2_000);

        assertThat(table.markdown()).isEqualTo("""
                | track | contender |            a second |
                |-------|-----------|--------------------:|
                | 64    | kontor    | 4,000 (1,000-9,000) |
                | 64    | peer      |   1,000 (500-2,000) |

                | track | ratio         | a second |
                |-------|---------------|---------:|
                | 64    | kontor / peer |        2 |
                """);
    }

    @Test
    void jsonHasEveryRound() {
        rounds("kontor", 10, 30);
        rounds("peer", 5, 5);

        var rows = table.json();

        assertThat(rows.getFirst().at("/median/perSecond").asDouble()).isEqualTo(20);
        assertThat(rows.getFirst().at("/rounds/perSecond")).hasSize(2);
        assertThat(rows.getFirst().has("ratio")).isFalse();
        assertThat(rows.getLast().at("/ratio/perSecond").asDouble()).isEqualTo(4);
    }

    @Test
    void theFailuresOfASingleRoundAreShown() {
        rounds("kontor", 1, 1);
        table.add("64", "kontor", new Sample().with(Figure.FAILED, 77));

        assertThat(table.markdown()).contains("failed", " 77 |");
    }

    @Test
    void costsAreTheGrowthOfCountersForEachUnit() {
        var before = new Sample().with(Figure.CPU, 100);
        var after = new Sample().with(Figure.CPU, 700).with(Figure.FSYNCS, 3);

        assertThat(after.since(before, 3).get(Figure.CPU)).isEqualTo(200);
        assertThat(after.since(before, 3).get(Figure.FSYNCS)).isNaN();
        assertThat(after.since(before, 0).get(Figure.CPU)).isNaN();
    }

    @Test
    void numbersHaveThreeDigitsOrAllBeforeThePoint() {
        assertThat(DoubleStream.of(0.04567, 1.5, 99.96, 12_345.6, 0, Double.NaN).mapToObj(Text::number))
                .containsExactly("0.0457", "1.5", "100", "12,346", "0", "");
    }
}
