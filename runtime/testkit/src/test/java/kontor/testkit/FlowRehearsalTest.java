package kontor.testkit;

import static kontor.sdk.Do.*;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.Rate;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.sdk.spi.Run;
import kontor.sdk.words.Event;
import kontor.testkit.words.$;
import kontor.testkit.words.Buyer;
import kontor.testkit.words.Order;
import kontor.testkit.words.Slot;
import kontor.testkit.words.Tally.Hit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each option of flow control, once with a crash at every step. A slot notes the second at which a run came to a place. */
@Tag("when-testkit-changes")
class FlowRehearsalTest {
    static void note(String place) {
        Run.current().readClock();
        db.create(
                $.Slot, new Slot(place, Duration.between(Rehearsal.START, now()).toSeconds()));
    }

    /** Takes ten seconds, during which the run executes. */
    static void work(String place) {
        note(place);
        send($.Order.price, new Order.Quote(place, 10));
    }

    static Map<String, Long> seconds(Rehearsed world) {
        return world.list($.Slot).stream().collect(Collectors.toMap(Slot::id, Slot::number));
    }

    static final class Partner implements Business {
        final Rule price = on($.Order.price, quote -> {
            sleep(Duration.ofSeconds(quote.amount()));
            return new Order.Price(0);
        });
    }

    /** Each message is "subject other", and has its place in the list as its number. */
    private static Rehearsal story(Class<? extends Business> business, String... messages) {
        var story = rehearse(business, Partner.class);
        for (int i = 0; i < messages.length; i++) {
            var words = messages[i].split(" ", -1);
            story.when($.Tally.hit, new Hit(words[0], words[1], i));
        }
        return story;
    }

    private static void executeAt(Rehearsal story, long... seconds) {
        story.after(minutes(10)).thenNothingFails().then(world -> {
            assertThat(world.list($.Slot).stream().mapToLong(Slot::number).toArray())
                    .containsExactly(seconds);
            assertThat(world.runs()).allMatch(run -> run.state() == RunState.COMPLETED);
        });
    }

    // --- concurrency

    static final class Two implements Business {
        final Rule hit = on($.Tally.hit, hit -> work("n" + hit.number())).concurrency(2);
    }

    @Test
    void noMoreRunsExecuteAtATimeThanAllowed() {
        executeAt(story(Two.class, "a -", "b -", "c -").afterCrashAtEveryStep(), 0, 0, 10);
    }

    @Test
    void runsThatWaitForTheirSubjectsTurnTakeNoPermit() {
        executeAt(story(Two.class, "a -", "a -", "a -", "b -"), 0, 10, 20, 0);
    }

    static final class ByCustomer implements Business {
        final Rule hit =
                on($.Tally.hit, hit -> work("n" + hit.number())).concurrency(2).concurrency(1, Hit::other);
    }

    @Test
    void aCustomerWaitsForItsOwnLimitFirst() {
        executeAt(story(ByCustomer.class, "a flood", "b flood", "c other"), 0, 10, 0);
    }

    static final class Rotating implements Business {
        final Rule hit =
                on($.Tally.hit, hit -> work("n" + hit.number())).parallel().concurrency(1);
    }

    @Test
    void subjectsThatWaitForOneLimitAreServedInRotation() {
        executeAt(story(Rotating.class, "a -", "a -", "a -", "a -", "b -"), 0, 10, 20, 40, 30);
    }

    static final class Sleeper implements Business {
        final Rule hit = on($.Tally.hit, hit -> {
                    sleep(Duration.ofSeconds(5));
                    work("n" + hit.number());
                })
                .concurrency(1);
    }

    @Test
    void aRunThatSleepsReturnsItsPermitAndAsksAgain() {
        var story = story(Sleeper.class, "a -").after(Duration.ofSeconds(1)).when($.Tally.hit, new Hit("b", "-", 1));
        executeAt(story, 5, 15);
    }

    static final class Rows implements Business {
        final Rule hit = on($.Tally.hit, hit -> each($.Buyer, buyer -> work(hit.number() + buyer.id())))
                .concurrency(1, Hit::other);
    }

    @Test
    void theRowsOfAnEachPassTheLimitsOfTheirParentsKey() {
        rehearse(Rows.class, Partner.class)
                .given($.Buyer, new Buyer("x", 0, 0, 0))
                .given($.Buyer, new Buyer("y", 0, 0, 0))
                .when($.Tally.hit, new Hit("a", "one", 0))
                .when($.Tally.hit, new Hit("b", "two", 1))
                .after(minutes(1))
                .then(world -> assertThat(seconds(world)).isEqualTo(Map.of("0x", 0L, "0y", 10L, "1x", 0L, "1y", 10L)));
    }

    // --- priority

    static final class Urgent implements Business {
        final Rule hit = on($.Tally.hit, hit -> work("n" + hit.number()))
                .concurrency(1)
                .priority(hit -> Integer.parseInt(hit.other()));
    }

    @Test
    void higherPrioritiesGoFirst() {
        executeAt(story(Urgent.class, "a 0", "b -1", "c 0", "d 7"), 0, 30, 20, 10);
    }

    static final class Sharing implements Business {
        final Rule hit =
                on($.Tally.hit, hit -> work("n" + hit.number())).concurrency(1).shared("partner");
        final Rule echoed = on($.Tally.echoed, hit -> work("n" + hit.number()))
                .concurrency(1)
                .shared("partner")
                .priority(1);
    }

    @Test
    void rulesShareALimitByItsName() {
        executeAt(story(Sharing.class, "a -", "b -").when($.Tally.echoed, new Hit("c", "-", 2)), 0, 20, 10);
    }

    // --- throttle

    static final class Throttled implements Business {
        final Rule hit = on($.Tally.hit, hit -> note("n" + hit.number())).throttle(perMinute(2), Hit::other);
    }

    @Test
    void noPeriodHasMoreStartsThanAllowedForAKey() {
        var story = story(Throttled.class, "a k").after(Duration.ofSeconds(40));
        List.of(new Hit("b", "k", 1), new Hit("c", "k", 2), new Hit("d", "k", 3), new Hit("e", "other", 4))
                .forEach(hit -> story.when($.Tally.hit, hit));
        executeAt(story, 0, 40, 60, 100, 40);
    }

    static final class ThrottledRetries implements Business {
        final Rule hit = on($.Tally.hit, hit -> {
                    sleep(Duration.ofSeconds(1));
                    note("woke");
                    throw new IllegalStateException("always");
                })
                .retry(Retry.times(3))
                .throttle(new Rate(1, days(3)));
    }

    @Test
    void eachAttemptCountsAgainstAThrottleButNoWakingAndNoRestartDoes() {
        story(ThrottledRetries.class, "a -")
                .afterCrashAtEveryStep()
                .after(days(7))
                .thenFails("KON-5001")
                .then(world -> {
                    assertThat(seconds(world)).isEqualTo(Map.of("woke", 1L));
                    assertThat(world.runs("hit")).singleElement().satisfies(run -> {
                        assertThat(run.attempts()).isEqualTo(3);
                        assertThat(run.endedAt()).isEqualTo(Rehearsal.START.plus(days(6)));
                    });
                });
    }

    // --- debounce

    static final class Debounced implements Business {
        final Rule hit = on($.Tally.hit, hit -> note("n" + hit.number())).debounce(minutes(5));
        final Rule echoed =
                on($.Tally.echoed, hit -> note("n" + hit.number())).debounce(minutes(5), minutes(7), Hit::other);
    }

    private static Rehearsal everyFourMinutes(Event<Hit> event, String... subjects) {
        var story = story(Debounced.class);
        for (int i = 0; i < subjects.length; i++) {
            story.when(event, new Hit(subjects[i], "k", i)).after(minutes(4));
        }
        return story.after(hours(1));
    }

    @Test
    void onlyTheLastMessageAboutASubjectRuns() {
        everyFourMinutes($.Tally.hit, "a", "a", "b").afterCrashAtEveryStep().then(world -> {
            assertThat(seconds(world)).isEqualTo(Map.of("n1", 9 * 60L, "n2", 13 * 60L));
            var runs = world.runs("hit");
            assertThat(runs).allMatch(run -> run.state() == RunState.COMPLETED);
            assertThat(runs.getFirst().result())
                    .hasToString("{\"supersededBy\":\"" + runs.get(1).id() + "\"}");
        });
    }

    @Test
    void messagesThatKeepComingRunAfterTheLongestWait() {
        everyFourMinutes($.Tally.echoed, "a", "b", "c")
                .then(world -> assertThat(seconds(world)).isEqualTo(Map.of("n1", 7 * 60L, "n2", 13 * 60L)));
    }

    // --- batch

    static final class Batched implements Business {
        final Rule hit = onBatch(
                        $.Tally.hit,
                        hits -> note(hits.stream().map(Hit::number).toList().toString()))
                .batch(3, Duration.ofSeconds(10), Hit::other);
        final Rule large = onBatch($.Tally.echoed, hits -> note(hits.getFirst().number() + " and " + (hits.size() - 1)))
                .batch(100, Duration.ofSeconds(10));
    }

    @Test
    void aBatchRunsWhenItIsFullOrItsTimeIsUp() {
        story(Batched.class, "a k", "b other", "c k", "a k", "d k")
                .afterCrashAtEveryStep()
                .after(minutes(1))
                .then(world -> {
                    assertThat(seconds(world)).isEqualTo(Map.of("[0, 2, 3]", 0L, "[1]", 10L, "[4]", 10L));
                    var runs = world.runs("hit");
                    assertThat(runs).allMatch(run -> run.state() == RunState.COMPLETED);
                    assertThat(runs.get(2).result())
                            .hasToString("{\"batchedInto\":\"" + runs.getFirst().id() + "\"}");
                });
    }

    @Test
    void aBatchEndsEarlyAtOneMebibyte() {
        var story = rehearse(Batched.class);
        for (int i = 0; i < 6; i++) {
            story.when($.Tally.echoed, new Hit("a", "x".repeat(250_000), i));
        }
        story.after(minutes(1))
                .then(world -> assertThat(seconds(world)).isEqualTo(Map.of("0 and 3", 0L, "4 and 1", 10L)));
    }

    // --- exclusive

    static void book(Hit wish) {
        if (db.find($.Buyer, wish.tally()).isPresent()) {
            throw refuse("the chair is taken");
        }
        Run.current().call("insurer", "ask", wish, Void.class);
        db.upsert($.Buyer, wish.tally(), $.Buyer.orders.plus(1));
    }

    static final class Clinic implements Business {
        final Rule careless = on($.Tally.echoed, FlowRehearsalTest::book);
        final Rule careful = on($.Tally.hit, FlowRehearsalTest::book)
                .retry(new Retry(3, days(2), days(2)))
                .exclusive();
    }

    private static Rehearsal twoWantOneChair(Event<Hit> event) {
        return rehearse(Clinic.class)
                .answeringEach("insurer", "ask", (_, call) -> {
                    if (call == 1) {
                        throw new IOException("503");
                    }
                    return null;
                })
                .when(event, new Hit("chair", "ada", 0))
                .when(event, new Hit("chair", "bob", 1))
                .after(days(5));
    }

    @Test
    void aChairIsBookedOnceThoughThePartnerFailsInBetween() {
        twoWantOneChair($.Tally.echoed)
                .then(world ->
                        assertThat(world.entity($.Buyer, "chair").orders()).isEqualTo(2));
        twoWantOneChair($.Tally.hit).afterCrashAtEveryStep().then(world -> {
            assertThat(world.entity($.Buyer, "chair").orders()).isEqualTo(1);
            assertThat(world.runs("careful"))
                    .extracting(RunRecord::state)
                    .containsExactly(RunState.COMPLETED, RunState.REFUSED);
        });
    }

    static final class Exclusive implements Business {
        final Rule hit = on($.Tally.hit, hit -> {
                    note("n" + hit.number());
                    sleep(days(30));
                    next($.Tally.echoed, about("nobody"), days(10));
                })
                .exclusive(Hit::other);
    }

    @Test
    void anExclusiveRunKeepsItsKeysTurnWhileItSleepsAndWaitsFarBeyondTheHorizon() {
        executeAt(
                story(Exclusive.class, "a k", "b k", "c other")
                        .afterCrashAtEveryStep()
                        .after(days(80)),
                0,
                days(40).toSeconds(),
                0);
    }

    static final class Ordered implements Business {
        final Rule hit = on($.Tally.hit, hit -> {
                    note("n" + hit.number());
                    if (hit.number() == 0) {
                        throw new IllegalStateException("always");
                    }
                })
                .retry(new Retry(2, minutes(1), minutes(1)))
                .inOrder()
                .concurrency(1);
    }

    @Test
    void aRunInOrderKeepsItsTurnOverARetryButNotItsPermit() {
        story(Ordered.class, "a -", "a -", "b -")
                .after(hours(1))
                .then(world -> assertThat(seconds(world)).isEqualTo(Map.of("n0", 0L, "n1", 60L, "n2", 0L)));
    }

    // --- keys

    static final class BrokenKey implements Business {
        final Rule hit =
                on($.Tally.hit, hit -> note("n" + hit.number())).concurrency(1, hit -> Integer.valueOf(hit.other()));
    }

    @Test
    void aKeyThatThrowsFailsItsRunAndNoOther() {
        story(BrokenKey.class, "a x", "a 1")
                .thenFails("KON-5300")
                .then(world -> assertThat(seconds(world)).isEqualTo(Map.of("n1", 0L)));
    }
}
