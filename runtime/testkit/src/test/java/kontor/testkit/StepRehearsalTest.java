package kontor.testkit;

import static kontor.sdk.Do.*;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import jdk.management.VirtualThreadSchedulerMXBean;
import kontor.kernel.Limits;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.Lambdas.Task;
import kontor.sdk.Refusal;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Mark;
import kontor.testkit.words.Tally;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A business's own code as a step: what is recorded, what is repeated, and what is refused. */
class StepRehearsalTest {
    /** The key of each execution of a body. */
    private static final List<String> KEYS = new CopyOnWriteArrayList<>();

    /** The values that the rule has got, in all its replays. */
    private static final List<Object> SEEN = new CopyOnWriteArrayList<>();

    private static Task script = () -> {};

    static final class Scripted implements Business {
        final Rule play = on($.Tally.hit, hit -> script.run()).retry(Retry.times(3));
    }

    record Offer(String insurer, BigDecimal price, List<Instant> days) {}

    record Loose(Object value) {}

    record Ranked(SortedMap<String, Integer> scores) {}

    record Tree(String name, List<Tree> children) {}

    record Drifting(int number) {
        Drifting {
            number++;
        }
    }

    static final class WithoutConstructor {
        public final int number;

        WithoutConstructor(int number, int other) {
            this.number = number + other;
        }
    }

    @BeforeEach
    void forget() {
        KEYS.clear();
        SEEN.clear();
    }

    private static Rehearsal playing(Task rule) {
        script = rule;
        return rehearse(Scripted.class)
                .when($.Tally.hit, new Tally.Hit("t", "", 0))
                .after(days(2));
    }

    private static RunRecord run(Rehearsal rehearsal) {
        var runs = new CopyOnWriteArrayList<RunRecord>();
        rehearsal.then(world -> runs.addAll(world.runs("play")));
        return runs.getFirst();
    }

    private static String error(Rehearsal rehearsal) {
        var error = Objects.requireNonNull(run(rehearsal).error());
        return error.code() + " " + error.detail();
    }

    private static void mark(String what) {
        db.create($.Mark, new Mark(newId(), what, ""));
    }

    private static <T> T counted(String key, T result) {
        KEYS.add(key);
        return result;
    }

    private static void fail(String key) throws IOException {
        KEYS.add(key);
        throw new IOException("the CRM is down");
    }

    // --- recorded

    static Stream<Arguments> results() {
        var offer = new Offer("Acme", new BigDecimal("9.90"), List.of(Instant.EPOCH));
        return Stream.of(
                Arguments.of(String.class, "text"),
                Arguments.of(String.class, null),
                Arguments.of(int.class, 7),
                Arguments.of(Long.class, 7L),
                Arguments.of(boolean.class, true),
                Arguments.of(double.class, 0.1),
                Arguments.of(Float.class, 0.1f),
                Arguments.of(BigDecimal.class, new BigDecimal("1.50")),
                Arguments.of(byte[].class, new byte[] {1, 2}),
                Arguments.of(RunState.class, RunState.SLEEPING),
                Arguments.of(Offer.class, offer),
                Arguments.of(Offer[].class, new Offer[] {offer}),
                Arguments.of(Tree.class, new Tree("root", List.of(new Tree("leaf", List.of())))),
                Arguments.of(List.class, List.of("a", 1)),
                Arguments.of(Set.class, Set.of("a", "b", "c")),
                Arguments.of(Map.class, Map.of("a", List.of(true))));
    }

    @ParameterizedTest
    @MethodSource("results")
    void aWakeGetsTheRecordedResultAndExecutesNoBody(Class<Object> type, Object result) {
        playing(() -> {
                    SEEN.add(new Object[] {step("own", type, key -> counted(key, result))});
                    sleep(days(1));
                })
                .thenNothingFails();

        assertThat(KEYS).hasSize(1);
        assertThat(SEEN).hasSize(2).allSatisfy(seen -> assertThat(seen).isEqualTo(new Object[] {result}));
    }

    @Test
    void stepsOfOneNameAreKnownByTheirPlace() {
        playing(() -> {
                    for (var part : List.of("a", "b")) {
                        mark(step("crm/post", String.class, key -> counted(key, part)));
                        sleep(hours(1));
                    }
                })
                .then(world ->
                        assertThat(world.list($.Mark)).extracting(Mark::what).containsExactlyInAnyOrder("a", "b"));

        assertThat(KEYS).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void aCrashAtAnyPointKeepsTheKey() {
        var transcript = playing(() -> mark(step("crm", String.class, key -> counted(key, key))))
                .afterCrashAtEveryStep()
                .thenCreates($.Mark, mark -> mark.what().equals(KEYS.getFirst()))
                .transcript();

        assertThat(Set.copyOf(KEYS)).hasSize(1);
        assertThat(transcript.lines().getLast())
                .startsWith("note: the body of step 'crm' ran " + KEYS.size() + " times in ")
                .contains("in one of them 2 times with the same key");
    }

    // --- failures

    @ParameterizedTest
    @ValueSource(strings = {"checked", "unchecked", "error"})
    void anExceptionRetriesTheRunAndNoCatchSeesIt(String kind) {
        var thrown = Map.of("checked", new IOException(), "unchecked", new IllegalStateException())
                .get(kind);
        playing(() -> {
                    try {
                        step("crm", key -> {
                            if (counted(key, KEYS.size()) < 2) {
                                throw thrown == null ? new StackOverflowError() : thrown;
                            }
                        });
                        mark("posted");
                    } catch (Throwable e) {
                        mark("caught");
                    }
                })
                .then(world ->
                        assertThat(world.list($.Mark)).extracting(Mark::what).containsExactly("posted"));

        assertThat(KEYS).hasSize(3).containsOnly(KEYS.getFirst());
    }

    @Test
    void aBodyThatKeepsFailingUsesUpTheAttemptsOfItsRule() {
        assertThat(error(playing(() -> step("crm", StepRehearsalTest::fail))))
                .startsWith("KON-2512 step 'crm' failed: IOException: the CRM is down (StepRehearsalTest.java:");
        assertThat(KEYS).hasSize(3);
    }

    @Test
    void theErrorNamesTheCauseThatALibraryHasWrapped() {
        var wrapped = new IllegalStateException("posting failed", new RuntimeException(new IOException("no route")));

        assertThat(error(playing(() -> step("crm", key -> {
                    throw wrapped;
                }))))
                .contains("IllegalStateException: posting failed", ", caused by IOException: no route");
    }

    @Test
    void aRefusalEndsTheRunAtOnce() {
        var rehearsal = playing(() -> step("crm", key -> {
            throw refuse(counted(key, "no such customer"));
        }));

        assertThat(run(rehearsal).state()).isEqualTo(RunState.REFUSED);
        assertThat(error(rehearsal)).isEqualTo("KON-2500 no such customer");
        assertThat(KEYS).hasSize(1);
    }

    @Test
    void aCaughtRefusalIsTheSameAtEachRetry() {
        playing(() -> {
                    try {
                        step("crm", key -> {
                            throw refuse(counted(key, "no such customer"));
                        });
                    } catch (Refusal e) {
                        SEEN.add(e.toString());
                        throw new IllegalStateException("right after the refusal", e);
                    }
                })
                .thenFails("KON-5001");

        assertThat(KEYS).hasSize(1);
        assertThat(SEEN).hasSize(3).containsOnly("KON-2500 no such customer");
    }

    @Test
    void aStepWithItsOwnPolicyHasItsOwnAttemptsAndPausesAndThenThrows() {
        playing(() -> {
                    try {
                        step("crm", new Retry(5, hours(1), hours(1)), StepRehearsalTest::fail);
                    } catch (KontorException e) {
                        SEEN.add(e.toString());
                        sleep(hours(1));
                    }
                })
                .thenNothingFails()
                .then(world -> assertThat(world.runs("play").getFirst().endedAt())
                        .isAfterOrEqualTo(Rehearsal.START.plus(hours(5))));

        assertThat(KEYS).hasSize(5).containsOnly(KEYS.getFirst());
        assertThat(SEEN).hasSize(2).containsOnly(SEEN.getFirst());
        assertThat(SEEN.getFirst()).asString().startsWith("KON-2513 after 5 attempts, step 'crm' failed: IOException");
    }

    @Test
    void aStepThatGivesUpFailsItsRunWithoutTheRulesRetries() {
        playing(() -> step("crm", Retry.never(), StepRehearsalTest::fail)).thenFails("KON-2513 after its only attempt");

        assertThat(KEYS).hasSize(1);
    }

    @Test
    void aCrashUsesUpNoAttemptOfAStep() {
        playing(() -> mark(step("crm", String.class, Retry.never(), key -> "posted")))
                .afterCrashAtEveryStep()
                .thenNothingFails();
    }

    @Test
    void aTimeoutInterruptsTheBody() {
        var rehearsal = playing(() -> step("crm", Duration.ofMillis(20), key -> {
            KEYS.add(key);
            new CountDownLatch(1).await();
        }));

        assertThat(error(rehearsal))
                .isEqualTo(
                        "KON-5201 step 'crm' was at work for longer than its timeout of PT0.02S, and may have had its effect");
        assertThat(KEYS).hasSize(3);
    }

    @Test
    void aBodyThatIgnoresItsInterruptDoesNotTakeACarrierThreadFromLaterTests() {
        var carriers = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        int before = carriers.getParallelism();
        var hasEnded = new AtomicBoolean();
        try {
            playing(() -> step("crm", Duration.ofMillis(20), Retry.never(), key -> {
                        while (!hasEnded.get()) {
                            Thread.onSpinWait();
                        }
                    }))
                    .thenFails("KON-2513");
        } finally {
            hasEnded.set(true);
        }

        assertThat(carriers.getParallelism()).isGreaterThan(before);
    }

    @Test
    void theReplayThatCollectsCompensationsExecutesNoBodyButThoseOfTheCompensations() {
        playing(() -> {
                    step("book", key -> SEEN.add("book"));
                    undo(() -> step("unbook", key -> SEEN.add("unbook")));
                    step("crm", StepRehearsalTest::fail);
                })
                .thenFails("KON-2512");

        assertThat(SEEN).containsExactly("book", "unbook");
        assertThat(KEYS).hasSize(3);
    }

    // --- faulty code

    static Stream<Arguments> words() {
        return Stream.of(
                Arguments.of("db.create(...)", (Task) () -> db.create($.Mark, new Mark("m", "", ""))),
                Arguments.of("send(...)", (Task) () -> send($.Tally.echoed, new Tally.Hit("t", "", 0))),
                Arguments.of("now(...)", (Task) () -> now()),
                Arguments.of("sleep(...)", (Task) () -> sleep(days(1))),
                Arguments.of("api.fetch(...)", (Task) () -> api.fetch("https://example.com")),
                Arguments.of("step(...)", (Task) () -> step("inner", key -> {})),
                Arguments.of("newId(...)", (Task) () -> {
                    var task = new FutureTask<>(() -> newId());
                    Thread.ofPlatform().start(task);
                    task.get();
                }));
    }

    @ParameterizedTest
    @MethodSource("words")
    void aWordInsideABodyIsNamedAndNotRetried(String name, Task word) {
        assertThat(error(playing(() -> step("crm", key -> counted(key, word).run()))))
                .startsWith("KON-2511 " + name + " was used inside the body of step 'crm'");
        assertThat(KEYS).hasSize(1);
    }

    @Test
    void aWordOnAThreadOfASharedPoolIsNamedAndNotRetried() {
        var rehearsal = playing(() -> step(
                "crm",
                key -> counted(key, CompletableFuture.supplyAsync(() -> now())).join()));

        assertThat(error(rehearsal)).contains("now(...)", "step 'crm'");
        assertThat(KEYS).hasSize(1);
    }

    static Stream<Arguments> unusable() {
        var offer = new Offer("Acme", BigDecimal.ONE, List.of());
        return Stream.of(
                Arguments.of(Object.class, new Object(), "KON-2514 the result of step 'own' cannot be stored as JSON"),
                Arguments.of(Loose.class, new Loose(Optional.of(1)), "`java.util.Optional` not supported; return text"),
                Arguments.of(WithoutConstructor.class, new WithoutConstructor(1, 2), "cannot be read back as Without"),
                Arguments.of(Drifting.class, new Drifting(1), "read back as Drifting: it comes back with other values"),
                Arguments.of(Map.class, Map.of(4711, 12), "a key of the class Integer does not come back equal"),
                Arguments.of(Loose.class, new Loose(Map.of(RunState.FAILED, "")), "a key of the class RunState"),
                Arguments.of(
                        Ranked.class,
                        new Ranked(new TreeMap<>(String.CASE_INSENSITIVE_ORDER)),
                        "without its comparator"),
                Arguments.of(Date.class, Timestamp.valueOf("2026-01-01 10:00:00.123456"), "fraction of a millisecond"),
                Arguments.of(String.class, "a 😀".substring(0, 3), "half of a surrogate pair"),
                Arguments.of(String[].class, new String[] {"😀", "😀".substring(1)}, "half of a surrogate pair"),
                Arguments.of(List.class, List.of(5L), "a number of the class Long comes back as Integer"),
                Arguments.of(Set.class, Set.of(0.5), "a number of the class Double comes back as BigDecimal"),
                Arguments.of(List.class, List.of(offer), "read back as List: Offer comes back as LinkedHashMap"),
                Arguments.of(Loose.class, new Loose(offer), "read back as Loose: Offer comes back as LinkedHashMap"),
                Arguments.of(String.class, "x".repeat(Limits.VALUE), "KON-5105 the result of step 'own' has 1572866"));
    }

    @ParameterizedTest(name = "{2}")
    @MethodSource("unusable")
    void anUnusableResultFailsTheRunAtOnceAndOnce(Class<Object> type, Object result, String problem) {
        assertThat(error(playing(() -> SEEN.add(step("own", type, key -> counted(key, result))))))
                .contains(problem);
        assertThat(KEYS).hasSize(1);
        assertThat(SEEN).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "two\nlines", "half \ud83d"})
    void aBadNameIsRefusedBeforeTheBody(String name) {
        playing(() -> step(name, KEYS::add)).thenFails("KON-2510 a step is named");

        assertThat(KEYS).isEmpty();
    }

    @Test
    void aTimeoutMustBePositive() {
        playing(() -> step("crm", Duration.ZERO, KEYS::add)).thenFails("KON-2510 step 'crm' has the timeout PT0S");
    }

    // --- answers

    @Test
    void anAnswerTakesThePlaceOfTheBody() {
        playing(() -> {
                    step("crm", StepRehearsalTest::fail);
                    mark(step("ask", Offer.class, key -> counted(key, new Offer("body", BigDecimal.ONE, List.of())))
                            .insurer());
                })
                .answering("step", "crm", _ -> null)
                .answering("step", "ask", _ -> Map.of("insurer", "answer"))
                .thenCreates($.Mark, mark -> mark.what().equals("answer"));

        assertThat(KEYS).isEmpty();
    }

    @Test
    void anAnswerMayFailAndRefuseAsABodyDoes() {
        playing(() -> step("crm", KEYS::add))
                .answeringEach("step", "crm", (_, call) -> {
                    throw call == 1 ? new IOException() : refuse("at the second call");
                })
                .thenFails("KON-2500 at the second call");
    }
}
