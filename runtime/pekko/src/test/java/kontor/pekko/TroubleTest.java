package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kontor.kernel.message.Message;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.pekko.words.Cup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A slow or failing part holds up nothing else, and leaves no caller waiting. */
@Tag("slow")
class TroubleTest {
    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    Path folder;

    @Test
    void aShardWhoseWriteHangsHoldsUpNoOther() {
        try (var range = Range.open(folder)) {
            var held = new AtomicInteger();
            range.store()
                    .hold(write -> write instanceof ShardRecord record
                            && record.shard() == range.shard("cup-1")
                            && held.incrementAndGet() > 0);
            var slow = range.answer(Pantry.message("counted", "cup-1", 1), HOUR);
            Range.await("the write", () -> held.get() > 0);
            var other = Range.cups(20).stream()
                    .filter(cup -> range.shard(cup) != range.shard("cup-1"))
                    .findFirst()
                    .orElseThrow();
            assertThat(range.ran(Pantry.message("counted", other, 1)).state()).isEqualTo(RunState.COMPLETED);
            assertThat(slow).isNotDone();
            range.store().heal();
            assertThat(slow.join().done()).isTrue();
        }
    }

    @Test
    void anEntityWhoseLookUpFailsSaysSoAtOnce() {
        try (var range = Range.open(folder, HOUR, HOUR, HOUR)) {
            // The entity's write becomes durable, and the step's record does not: the next attempt must look it up.
            var asked = new AtomicInteger();
            range.store()
                    .refuse(write -> write instanceof ShardRecord record
                            && record.events().stream().anyMatch(ShardEvent.Stepped.class::isInstance)
                            && asked.incrementAndGet() == 1);
            range.store().fail("applied");
            range.submit(List.of(Pantry.message("inspected", "jar", 1)));
            Range.await("a second look-up", () -> range.store().calls("applied") > 1);
            range.store().heal();

            range.awaitRunsEnded();
            assertThat(range.jar("jar").version()).isEqualTo(1);
        }
    }

    @Test
    void runsGoOnAheadOfTheStoreAndNothingLeavesTheirShard() {
        try (var range = Range.open(folder)) {
            range.store().hold(_ -> true);
            double before = range.figure("run_starts_total");
            var answers = IntStream.range(0, 20)
                    .mapToObj(_ -> range.answer(Pantry.message("counted", "jar", 1), HOUR))
                    .toList();
            range.submit(List.of(Pantry.message("hurried", "jar", 0)));
            Range.await(
                    "all runs",
                    () -> range.figure("run_starts_total") >= before + 21 && range.figure("runs_at_work") == 0);

            assertThat(answers).noneMatch(CompletableFuture::isDone);
            assertThat(range.slow.together).as("calls of a connector").isEmpty();
            range.store().heal();
            assertThat(answers).allMatch(answer -> answer.join().done());
            assertThat(range.jar("jar").version()).isEqualTo(20);
        }
    }

    @Test
    void aMessageThatIsSentAgainWaitsWithoutReadingTheStore() {
        try (var range = Range.open(folder)) {
            var message = Range.message("napped", "nap", "cup-1", "cup-2", 1_000);
            range.answer(message, Duration.ZERO).join();
            assertThat(range.ran(message).state()).isEqualTo(RunState.COMPLETED);
            assertThat(range.store().calls("message")).isLessThan(7);
        }
    }

    @Test
    void theCallOfAnAttemptThatTimedOutEndsBeforeTheNextBegins() {
        try (var range = Range.open(folder)) {
            assertThat(range.ran(Pantry.message("hurried", "jar", 1_000)).error())
                    .asString()
                    .contains("KON-5201");
            assertThat(range.slow.together).containsOnly(1);
        }
    }

    @Test
    void aRunGivesUpItsThreadWhileACommandTakesLong() {
        try (var range = Range.open(folder, HOUR, HOUR, Duration.ofMillis(200))) {
            var asking = range.answer(Pantry.message("awaited", "jar", 3_600_000), HOUR);
            Range.await(
                    "both runs out of memory",
                    () -> range.runs(RunState.WAITING) == 1 && range.runs(RunState.SLEEPING) == 1);
            var asked = range.store()
                    .port()
                    .runs(RunState.SLEEPING, null, 1, null)
                    .toCompletableFuture()
                    .join()
                    .items()
                    .getFirst();
            range.gateway().operate(asked.id(), Operation.WAKE);
            Range.await("the answer", asking::isDone);
            assertThat(asking.join().runs().getFirst().state()).isEqualTo(RunState.COMPLETED);
        }
    }

    @Test
    void aRunHearsAMessageOfItsBatchThatAnotherShardTookSooner() {
        try (var range = Range.open(folder)) {
            var cup = Range.cups(20).stream()
                    .filter(one -> range.shard(one) != range.shard("elsewhere"))
                    .findFirst()
                    .orElseThrow();
            var bell = Range.message("rung", "bell", cup, "hall", 0);
            var elsewhere = new Message(
                    bell.id(),
                    bell.source(),
                    bell.type(),
                    "elsewhere",
                    bell.time(),
                    bell.accepted(),
                    bell.data(),
                    bell.hash(),
                    null,
                    0,
                    null);
            // The listener's shard restarts, and takes its time.
            int recoveries = range.store().calls("shard");
            range.store().dawdle(Duration.ofMillis(500), "shard");
            range.store().refuse(_ -> true);
            range.submit(List.of(Pantry.message("counted", cup, 1)));
            Range.await("the restart", () -> range.store().calls("shard") > recoveries);
            range.store().refuse(_ -> false);
            range.submit(List.of(Range.message("listened", "listener", cup, cup, 0), elsewhere));
            Range.await("the bell", () -> range.sum(List.of("hall"), Cup::bells) == 1);
        }
    }

    @Test
    void theTimeoutOfARunThatHasEndedKeepsNothingInMemory() {
        try (var range = Range.open(folder)) {
            var payloads = new ArrayList<WeakReference<Object>>();
            for (int i = 0; i < 50; i++) {
                var message = Pantry.message("counted", "jar", 1);
                payloads.add(new WeakReference<>(message.data()));
                range.ran(message);
            }
            Range.await("payloads to be collected", () -> {
                System.gc();
                return payloads.stream()
                                .filter(payload -> payload.get() != null)
                                .count()
                        < 25;
            });
        }
    }
}
