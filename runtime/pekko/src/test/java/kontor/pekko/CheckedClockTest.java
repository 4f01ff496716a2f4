package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import kontor.pekko.cluster.CheckedClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckedClockTest {
    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");

    private Duration elapsed = Duration.ZERO;
    private long machineError;
    private long databaseError;
    private final CheckedClock clock =
            new CheckedClock(() -> truth().plusSeconds(machineError), () -> elapsed.toNanos());
    private final ClockWatch watch = new ClockWatch(clock);

    private Instant truth() {
        return START.plus(elapsed);
    }

    private void compare(int times) {
        for (int i = 0; i < times; i++) {
            elapsed = elapsed.plusSeconds(1);
            watch.compare(() -> Optional.of(truth().plusSeconds(databaseError)));
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {3600, -3600})
    void aJumpOfTheMachinesClockIsIgnoredAndReportedBeforeTheNextComparison(long seconds) {
        compare(1);
        machineError = seconds;

        assertThat(clock.instant()).isEqualTo(truth());
        assertThat(watch.trouble()).contains("KON-1209", seconds > 0 ? "3600 s ahead" : "3600 s behind");
        compare(5);
        assertThat(clock.instant()).isEqualTo(truth());
        assertThat(clock.doubt()).isZero();

        machineError = 0;
        assertThat(watch.trouble()).isNull();
    }

    @ParameterizedTest
    @ValueSource(longs = {3600, -3600})
    void aJumpOfTheDatabasesClockIsReportedButNotFollowed(long seconds) {
        compare(1);
        databaseError = seconds;
        compare(5);

        assertThat(clock.instant()).isEqualTo(truth());
        assertThat(watch.lead()).hasSeconds(-seconds);
    }

    @ParameterizedTest
    @ValueSource(longs = {3600, -3600})
    void whenTheClocksDifferFromTheStartATimerWaitsForBoth(long seconds) {
        machineError = seconds;
        compare(3);

        assertThat(clock.instant()).isEqualTo(truth());
        assertThat(clock.instant().minus(clock.doubt())).isEqualTo(truth().plusSeconds(Math.min(seconds, 0)));

        machineError = 0;
        compare(1);
        assertThat(clock.doubt()).isZero();
    }

    @Test
    void aJumpOfBothClocksIsFollowedAsAfterASuspendedMachine() {
        compare(1);
        machineError = 3600;
        databaseError = 3600;
        compare(1);

        assertThat(clock.instant()).isEqualTo(truth().plusSeconds(3600));
        assertThat(watch.trouble()).isNull();
    }

    @Test
    void oneServerWithAWrongClockDoesNotMakeTheNodeUnready() {
        compare(2);
        databaseError = 3600;
        compare(1);

        assertThat(watch.trouble()).isNull();
    }

    @Test
    void aFewSecondsAreCorrectedWithoutMakingTheNodeUnready() {
        compare(1);
        machineError = 10;

        assertThat(clock.instant()).isEqualTo(truth());
        assertThat(watch.trouble()).isNull();
    }

    @Test
    void theDoctorHearsOfADifferenceOnly() {
        assertThat(ClockWatch.difference(() -> Optional.of(Instant.now()))).isEmpty();
        assertThat(ClockWatch.difference(Optional::empty)).isEmpty();
        assertThat(ClockWatch.difference(() -> Optional.of(Instant.now().plusSeconds(600))))
                .hasValueSatisfying(found -> assertThat(found).contains("behind the database's"));
    }
}
