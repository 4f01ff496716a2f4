package kontor.kernel.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CronTest {
    private static final int MANY = 1_000;

    private static Cron utc(String expression) {
        return Cron.of(expression, ZoneId.of("UTC"));
    }

    private static Cron berlin(String expression) {
        return Cron.of(expression, ZoneId.of("Europe/Berlin"));
    }

    private static List<String> ticks(Cron cron, String after, String until) {
        return cron.between(Instant.parse(after), Instant.parse(until), MANY).stream()
                .map(Instant::toString)
                .toList();
    }

    @Test
    void theNextTickIsAfterTheInstantAndNeverTheInstantItself() {
        var daily = utc("0 0 * * *");

        assertThat(daily.next(Instant.parse("2026-11-01T23:59:59.999Z")))
                .hasValue(Instant.parse("2026-11-02T00:00:00Z"));
        assertThat(daily.next(Instant.parse("2026-11-02T00:00:00Z"))).hasValue(Instant.parse("2026-11-03T00:00:00Z"));
    }

    @Test
    void theFirstOfTheMonthCrossesTheYear() {
        assertThat(ticks(utc("0 0 1 * *"), "2026-11-15T00:00:00Z", "2027-02-01T00:00:00Z"))
                .containsExactly("2026-12-01T00:00:00Z", "2027-01-01T00:00:00Z", "2027-02-01T00:00:00Z");
    }

    @Test
    void theFieldsAreReadInTheZone() {
        assertThat(ticks(berlin("0 9 * * *"), "2026-10-24T00:00:00Z", "2026-10-26T12:00:00Z"))
                .containsExactly("2026-10-24T07:00:00Z", "2026-10-25T08:00:00Z", "2026-10-26T08:00:00Z");
    }

    @Test
    void aTickThatDoesNotExistRunsOnceAtTheGapsEnd() {
        // In Berlin 02:00 to 03:00 does not exist on 2026-03-29; it ends at 01:00 UTC.
        assertThat(ticks(berlin("30 2 * * *"), "2026-03-28T02:00:00Z", "2026-03-30T12:00:00Z"))
                .containsExactly("2026-03-29T01:00:00Z", "2026-03-30T00:30:00Z");
        assertThat(ticks(berlin("*/10 2 * * *"), "2026-03-29T00:00:00Z", "2026-03-29T12:00:00Z"))
                .containsExactly("2026-03-29T01:00:00Z");
        assertThat(ticks(berlin("0 * * * *"), "2026-03-28T23:30:00Z", "2026-03-29T02:00:00Z"))
                .containsExactly("2026-03-29T00:00:00Z", "2026-03-29T01:00:00Z", "2026-03-29T02:00:00Z");
    }

    @Test
    void aTickThatExistsTwiceRunsOnceTheFirstTime() {
        // In Berlin 02:00 to 03:00 comes twice on 2026-10-25, at 00:00 and 01:00 UTC.
        assertThat(ticks(berlin("30 2 * * *"), "2026-10-24T12:00:00Z", "2026-10-26T12:00:00Z"))
                .containsExactly("2026-10-25T00:30:00Z", "2026-10-26T01:30:00Z");
        assertThat(berlin("30 2 * * *").next(Instant.parse("2026-10-25T01:10:00Z")))
                .hasValue(Instant.parse("2026-10-26T01:30:00Z"));
    }

    @Test
    void aScheduleThatGoesOnFromHourToHourKeepsItsPaceWhenClocksChange() {
        assertThat(ticks(berlin("*/15 * * * *"), "2027-10-31T00:30:00Z", "2027-10-31T02:00:00Z"))
                .containsExactly(
                        "2027-10-31T00:45:00Z",
                        "2027-10-31T01:00:00Z",
                        "2027-10-31T01:15:00Z",
                        "2027-10-31T01:30:00Z",
                        "2027-10-31T01:45:00Z",
                        "2027-10-31T02:00:00Z");
        assertThat(ticks(berlin("30 * * * *"), "2027-03-28T00:00:00Z", "2027-03-28T02:00:00Z"))
                .containsExactly("2027-03-28T00:30:00Z", "2027-03-28T01:30:00Z");
        assertThat(ticks(berlin("*/30 22-5 * * *"), "2027-10-31T00:00:00Z", "2027-10-31T02:00:00Z"))
                .containsExactly(
                        "2027-10-31T00:30:00Z", "2027-10-31T01:00:00Z", "2027-10-31T01:30:00Z", "2027-10-31T02:00:00Z");
    }

    @Test
    void aDayWhoseMidnightIsSkippedHasItsDailyTick() {
        // In Cairo 00:00 to 01:00 does not exist on 2027-04-30.
        assertThat(ticks(Cron.of("@daily", ZoneId.of("Africa/Cairo")), "2027-04-29T00:00:00Z", "2027-04-30T22:00:00Z"))
                .containsExactly("2027-04-29T22:00:00Z", "2027-04-30T21:00:00Z");
    }

    @Test
    void aDayOfMonthAndADayOfWeekMeanEitherUnlessOneBeginsWithAStar() {
        for (var seconds : List.of("", "0 ")) {
            assertThat(ticks(utc(seconds + "0 9 13 * 5"), "2026-11-01T00:00:00Z", "2026-11-21T00:00:00Z"))
                    .containsExactly("2026-11-06T09:00:00Z", "2026-11-13T09:00:00Z", "2026-11-20T09:00:00Z");
            assertThat(ticks(utc(seconds + "0 9 */10 * 1-5"), "2026-11-01T00:00:00Z", "2026-12-02T00:00:00Z"))
                    .containsExactly("2026-11-11T09:00:00Z", "2026-12-01T09:00:00Z");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0 12 * * sat-mon", "0 0 12 * * sat-mon", "0 12 * * 6-1", "0\u00a012 *\t*  SAT,Sun,1"})
    void aRangeOfDaysMayGoPastTheWeeksEnd(String expression) {
        assertThat(ticks(utc(expression), "2026-11-03T00:00:00Z", "2026-11-10T00:00:00Z"))
                .containsExactly("2026-11-07T12:00:00Z", "2026-11-08T12:00:00Z", "2026-11-09T12:00:00Z");
    }

    @ParameterizedTest
    @CsvSource({
        "0 3 * * *, 0 3|9 * * *, 2026-01-01T03:00:00Z",
        "* * * * * *, @daily, 2026-01-01T00:00:00Z",
        "0 3 * * *, 0 9 * * *,"
    })
    void theLastTickOfTwoSchedulesIsFoundHoweverOftenOneTicks(String one, String other, @Nullable Instant last) {
        var from = Instant.parse("2025-06-01T00:00:00Z");
        var until = Instant.parse("2026-01-01T22:00:00Z");
        var first = utc(one);
        var second = utc(other.replace('|', ','));

        assertThat(first.last(from, until, second)).isEqualTo(Optional.ofNullable(last));
        assertThat(second.last(from, until, first)).isEqualTo(Optional.ofNullable(last));
    }

    @Test
    void theNextTicksAreListed() {
        assertThat(utc("0 9 LW * *").following(Instant.parse("2026-11-01T00:00:00Z"), 3))
                .containsExactly(
                        Instant.parse("2026-11-30T09:00:00Z"),
                        Instant.parse("2026-12-31T09:00:00Z"),
                        Instant.parse("2027-01-29T09:00:00Z"));
        assertThat(utc("0 0 30 2 *").following(Instant.EPOCH, 3)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "*/90 * * * *, a step from 1 to 59",
        "0 0 * * L, 5L or FRIL",
        "0 0 * * MON#6, from 1 to 5",
        "0 0 L-31 * *, L-1 to L-30",
        "0 0 * * monday, 0 to 7 or sun to sat",
        "0 0 * * 1–5, 1–5' is not a valid day of week",
        "@reboot, the names are @hourly"
    })
    void theFieldThatIsWrongIsNamed(String expression, String named) {
        assertThatThrownBy(() -> utc(expression)).hasMessageContaining(named);
    }

    @Test
    void sixFieldsHaveSecondsFirst() {
        assertThat(ticks(utc("*/20 * * * * *"), "2026-11-01T00:00:00Z", "2026-11-01T00:01:00Z"))
                .containsExactly("2026-11-01T00:00:20Z", "2026-11-01T00:00:40Z", "2026-11-01T00:01:00Z");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0 12 * * 0", "0 12 * * 7", "0 0 12 * * 0", "0 0 12 * * 7"})
    void sundayIsZeroAndSeven(String expression) {
        assertThat(ticks(utc(expression), "2026-11-01T13:00:00Z", "2026-11-15T12:00:00Z"))
                .containsExactly("2026-11-08T12:00:00Z", "2026-11-15T12:00:00Z");
    }

    @Test
    void mondayIsOne() {
        assertThat(ticks(utc("0 0 * * 1"), "2026-11-01T00:00:00Z", "2026-11-08T00:00:00Z"))
                .containsExactly("2026-11-02T00:00:00Z");
    }

    @Test
    void betweenKeepsTheLatest() {
        assertThat(utc("0 * * * *")
                        .between(Instant.parse("2026-11-01T00:00:00Z"), Instant.parse("2026-11-02T00:00:00Z"), 2))
                .containsExactly(Instant.parse("2026-11-01T23:00:00Z"), Instant.parse("2026-11-02T00:00:00Z"));
    }

    @Test
    void nothingLiesBetweenAnInstantAndItself() {
        var tick = Instant.parse("2026-11-01T00:00:00Z");

        assertThat(utc("0 0 * * *").between(tick, tick, MANY)).isEmpty();
        assertThat(utc("0 0 * * *").last(tick, tick.plus(Duration.ofHours(1)))).isEmpty();
    }

    @Test
    void theLastTickMayBeLongAgo() {
        assertThat(utc("0 0 29 2 *").last(Instant.parse("2020-01-01T00:00:00Z"), Instant.parse("2026-11-01T00:00:00Z")))
                .hasValue(Instant.parse("2024-02-29T00:00:00Z"));
    }

    @Test
    @Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void yearsOfTicksEverySecondAreNotWalked() {
        var everySecond = utc("* * * * * *");
        // Walking them would take hours on any machine.
        var longAgo = Instant.parse("1026-01-01T00:00:00Z");
        var now = Instant.parse("2026-01-01T00:00:00Z");

        assertThat(everySecond.last(longAgo, now)).hasValue(now);
        assertThat(everySecond.between(longAgo, now, MANY))
                .hasSize(MANY)
                .endsWith(now)
                .isSorted();
    }

    @Test
    void aTickIsAWholeSecondWhateverTheFractionItIsLookedForFrom() {
        var after = Instant.parse("2026-01-01T00:00:00.564Z");
        assertThat(utc("* * * * * *").next(after)).hasValue(Instant.parse("2026-01-01T00:00:01Z"));
        assertThat(utc("* * * * * *").between(after, after.plusSeconds(2), MANY))
                .containsExactly(Instant.parse("2026-01-01T00:00:01Z"), Instant.parse("2026-01-01T00:00:02Z"));
    }

    @Test
    void aDayThatNeverComesHasNoTick() {
        assertThat(utc("0 0 30 2 *").next(Instant.parse("2026-01-01T00:00:00Z")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "hello", "* * * *", "61 * * * *", "* * * * * * *", "0 0 32 * *", "0 0 * * 8", "a b c d e"})
    void anInvalidExpressionIsRefusedWithTheExpectedForm(String expression) {
        assertThatThrownBy(() -> utc(expression))
                .isInstanceOf(KontorException.class)
                .hasMessageContaining("'" + expression + "' is not a cron expression")
                .hasMessageContaining("expected five fields")
                .extracting("code")
                .isEqualTo("KON-1102");
    }
}
