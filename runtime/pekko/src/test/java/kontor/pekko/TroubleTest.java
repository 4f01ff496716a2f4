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
import kontor.kernel.port.Futures;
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
        try (var node = FaultyNode.open(folder)) {
            var held = new AtomicInteger();
            node.store()
                    .hold(write -> write instanceof ShardRecord record
                            && record.shard() == node.shard("cup-1")
                            && held.incrementAndGet() > 0);
            var slow = node.answer(Pantry.message("counted", "cup-1", 1), HOUR);
            FaultyNode.await("the write", () -> held.get() > 0);
            var other = FaultyNode.cups(20).stream()
                    .filter(cup -> node.shard(cup) != node.shard("cup-1"))
                    .findFirst()
                    .orElseThrow();
            assertThat(node.ran(Pantry.message("counted", other, 1)).state()).isEqualTo(RunState.COMPLETED);
            assertThat(slow).isNotDone();
            node.store().heal();
            assertThat(slow.join().done()).isTrue();
        }
    }

    @Test
    void anEntityWhoseLookUpFailsSaysSoAtOnce() {
        try (var node = FaultyNode.open(folder, HOUR, HOUR, HOUR)) {
            // The entity's write becomes durable, and the step's record does not: the next attempt must look it up.
            var asked = new AtomicInteger();
            node.store()
                    .refuse(write -> write instanceof ShardRecord record
                            && record.events().stream().anyMatch(ShardEvent.Stepped.class::isInstance)
                            && asked.incrementAndGet() == 1);
            node.store().fail("applied");
            node.submit(List.of(Pantry.message("inspected", "jar", 1)));
            FaultyNode.await("a second look-up", () -> node.store().calls("applied") > 1);
            node.store().heal();

            node.awaitRunsEnded();
            assertThat(node.jar("jar").version()).isEqualTo(1);
        }
    }

    @Test
    void theQueuedWritesOfARunThatHasGivenUpAndWasCancelledNeverHappen() {
        try (var node = FaultyNode.open(folder, HOUR, HOUR, Duration.ofMillis(300))) {
            // As above, the next attempt needs a look-up, which here keeps the entity busy.
            var asked = new AtomicInteger();
            node.store()
                    .refuse(write -> write instanceof ShardRecord record
                            && record.events().stream().anyMatch(ShardEvent.Stepped.class::isInstance)
                            && asked.incrementAndGet() == 1);
            node.store().stall("applied");
            node.submitUntilAccepted(List.of(Pantry.message("inspected", "jar", 1)));
            FaultyNode.await("the look-up", () -> node.store().calls("applied") > 0);
            node.submitUntilAccepted(List.of(Pantry.message("counted", "jar", 100)));
            FaultyNode.await("the cancellation", () -> {
                var retrying = Futures.await(node.store().port().runs(RunState.RETRYING, "Pantry.counted", 1, null));
                retrying.items().forEach(run -> Futures.await(node.gateway().operate(run.id(), Operation.CANCEL)));
                return node.runs(RunState.CANCELLED) == 1;
            });
            node.store().heal();

            node.submit(List.of(Pantry.message("counted", "jar", 10)));
            node.awaitRunsEnded();
            assertThat(node.jar("jar").state().path("count").asLong()).isEqualTo(11);
        }
    }

    @Test
    void runsGoOnAheadOfTheStoreAndNothingLeavesTheirShard() {
        try (var node = FaultyNode.open(folder)) {
            node.store().hold(_ -> true);
            double before = node.figure("run_starts_total");
            var answers = IntStream.range(0, 20)
                    .mapToObj(_ -> node.answer(Pantry.message("counted", "jar", 1), HOUR))
                    .toList();
            node.submit(List.of(Pantry.message("hurried", "jar", 0)));
            FaultyNode.await(
                    "all runs",
                    () -> node.figure("run_starts_total") >= before + 21 && node.figure("runs_at_work") == 0);

            assertThat(answers).noneMatch(CompletableFuture::isDone);
            assertThat(node.slow.together).as("calls of a connector").isEmpty();
            node.store().heal();
            assertThat(answers).allMatch(answer -> answer.join().done());
            assertThat(node.jar("jar").version()).isEqualTo(20);
        }
    }

    @Test
    void aMessageThatIsSentAgainWaitsWithoutReadingTheStore() {
        try (var node = FaultyNode.open(folder)) {
            var message = FaultyNode.message("napped", "nap", "cup-1", "cup-2", 1_000);
            long began = System.nanoTime();
            node.answer(message, Duration.ZERO).join();
            assertThat(node.ran(message).state()).isEqualTo(RunState.COMPLETED);
            // The node checks on a caller that waits now and then, so a slow machine reads more often.
            long seconds =
                    Math.max(1, Duration.ofNanos(System.nanoTime() - began).toSeconds());
            assertThat((long) node.store().calls("message")).isLessThan(7 * seconds);
        }
    }

    @Test
    void theCallOfAnAttemptThatTimedOutEndsBeforeTheNextBegins() {
        try (var node = FaultyNode.open(folder)) {
            // On a slow machine an attempt may time out before its call, or after it. Then the run says nothing, and
            // another one follows.
            FaultyNode.await("a run whose attempts timed out during their calls", () -> {
                int calls = node.slow.together.size();
                var error = node.ran(Pantry.message("hurried", "jar", 1_000)).error();
                FaultyNode.await("the end of its last call", node.slow::isIdle);
                return String.valueOf(error).contains("KON-5201") && node.slow.together.size() >= calls + 2;
            });
            assertThat(node.slow.together).containsOnly(1);
        }
    }

    @Test
    void aRunGivesUpItsThreadWhileACommandTakesLong() {
        try (var node = FaultyNode.open(folder, HOUR, HOUR, Duration.ofMillis(200))) {
            var asking = node.answer(Pantry.message("awaited", "jar", 3_600_000), HOUR);
            FaultyNode.await(
                    "both runs out of memory",
                    () -> node.runs(RunState.WAITING) == 1 && node.runs(RunState.SLEEPING) == 1);
            var asked = node.store()
                    .port()
                    .runs(RunState.SLEEPING, null, 1, null)
                    .toCompletableFuture()
                    .join()
                    .items()
                    .getFirst();
            node.gateway().operate(asked.id(), Operation.WAKE);
            FaultyNode.await("the answer", asking::isDone);
            assertThat(asking.join().runs().getFirst().state()).isEqualTo(RunState.COMPLETED);
        }
    }

    @Test
    void aRunHearsAMessageOfItsBatchThatAnotherShardTookSooner() {
        try (var node = FaultyNode.open(folder)) {
            var cup = FaultyNode.cups(20).stream()
                    .filter(one -> node.shard(one) != node.shard("elsewhere"))
                    .findFirst()
                    .orElseThrow();
            var bell = FaultyNode.message("rung", "bell", cup, "hall", 0);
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
            int recoveries = node.store().calls("shard");
            node.store().delay(Duration.ofMillis(500), "shard");
            node.store().refuse(_ -> true);
            node.submit(List.of(Pantry.message("counted", cup, 1)));
            FaultyNode.await("the restart", () -> node.store().calls("shard") > recoveries);
            node.store().refuse(_ -> false);
            node.submit(List.of(FaultyNode.message("listened", "listener", cup, cup, 0), elsewhere));
            FaultyNode.await("the bell", () -> node.sum(List.of("hall"), Cup::bells) == 1);
        }
    }

    @Test
    void theTimeoutOfARunThatHasEndedKeepsNothingInMemory() {
        try (var node = FaultyNode.open(folder)) {
            var payloads = new ArrayList<WeakReference<Object>>();
            for (int i = 0; i < 50; i++) {
                var message = Pantry.message("counted", "jar", 1);
                payloads.add(new WeakReference<>(message.data()));
                node.ran(message);
            }
            FaultyNode.await("payloads to be collected", () -> {
                System.gc();
                return payloads.stream()
                                .filter(payload -> payload.get() != null)
                                .count()
                        < 25;
            });
        }
    }
}
