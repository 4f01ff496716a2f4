package kontor.kernel.shard;

import static kontor.sdk.Do.every;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import kontor.kernel.message.TraceContext;
import kontor.kernel.model.Model;
import kontor.kernel.run.RunRecord;
import kontor.kernel.schedule.ScheduleChange;
import kontor.kernel.shard.ShardSnapshot.ScheduleState;
import kontor.kernel.words.Warehouse;
import kontor.sdk.Business;
import kontor.sdk.Missed;
import kontor.sdk.Rule;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTicksTest {
    static final class Clock implements Business {
        final Rule latest = every("0 * * * *", () -> {}).missed(Missed.LATEST);
        final Rule all = every("0 * * * *", () -> {}).missed(Missed.ALL);
        final Rule none = every("0 * * * *", () -> {}).missed(Missed.NONE);
        final Rule overlapping = every("0 * * * *", () -> {}).missed(Missed.ALL).overlap();
    }

    static final class Often implements Business {
        final Rule all = every("* * * * *", () -> {}).missed(Missed.ALL);
        final Rule overlapping = every("* * * * *", () -> {}).missed(Missed.ALL).overlap();
    }

    private static final Model MODEL = Warehouse.model(Clock.class);

    private static Instant at(String time) {
        return Instant.parse("2026-11-01T" + time + ":00Z");
    }

    /** A shard that recovers at 10:30, when this rule had last ticked at 07:00. */
    private static ShardHarness afterAGap(String rule) {
        var state = new ScheduleState("Clock." + rule, at("07:00"), false, null);
        return new ShardHarness(MODEL, 1, ShardHarness.with(state), at("10:30"));
    }

    private static void due(ShardHarness harness, String rule, String time) {
        harness.now = at(time);
        harness.tell(new ShardCommand.TickDue("Clock." + rule));
    }

    private static void pause(ShardHarness harness, String rule, boolean paused, String time) {
        harness.now = at(time);
        harness.tell(new ShardCommand.Pause("Clock." + rule, paused, "waiter"));
    }

    /** The ticks that were run, in order. */
    private static List<String> ticks(ShardHarness harness) {
        return harness.runs().stream()
                .map(harness::record)
                .map(RunRecord::message)
                .map(id -> id.substring(id.indexOf('T') + 1, id.length() - 4))
                .toList();
    }

    private static void returns(ShardHarness harness) {
        harness.returns(harness.runs().getLast());
    }

    @Test
    void afterAGapTheLatestTickIsRun() {
        var harness = afterAGap("latest");

        assertThat(ticks(harness)).containsExactly("10:00");
        assertThat(harness.effects(Effect.TickTimer.class)).contains(new Effect.TickTimer("Clock.latest", at("11:00")));
    }

    @Test
    void thePayloadOfATickNamesItsRuleBeforeItsTime() {
        assertThat(afterAGap("latest").effects(Effect.Announce.class))
                .extracting(announced -> announced.message().data().toString())
                .containsExactly("{\"rule\":\"Clock.latest\",\"tick\":\"2026-11-01T10:00:00Z\"}");
    }

    @Test
    void theTicksThatGiveWayToTheLatestAreReported() {
        var harness = afterAGap("latest");
        assertThat(harness.effects(Effect.TicksMissed.class))
                .containsExactly(new Effect.TicksMissed("Clock.latest", at("08:00"), at("10:00"), 2));

        returns(harness);
        due(harness, "latest", "11:30");

        assertThat(ticks(harness)).containsExactly("10:00", "11:00");
        assertThat(harness.effects(Effect.TicksMissed.class)).isEmpty();
        assertThat(afterAGap("none").effects(Effect.TicksMissed.class)).isEmpty();
    }

    @Test
    void afterAGapAllTicksAreRunOneAfterTheOther() {
        var harness = afterAGap("all");

        assertThat(ticks(harness)).containsExactly("08:00");
        returns(harness);
        assertThat(ticks(harness)).containsExactly("08:00", "09:00");
        returns(harness);
        assertThat(ticks(harness)).containsExactly("08:00", "09:00", "10:00");
        returns(harness);
        assertThat(ticks(harness)).hasSize(3);
    }

    @Test
    void afterAGapAllTicksAreRunAtOnceWhereTheyMayOverlap() {
        assertThat(ticks(afterAGap("overlapping"))).containsExactly("08:00", "09:00", "10:00");
    }

    @Test
    void afterAGapNoTickIsRunWhereNoneIsWanted() {
        var harness = afterAGap("none");

        assertThat(ticks(harness)).isEmpty();
        due(harness, "none", "11:00");
        assertThat(ticks(harness)).containsExactly("11:00");
    }

    /** A shard whose rule had other times when it last ticked at 07:00. */
    private static ShardHarness changed(String rule, String times) {
        return new ShardHarness(
                MODEL,
                1,
                ShardHarness.with(new ScheduleState("Clock." + rule, at("07:00"), false, null, times)),
                at("10:30"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"latest", "all", "none", "overlapping"})
    void aNewTimeIsNotAMissedOne(String rule) {
        for (var times :
                List.of("0 7 * * * UTC", "15 * * * * UTC", "30 12 * * * Asia/Kolkata", "", "0 * * * * Moon/Base")) {
            var harness = changed(rule, times);

            assertThat(ticks(harness)).isEmpty();
            assertThat(harness.events(ShardEvent.Scheduled.class))
                    .contains(new ShardEvent.Scheduled("Clock." + rule, "0 * * * * UTC", at("10:30")));
            due(harness, rule, "11:00");
            assertThat(ticks(harness)).containsExactly("11:00");
        }
    }

    @ParameterizedTest
    @CsvSource({"latest, 09:00", "all, 09:00", "overlapping, 09:00", "none,"})
    void aTimeInBothTheOldAndTheNewScheduleMayHaveBeenMissed(String rule, @Nullable String missed) {
        var harness = changed(rule, "*/20 8,9 * * * UTC");

        assertThat(ticks(harness)).isEqualTo(missed == null ? List.of() : List.of(missed));
        harness.runs().forEach(harness::returns);
        due(harness, rule, "11:00");
        assertThat(ticks(harness)).hasSize(missed == null ? 1 : 2).endsWith("11:00");
    }

    @Test
    void aRuleThatWasNotLoadedHasMissedNothing() {
        var gone = new ScheduleState("Clock.renamed", at("07:00"), false, null, "0 * * * * UTC");

        assertThat(new ShardHarness(MODEL, 1, ShardHarness.with(gone), at("10:30")).events(ShardEvent.Scheduled.class))
                .contains(new ShardEvent.Scheduled("Clock.renamed", "", null));
    }

    @Test
    void twoDaysOfMissedMinutesAreAllRun() {
        var model = Warehouse.model(Often.class);
        var last = at("10:00");
        var now = last.plus(Duration.ofDays(2)).plusSeconds(10);

        var one = new ShardHarness(model, 1, ShardHarness.with(new ScheduleState("Often.all", last, false, null)), now);
        var many = new ShardHarness(
                model, 1, ShardHarness.with(new ScheduleState("Often.overlapping", last, false, null)), now);
        for (int i = 1; i < 2_880; i++) {
            assertThat(one.runs()).hasSize(i);
            returns(one);
        }
        returns(one);
        assertThat(many.effects(Effect.TickTimer.class))
                .contains(new Effect.TickTimer("Often.overlapping", now.plusSeconds(1)));
        many.tell(new ShardCommand.TickDue("Often.overlapping"));
        many.tell(new ShardCommand.TickDue("Often.overlapping"));

        assertThat(one.runs()).hasSize(2_880);
        assertThat(many.runs()).hasSize(2_880);
        assertThat(ticks(one)).isEqualTo(ticks(many));
    }

    @Test
    void aScheduleThatNeverTickedBeginsNow() {
        var harness = new ShardHarness(MODEL, 1, ShardSnapshot.empty(0), at("10:30"));

        assertThat(ticks(harness)).isEmpty();
        due(harness, "all", "11:00");
        assertThat(ticks(harness)).containsExactly("11:00");
    }

    @Test
    void aTickIsRunOnceHoweverOftenItIsDue() {
        var harness = afterAGap("none");
        due(harness, "none", "11:00");
        returns(harness);

        due(harness, "none", "11:00");

        assertThat(ticks(harness)).containsExactly("11:00");
    }

    @Test
    void everyTickBeginsATraceThatIsKeptWithIt() {
        var harness = afterAGap("overlapping");
        var traces = harness.events(ShardEvent.Accepted.class).stream()
                .map(accepted ->
                        Objects.requireNonNull(accepted.message().cause()).traceparent())
                .toList();
        assertThat(traces).hasSize(3).doesNotHaveDuplicates().doesNotContainNull();
        assertThat(harness.events(ShardEvent.Accepted.class).stream()
                        .map(accepted -> TraceContext.above(accepted.message(), _ -> true)))
                .allSatisfy(begun -> assertThat(begun.isRoot()).isTrue());
    }

    @Test
    void aTickWaitsForTheRunOfTheOneBefore() {
        var harness = afterAGap("latest");

        due(harness, "latest", "11:00");
        assertThat(harness.events(ShardEvent.Skipped.class)).isEmpty();
        due(harness, "latest", "12:00");
        assertThat(ticks(harness)).containsExactly("10:00");
        assertThat(harness.events(ShardEvent.Skipped.class))
                .containsExactly(new ShardEvent.Skipped("Clock.latest", at("11:00"), 1));

        returns(harness);
        assertThat(ticks(harness)).containsExactly("10:00", "12:00");
        returns(harness);
        assertThat(ticks(harness)).hasSize(2);
    }

    @Test
    void ticksDuringAPauseAreNotCaughtUp() {
        var harness = afterAGap("none");

        pause(harness, "none", true, "10:40");
        assertThat(harness.events(ShardEvent.Paused.class))
                .containsExactly(
                        new ShardEvent.Paused("Clock.none", true, new ScheduleChange(true, null, harness.now)));
        due(harness, "none", "11:00");
        assertThat(ticks(harness)).isEmpty();

        pause(harness, "none", false, "12:30");
        assertThat(harness.effects(Effect.TickTimer.class))
                .containsExactly(new Effect.TickTimer("Clock.none", at("13:00")));
        due(harness, "none", "13:00");
        assertThat(ticks(harness)).containsExactly("13:00");
    }

    @Test
    void anUnknownScheduleCannotBePaused() {
        var harness = afterAGap("none");

        pause(harness, "nightly", true, "10:40");

        assertThat(harness.effects(Effect.Operated.class))
                .singleElement()
                .satisfies(answer -> assertThat(answer.refused())
                        .hasMessageContaining("no rule named 'Clock.nightly' runs by a schedule"));
    }
}
