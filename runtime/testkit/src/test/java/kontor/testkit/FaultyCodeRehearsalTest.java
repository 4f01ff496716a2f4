package kontor.testkit;

import static kontor.sdk.Do.*;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.Semaphore;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.sdk.Business;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import kontor.testkit.words.$;
import kontor.testkit.words.Slot;
import kontor.testkit.words.Tally.Hit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Code that throws anything, or never returns, fails its own run. The second word of a message says what it does. */
@Tag("when-testkit-changes")
class FaultyCodeRehearsalTest {
    private static volatile boolean looping;

    @BeforeEach
    void letLoopsTurn() {
        looping = true;
    }

    @AfterEach
    void endLoops() {
        looping = false;
    }

    static final class Unset {
        static final int LIMIT = Integer.parseInt("unset");
    }

    static final class Speechless extends Error {
        private static final long serialVersionUID = 1L;

        @Override
        public String getMessage() {
            throw new AssertionError("no message");
        }
    }

    static int act(Hit hit) {
        return switch (hit.other()) {
            case "recurse" -> act(hit) + 1;
            case "allocate" -> new long[Integer.MAX_VALUE].length;
            case "initialise" -> Unset.LIMIT;
            case "assert" -> throw new AssertionError("never");
            case "interrupt" -> FaultyCodeRehearsalTest.<RuntimeException>sneak(new InterruptedException("woken"));
            case "speechless" -> throw new Speechless();
            case "parse" -> Integer.parseInt("many");
            case "loop" -> loop();
            case "block" -> block();
            default -> 1;
        };
    }

    @SuppressWarnings("unchecked")
    private static <T extends Throwable> int sneak(Throwable thrown) throws T {
        throw (T) thrown;
    }

    private static int loop() {
        int turns = 0;
        while (looping) {
            turns++;
        }
        return turns;
    }

    private static int block() {
        new Semaphore(0).acquireUninterruptibly();
        return 0;
    }

    static void note(Hit hit) {
        db.create($.Slot, new Slot("n" + hit.number(), hit.number()));
    }

    static final class Keyed implements Business {
        final Rule hit = on($.Tally.hit, hit -> note(hit)).concurrency(1, hit -> act(hit));
    }

    static final class Ranked implements Business {
        final Rule hit = on($.Tally.hit, hit -> note(hit)).concurrency(1).priority(hit -> act(hit));
    }

    static final class Filtered implements Business {
        final Rule hit = on($.Tally.hit, hit -> note(hit)).when(hit -> act(hit) > 0);
    }

    static final class Batched implements Business {
        final Rule hit = onBatch($.Tally.hit, hits -> hits.forEach(hit -> note(hit)))
                .when(hit -> act(hit) > 0)
                .batch(10, seconds(1));
    }

    static final class Acting implements Business {
        final Rule hit = on($.Tally.hit, hit -> {
                    act(hit);
                    note(hit);
                })
                .retry(Retry.never());
    }

    /** The faulty message stands between two sound ones of the same subject. */
    private static void failsAlone(Class<? extends Business> business, String fault, String code, String reason) {
        rehearse(business)
                .whenAll($.Tally.hit, List.of(new Hit("a", "-", 0), new Hit("a", fault, 1), new Hit("a", "-", 2)))
                .after(minutes(1))
                .thenFails(code)
                .then(world -> {
                    assertThat(world.list($.Slot)).extracting(Slot::id).containsExactly("n0", "n2");
                    assertThat(world.runs())
                            .filteredOn(run -> run.state() != RunState.COMPLETED)
                            .singleElement()
                            .extracting(RunRecord::error)
                            .asString()
                            .containsPattern(reason);
                });
    }

    @ParameterizedTest
    @CsvSource({
        "recurse, StackOverflowError \\(FaultyCodeRehearsalTest.java",
        "allocate, OutOfMemoryError",
        "initialise, caused by .*NumberFormatException",
        "assert, AssertionError: never",
        "interrupt, InterruptedException: woken",
        "speechless, Speechless"
    })
    void whateverIsThrownFailsOneRunWithItsReason(String fault, String reason) {
        for (var business : List.of(Keyed.class, Ranked.class, Filtered.class, Batched.class)) {
            failsAlone(business, fault, "KON-5300", reason);
        }
        failsAlone(Acting.class, fault, "KON-5001", reason);
    }

    @Test
    void aMessageWhoseTestThrowsStaysOutOfTheBatch() {
        failsAlone(Batched.class, "parse", "KON-5300", "when.* threw NumberFormatException");
    }

    @Test
    void aKeyThatLoopsIsGivenUp() {
        failsAlone(Keyed.class, "loop", "KON-5300", "key or priority .* for more than 3 s \\(FaultyCode");
    }

    static final class Hurried implements Business {
        final Rule hit = on($.Tally.hit, hit -> {
                    act(hit);
                    note(hit);
                })
                .timeout(seconds(1));
    }

    @Test
    @Tag("slow")
    void aBodyThatBlocksIsGivenUp() {
        failsAlone(Hurried.class, "block", "KON-5202", "was blocked .* without a step \\(FaultyCode");
    }

    @Test
    void aTestThatBlocksIsGivenUp() {
        failsAlone(Filtered.class, "block", "KON-5300", "when.* was blocked for more than 3 s \\(FaultyCode");
    }
}
