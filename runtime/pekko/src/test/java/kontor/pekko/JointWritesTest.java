package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kontor.kernel.message.Message;
import kontor.kernel.shard.log.JointWrite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transfers into one jar, on real actors whose joint writes are slow, refused or without room. */
@Tag("slow")
class JointWritesTest {
    private static final int TRANSFERS = 40;

    @TempDir
    Path folder;

    private final List<Message> transfers = IntStream.range(0, TRANSFERS)
            .mapToObj(i -> Pantry.message("poured", "jar-" + i, 1))
            .toList();

    private static void assertEachHappenedOnce(FaultyNode node) {
        node.awaitRunsEnded();
        assertThat(node.jar("jug").state().path("count").asInt()).isEqualTo(TRANSFERS);
        assertThat(IntStream.range(0, TRANSFERS))
                .allMatch(i -> node.jar("jar-" + i).state().path("count").asInt() == -1);
        assertThat(node.verify()).isEmpty();
    }

    @Test
    void transfersPassABusyEntityWithoutTheDiskButNoneIsAnsweredBeforeIt() {
        try (var node = FaultyNode.open(folder)) {
            node.store().hold(_ -> true);
            var answers = transfers.stream()
                    .map(transfer -> node.answer(transfer, FaultyNode.TIMEOUT))
                    .toList();
            FaultyNode.await("all decisions", () -> node.told("transacted") == TRANSFERS);
            assertThat(answers).noneMatch(CompletableFuture::isDone);

            node.store().heal();
            assertThat(answers).allMatch(answer -> answer.join().done());
            assertEachHappenedOnce(node);
        }
    }

    @Test
    void transfersHappenOnceAlthoughTheStoreRefusesEachJointWriteOfEntities() {
        try (var node = FaultyNode.open(folder)) {
            var refused = new AtomicInteger();
            node.store()
                    .refuse(write -> write instanceof JointWrite
                            && !write.entities().isEmpty()
                            && refused.incrementAndGet() > 0);
            node.submitUntilAccepted(transfers);

            assertEachHappenedOnce(node);
            assertThat(refused).hasPositiveValue();
        }
    }

    @Test
    void aStoreWithoutRoomRestartsNoShard() {
        try (var node = FaultyNode.open(folder)) {
            int starts = node.store().calls("shard");
            var writes = new AtomicInteger();
            node.store().fill(write -> write instanceof JointWrite && writes.incrementAndGet() < 4);
            node.submitUntilAccepted(transfers);

            assertEachHappenedOnce(node);
            assertThat(writes).hasValueGreaterThan(3);
            assertThat(node.store().calls("shard")).isEqualTo(starts);
        }
    }
}
