package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kontor.kernel.message.Message;
import kontor.kernel.port.Write;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardRecord;
import kontor.pekko.words.Cup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An overloaded store slows a node down, and a shard that dies leaves no caller waiting. */
@Tag("slow")
class FullStoreTest {
    private static final List<String> CUPS = FaultyNode.cups(8);

    @TempDir
    Path folder;

    private static Message touch(String verb, String id, String cup) {
        return FaultyNode.message(verb, id, cup, CUPS.getFirst(), 50);
    }

    @Test
    void aFullStoreRefusesMessagesAndThenEverythingResumes() {
        try (var node = FaultyNode.open(folder)) {
            node.submitUntilAccepted(IntStream.range(0, 40)
                    .mapToObj(i -> touch("filled", "before-" + i, CUPS.get(i % CUPS.size())))
                    .toList());
            node.awaitRunsEnded();
            var recovered = node.store().calls("shard");
            node.store().fill(_ -> true);
            var first = node.answer(touch("filled", "first", "cup-1"), Duration.ZERO);
            var codes = new ArrayList<CompletableFuture<String>>();
            // The shard learns of it with its first write; from then on it says so at once.
            FaultyNode.await("a refusal", () -> {
                codes.add(node.answer(touch("filled", "more-" + codes.size(), "cup-1"), Duration.ZERO)
                        .handle((_, failure) -> String.valueOf(FaultyNode.code(failure))));
                return codes.stream().anyMatch(code -> code.getNow("").equals("KON-1503"));
            });
            node.store().heal();
            assertThat(first.join().duplicate()).isFalse();
            node.awaitRunsEnded();
            assertThat(node.store().calls("shard")).isEqualTo(recovered);
            assertThat(node.runs(RunState.FAILED)).isZero();
            assertThat(node.sum(CUPS, Cup::fills)).isGreaterThanOrEqualTo(41);
            FaultyNode.await("every echo", () -> node.sum(CUPS, Cup::echoes) == node.sum(CUPS, Cup::fills));
        }
    }

    @Test
    void anEntityWhoseStoreIsFullForAWhileIsWritten() {
        try (var node = FaultyNode.open(folder)) {
            var refused = new AtomicInteger();
            node.store().fill(write -> !Write.entitiesOf(write).isEmpty() && refused.incrementAndGet() % 3 == 0);
            node.submitUntilAccepted(IntStream.range(0, 30)
                    .mapToObj(i -> touch("filled", "f-" + i, CUPS.get(i % CUPS.size())))
                    .toList());
            node.awaitRunsEnded();
            FaultyNode.await("every echo", () -> node.sum(CUPS, Cup::echoes) == 30);
            assertThat(node.sum(CUPS, Cup::fills)).isEqualTo(30);
            assertThat(node.mostAttempts()).isEqualTo(1);
        }
    }

    @Test
    void aCallerWhoseShardDiesIsToldAtOnce() {
        try (var node = FaultyNode.open(folder)) {
            node.store().refuse(write -> write instanceof ShardRecord);
            var lost = node.answer(touch("filled", "lost", "cup-1"), Duration.ZERO);
            assertThat(lost.handle((_, failure) -> FaultyNode.code(failure)).join())
                    .isEqualTo("KON-1507");
            node.store().heal();
            node.submitUntilAccepted(List.of(touch("filled", "lost", "cup-1")));
            node.awaitRunsEnded();
            assertThat(node.sum(List.of("cup-1"), Cup::fills)).isEqualTo(1);
        }
    }

    @Test
    void aLostMessageIsNotConfirmedByAnotherOneWithItsId() {
        try (var node = FaultyNode.open(folder)) {
            node.ran(touch("filled", "twice", "cup-1"));
            node.awaitRunsEnded();
            var elsewhere = CUPS.stream()
                    .filter(cup -> node.shard(cup) != node.shard("cup-1"))
                    .findFirst()
                    .orElseThrow();
            node.store().refuse(write -> write instanceof ShardRecord);

            // As a fresh one it skips the look-up, like a message that has raced the first through another node.
            var lost = node.gateway().submit(List.of(touch("filled", "twice", elsewhere)), Duration.ZERO, true);

            assertThat(lost.handle((_, failure) -> FaultyNode.code(failure))
                            .toCompletableFuture()
                            .join())
                    .isEqualTo("KON-1409");
        }
    }

    @Test
    void aMessageAcceptedBeforeItsShardDiedIsConfirmedToItsCaller() {
        try (var node = FaultyNode.open(folder)) {
            var records = new AtomicInteger();
            var message = FaultyNode.message("napped", "nap", "cup-1", "cup-2", 200);
            // Its first record accepts it; one of the next is refused, and stops the shard.
            node.store()
                    .refuse(write -> write instanceof ShardRecord record
                            && record.shard() == node.shard("cup-1")
                            && records.incrementAndGet() == 2);
            var admitted = node.answer(message, FaultyNode.TIMEOUT).join();
            assertThat(admitted.duplicate()).isFalse();
            assertThat(admitted.runs()).hasSize(1);
            FaultyNode.await("the nap", () -> node.sum(List.of("cup-1"), Cup::naps) == 1);
        }
    }
}
