package kontor.harness.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.stream.LongStream;
import kontor.harness.contender.Bank.Parties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkloadsTest {
    @Test
    void aLostEffectAndADoubleOneDoNotAddUp() {
        assertThat(Driver.addsUp(10, 10, 10)).isTrue();
        assertThat(Driver.addsUp(11, 10, 12))
                .as("an unacknowledged one has arrived")
                .isTrue();
        assertThat(Driver.addsUp(9, 10, 12)).isFalse();
        assertThat(Driver.addsUp(11, 10, 10)).isFalse();
        assertThat(Driver.addsUp(0, 0, 10)).as("everything was refused").isFalse();
    }

    @Test
    void aCounterThatRepeatsAnAcknowledgedValueOrStaysBelowItHasLostAnIncrement() {
        var acknowledged = new Acknowledgements();
        acknowledged.add("a", 2);
        acknowledged.add("a", 1);
        acknowledged.add("b", 1);

        assertThat(acknowledged.lost(Map.of("a", 3L, "b", 1L))).isZero();
        assertThat(acknowledged.lost(Map.of("a", 1L))).isEqualTo(2);
        acknowledged.add("a", 2);
        assertThat(acknowledged.lost(Map.of("a", 3L, "b", 1L))).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 99, 250, 10_000, 10_001})
    void theExpectedRowsOfAMeterAreThoseThatWereImported(long size) {
        var readings = new Readings(size);

        assertThat(LongStream.range(0, readings.meters()).map(readings::rowsOf).sum())
                .isEqualTo(size);
        for (long meter = 0; meter < readings.meters(); meter++) {
            long wanted = meter;
            var rows = LongStream.range(0, size).filter(row -> Readings.meterOf(row) == wanted);
            assertThat(readings.rowsOf(meter)).isEqualTo(rows.count());
        }
    }

    @Test
    void aHundredThousandPassagesAreAllDifferent() {
        assertThat(LongStream.range(0, 100_000)
                        .mapToObj(Search::text)
                        .distinct()
                        .count())
                .isEqualTo(100_000);
    }

    @Test
    void theImportedFileHasThirteenColumnsAndAbout110BytesARow() {
        var csv = Contacts.csv(100_000);

        assertThat(csv.length() / 100_000).isBetween(105, 115);
        assertThat(csv.lines().map(line -> line.split(",", -1).length).distinct())
                .containsExactly(13);
    }

    @Test
    void requestsReachEveryKey() {
        assertThat(LongStream.range(0, 20_000)
                        .map(Requests.keys(1_000))
                        .distinct()
                        .sorted()
                        .toArray())
                .isEqualTo(LongStream.range(0, 1_000).toArray());
    }

    @Test
    void transfersReachEveryPairOfDifferentWalletsOrEveryPairWithTheHotOne() {
        assertThat(LongStream.range(0, 1_000).mapToObj(Transfers.anyTwo(4)).distinct())
                .hasSize(4 * 3)
                .noneMatch(parties -> parties.from() == parties.to());
        assertThat(LongStream.range(0, 1_000)
                        .mapToObj(Transfers.withHotWallet(3))
                        .distinct())
                .containsExactlyInAnyOrder(new Parties(1, 0), new Parties(1, 2), new Parties(0, 1), new Parties(2, 1));
    }

    @Test
    void aCurveGrowsTenfoldUpToItsSize() {
        assertThat(Growth.sizes(250_000, 3)).containsExactly(2_500L, 25_000L, 250_000L);
        assertThat(Growth.sizes(10, 3)).containsExactly(1L, 10L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1000000", "1,000,000", "1_000_000", "1000k", "1M"})
    void aSizeIsReadAsPeopleWriteIt(String text) {
        assertThat(new Options.Count().convert(text)).isEqualTo(1_000_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "-5", "1.5m", "1,5", "999m"})
    void anUnclearSizeIsRefused(String text) {
        assertThatThrownBy(() -> new Options.Count().convert(text)).hasMessageContaining("such as 2500, 100k or 1m");
    }
}
