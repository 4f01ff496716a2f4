package kontor.testkit;

import static kontor.sdk.Do.*;
import static kontor.testkit.BranchRehearsalTest.Own.*;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.Lambdas.Task;
import kontor.sdk.Refusal;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Bell;
import kontor.testkit.words.Buyer;
import kontor.testkit.words.Mark;
import kontor.testkit.words.Order;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code all} and {@code first}, as an author meets them. */
@Tag("slow")
class BranchRehearsalTest {
    private static final ScopedValue<Task> BODY = ScopedValue.newInstance();
    private static final List<Integer> THREE = List.of(3, 1, 2);

    record Offer(String insurer, long price) {}

    /** Its first rule has the body of a test. */
    static final class Desk implements Business {
        private final Task body = BODY.get();

        final Rule placed = on($.Order.placed, _ -> body.run()).retry(Retry.times(2));

        final Rule price = on(
                $.Order.price,
                quote -> new Order.Price(
                        all(THREE, Long.class, n -> n * quote.amount()).stream().reduce(0L, Long::sum)));
    }

    private static Rehearsal story(Task body) {
        return ScopedValue.where(BODY, body)
                .call(() -> rehearse(Desk.class))
                .when($.Order.placed, new Order.Placed("o1", "ann", 1));
    }

    private static void note(@Nullable Object what) {
        db.create($.Mark, new Mark(newId(), String.valueOf(what), ""));
    }

    private static List<String> notes(Rehearsed world) {
        return world.list($.Mark).stream().map(Mark::what).toList();
    }

    private static RunRecord parent(Rehearsed world) {
        return world.runs("placed").getFirst();
    }

    private static List<RunState> branches(Rehearsed world) {
        return world.runs("placed").stream()
                .filter(run -> run.row() != null)
                .sorted(Comparator.comparing(run -> Integer.valueOf(run.row())))
                .map(RunRecord::state)
                .toList();
    }

    private static String error(Rehearsed world) {
        var error = Objects.requireNonNull(parent(world).error());
        return error.code() + " " + error.detail();
    }

    private static int after(int minutes) {
        sleep(minutes(minutes));
        return minutes;
    }

    private static List<Integer> numbers(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    // --- all

    @Test
    void resultsComeInTheOrderOfTheListAfterTheSlowestBranchWhereverTheNodeDies() {
        story(() -> note(all(THREE, Offer.class, n -> {
                            db.upsert($.Buyer, "ann", $.Buyer.orders.plus(1));
                            return new Offer("i" + n, after(n));
                        })
                        + " " + now()))
                .afterCrashAtEveryStep()
                .after(minutes(3))
                .thenNothingFails()
                .then(world -> {
                    assertThat(notes(world))
                            .containsExactly(List.of(new Offer("i3", 3), new Offer("i1", 1), new Offer("i2", 2)) + " "
                                    + Rehearsal.START.plus(minutes(3)));
                    assertThat(world.entity($.Buyer, "ann").orders()).isEqualTo(3);
                });
    }

    @Test
    void aThousandBranchesRunAHundredAtATime() {
        story(() -> note(all(numbers(1_000), Integer.class, n -> n * after(1)).equals(numbers(1_000))))
                .after(minutes(9))
                .then(world -> assertThat(branches(world))
                        .filteredOn(RunState.SLEEPING::equals)
                        .hasSize(100))
                .after(minutes(1))
                .then(world -> assertThat(notes(world)).containsExactly("true"));
    }

    @Test
    void aSlowBranchHoldsOnlyItsOwnPlace() {
        story(() -> all(List.of(9, 1, 2, 3), atOnce(2), n -> note(after(n))))
                .after(minutes(6))
                .then(world -> assertThat(notes(world)).containsExactlyInAnyOrder("1", "2", "3"));
    }

    @Test
    void anEmptyListNullsAndDuplicatesAreOrdinary() {
        story(() -> {
                    note(all(List.<String>of(), String.class, name -> name));
                    note(all(Arrays.asList("a", null, "a"), String.class, name -> name));
                })
                .then(world -> assertThat(notes(world)).containsExactlyInAnyOrder("[]", "[a, null, a]"));
    }

    @Test
    void aBranchMayAskWaitAndBranchAgain() {
        story(() -> {
                    send($.Bell.rung, new Bell("early", 1, true));
                    sleep(minutes(1));
                    note(all(List.of(1L, 2L), String.class, n -> {
                        each(
                                $.Buyer,
                                buyer -> all(
                                        THREE, atOnce(3), m -> db.update($.Buyer, buyer.id(), $.Buyer.spent.plus(m))));
                        return next($.Bell.rung, $.Bell.listener.is(n)).id()
                                + send($.Order.price, new Order.Quote("q", n)).amount();
                    }));
                })
                .given($.Buyer, new Buyer("ann", 0, 0, 0))
                .after(minutes(2))
                .when($.Bell.rung, new Bell("late", 2, true))
                .thenNothingFails()
                .then(world -> {
                    assertThat(notes(world)).containsExactly("[early6, late12]");
                    assertThat(world.entity($.Buyer, "ann").spent()).isEqualTo(12);
                });
    }

    @Test
    void eachBranchHasItsOwnKeyForAStep() {
        story(() -> note(Set.copyOf(all(List.of("a", "a"), String.class, _ -> step("crm", String.class, key -> key)))
                        .size()))
                .afterCrashAtEveryStep()
                .then(world -> assertThat(notes(world)).containsExactly("2"));
    }

    /** Helpers that a business may import by a wildcard, next to the words. */
    static final class Own {
        static <T> boolean all(List<T> items, Predicate<T> test) {
            return items.stream().allMatch(test);
        }

        static <T> T first(List<T> items) {
            return items.getFirst();
        }
    }

    @Test
    void aBusinessKeepsItsOwnMethodsOfTheseNames() {
        assertThat(all(THREE, n -> n <= first(THREE))).isTrue();
    }

    @Test
    void aCommandAnswersWithTheResultsOfItsBranches() {
        story(() -> {})
                .when($.Order.price, new Order.Quote("q", 10))
                .afterCrashAtEveryStep()
                .then(world -> assertThat(world.answers($.Order.price)).containsExactly(new Order.Price(60)));
    }

    // --- failures

    @Test
    void theOthersFinishWhenOneFailsAndThenTheParentIsUndone() {
        story(() -> {
                    undo(() -> note("parent undone"));
                    all(THREE, atOnce(3), n -> {
                        undo(() -> note("undone " + n));
                        if (n == 1) {
                            throw new IOException("no line");
                        }
                        note(after(n));
                    });
                })
                .afterCrashAtEveryStep()
                .after(hours(1))
                .then(world -> {
                    assertThat(branches(world))
                            .containsExactly(RunState.COMPLETED, RunState.FAILED, RunState.COMPLETED);
                    assertThat(parent(world).state()).isEqualTo(RunState.FAILED);
                    assertThat(error(world)).contains("KON-2530 1 of 3 branches", "item 1", "KON-5001", "no line");
                    assertThat(notes(world)).containsExactlyInAnyOrder("2", "3", "undone 1", "parent undone");
                });
    }

    @Test
    void theParentCatchesTheRefusalOfTheEarliestItemAtEachReplay() {
        story(() -> {
                    try {
                        all(THREE, atOnce(3), n -> {
                            throw refuse("not " + after(n));
                        });
                    } catch (Refusal e) {
                        sleep(minutes(1));
                        note(e.getMessage());
                    }
                })
                .afterCrashAtEveryStep()
                .after(hours(1))
                .then(world ->
                        assertThat(notes(world)).singleElement().asString().endsWith("not 3"));
    }

    @Test
    void aTimeoutStopsAndUndoesTheLateBranches() {
        story(() -> all(THREE, Integer.class, seconds(90), n -> {
                    undo(() -> note("undone " + n));
                    return after(n);
                }))
                .afterCrashAtEveryStep()
                .after(hours(1))
                .then(world -> {
                    assertThat(error(world)).startsWith("KON-2531 2 of 3 branches");
                    assertThat(parent(world).endedAt()).isEqualTo(Rehearsal.START.plusSeconds(90));
                    assertThat(branches(world))
                            .containsExactly(RunState.CANCELLED, RunState.COMPLETED, RunState.CANCELLED);
                    assertThat(notes(world)).containsExactlyInAnyOrder("undone 3", "undone 2");
                });
    }

    @Test
    void partialResultsHaveNullForBranchesThatRefuseOrAreLate() {
        story(() -> note(all(
                        THREE, Integer.class, atOnce(3).timeout(seconds(150)).partial(), n -> {
                            if (n == 1) {
                                throw refuse("no offer");
                            }
                            return after(n);
                        })))
                .after(hours(1))
                .then(world -> assertThat(notes(world)).containsExactly("[null, null, 2]"));
    }

    // --- first

    @Test
    void theFirstResultWinsAndTheOthersAreUndoneWhereverTheNodeDies() {
        story(() -> note("won "
                        + first(List.of(5, 1, 2), Integer.class, n -> {
                            undo(() -> note("undone " + n + " after " + after(2)));
                            if (after(n) == 1) {
                                throw refuse("sold out");
                            }
                            return n;
                        })))
                .afterCrashAtEveryStep()
                .after(hours(1))
                .then(world -> {
                    assertThat(notes(world)).containsExactlyInAnyOrder("won 2", "undone 1 after 2", "undone 5 after 2");
                    assertThat(branches(world))
                            .containsExactly(RunState.CANCELLED, RunState.REFUSED, RunState.COMPLETED);
                });
    }

    @Test
    void ofTwoThatFinishAtOnceEveryReplaySeesTheSame() {
        story(() -> {
                    var winner = first(List.of("a", "b"), String.class, name -> name);
                    note(winner);
                    sleep(minutes(1));
                    note(winner);
                })
                .after(hours(1))
                .thenNothingFails()
                .then(world -> assertThat(notes(world))
                        .hasSize(2)
                        .containsOnly(notes(world).getFirst()));
    }

    @Test
    void firstThrowsIfNoBranchCompletes() {
        story(() -> first(THREE, Integer.class, n -> Integer.valueOf("x" + n)))
                .after(hours(1))
                .then(world -> assertThat(error(world)).startsWith("KON-2530 3 of 3 branches of first(...)"));
        story(() -> first(THREE, Integer.class, seconds(1), BranchRehearsalTest::after))
                .after(hours(1))
                .thenFails("KON-2531");
    }

    // --- wrong input

    private static void isRefused(Task body, String... words) {
        story(body).after(hours(1)).then(world -> {
            assertThat(parent(world).state()).isEqualTo(RunState.FAILED);
            assertThat(error(world)).contains(words);
        });
    }

    @Test
    void wrongArgumentsFailAtOnceWithTheirCause() {
        var endless = new ArrayList<Object>();
        endless.add(endless);
        isRefused(
                () -> all(List.of("a", endless), atOnce(1), _ -> {}), "KON-2532 item 1 of all(...) cannot be recorded");
        isRefused(() -> all(numbers(10_001), atOnce(1), _ -> {}), "KON-2532", "10001 items; at most 10000");
        isRefused(() -> all(Collections.nCopies(200, "x".repeat(10_000)), atOnce(1), _ -> {}), "KON-2532", "pass ids");
        isRefused(() -> first(List.<String>of(), String.class, name -> name), "KON-2532", "no items");
        isRefused(() -> all(THREE, atOnce(0), _ -> {}), "KON-2532 atOnce(0)");
        isRefused(() -> all(THREE, Integer.class, seconds(0), n -> n), "KON-2532", "timeout");
    }

    @Test
    void resultsThatCannotBeKeptFailWithTheirCause() {
        isRefused(() -> all(THREE, Runnable.class, _ -> () -> {}), "KON-2530", "the result of branch 0 of all(...)");
        var large = "x".repeat(1_500_000);
        isRefused(() -> all(numbers(99), String.class, atOnce(1), _ -> large), "KON-2532", "after 23 of 99 branches");
    }

    @Test
    void aBranchNeverTakesAnotherItemThanItsParentHasRecorded() {
        var replays = new AtomicInteger();
        story(() -> {
                    var unstable = new ArrayList<>(List.of("a", "b"));
                    Collections.rotate(unstable, Math.min(1, replays.getAndIncrement()));
                    all(unstable, atOnce(2), BranchRehearsalTest::note);
                })
                .thenFails("KON-5102")
                .thenNothingCreates($.Mark);
    }

    @Test
    void theBranchOfACompensationCannotHaveOne() {
        story(() -> {
                    undo(() -> {
                        try {
                            all(THREE, atOnce(1), _ -> undo(() -> {}));
                        } catch (KontorException e) {
                            note(e.getMessage().replaceAll(".*(KON-2468).*", "$1"));
                        }
                    });
                    throw refuse("no");
                })
                .after(minutes(1))
                .then(world -> assertThat(notes(world)).containsExactly("KON-2468"));
    }
}
