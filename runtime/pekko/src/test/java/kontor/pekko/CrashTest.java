package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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

@Tag("slow")
class CrashTest {
    private static final int MESSAGES = 120;
    private static final List<String> CUPS = FaultyNode.cups(20);

    @TempDir
    Path folder;

    private static List<Message> messages(String verb, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> FaultyNode.message(
                        verb, verb + "-" + i, CUPS.get(i % CUPS.size()), CUPS.get((i + 7) % CUPS.size()), 50))
                .toList();
    }

    private static void everythingHappenedOnce(FaultyNode node) {
        node.awaitRunsEnded();
        FaultyNode.await("every echo", () -> node.sum(CUPS, Cup::echoes) >= MESSAGES);
        node.awaitRunsEnded();
        assertThat(node.sum(CUPS, Cup::fills)).isEqualTo(MESSAGES);
        assertThat(node.sum(CUPS, Cup::echoes)).isEqualTo(MESSAGES);
        assertThat(node.runs(RunState.FAILED)).isZero();
        assertThat(node.runs(RunState.COMPLETED)).isGreaterThanOrEqualTo(2 * MESSAGES);
    }

    @Test
    void aShardWhoseRecordIsRefusedRestartsAndEveryRunEndsOnce() {
        try (var node = FaultyNode.open(folder)) {
            node.store().delay(Duration.ofMillis(20), "write");
            var refusals = new AtomicInteger();
            var records = new AtomicInteger();
            node.store()
                    .refuse(write -> write instanceof ShardRecord
                            && records.incrementAndGet() % 5 == 0
                            && refusals.incrementAndGet() <= 40);
            node.submitUntilAccepted(messages("filled", MESSAGES));
            node.submitUntilAccepted(messages("wondered", 40));
            FaultyNode.await("every run ended", () -> node.openRuns() == 0);
            assertThat(refusals).hasValueGreaterThanOrEqualTo(10);
            node.store().heal();
            FaultyNode.await("every answer", () -> node.sum(CUPS, Cup::asked) >= 40);
            everythingHappenedOnce(node);
            assertThat(node.sum(CUPS, Cup::asked)).isEqualTo(40);
            assertThat(node.sum(CUPS, Cup::answers)).isEqualTo(40);
        }
    }

    @Test
    void aRefusedWriteOfAnEntityRestartsItsShardAndEveryChangeIsMadeOnce() {
        try (var node = FaultyNode.open(folder, Duration.ofHours(1), Duration.ofMinutes(2), Duration.ofMillis(500))) {
            var writes = new AtomicInteger();
            node.store()
                    .refuse(write -> !Write.entitiesOf(write).isEmpty()
                            && writes.incrementAndGet() % 3 == 0
                            && writes.get() < 30);
            node.submitUntilAccepted(messages("filled", MESSAGES));
            everythingHappenedOnce(node);
            assertThat(writes).hasValueGreaterThan(8);
            assertThat(node.mostAttempts()).isEqualTo(1);
        }
    }

    @Test
    void anEntityThatAnswersTooLateHasChangedOnce() {
        try (var node = FaultyNode.open(folder, Duration.ofHours(1), Duration.ofMinutes(2), Duration.ofMillis(200))) {
            node.store().delay(Duration.ofMillis(500), "write");
            node.submitUntilAccepted(messages("filled", MESSAGES));
            FaultyNode.pass(Duration.ofSeconds(2));
            node.store().heal();
            everythingHappenedOnce(node);
            assertThat(node.mostAttempts()).isEqualTo(1);
        }
    }

    @Test
    void aStoreThatCannotBeReadForAWhileDelaysEverythingAndLosesNothing() {
        try (var node = FaultyNode.open(folder)) {
            node.submitUntilAccepted(messages("napped", 40));
            node.submitUntilAccepted(messages("listened", 20));
            FaultyNode.await("every wait", () -> node.runs(RunState.WAITING) == 20);
            node.store()
                    .fail(
                            "entity",
                            "applied",
                            "parked",
                            "waiting",
                            "waitingAt",
                            "arrived",
                            "arrivedSince",
                            "ids",
                            "due");
            node.submit(messages("filled", MESSAGES));
            node.submit(IntStream.range(0, 20)
                    .mapToObj(i -> FaultyNode.message("rung", "rung-" + i, CUPS.get(i), CUPS.get(i), 0))
                    .toList());
            FaultyNode.pass(Duration.ofSeconds(2));
            node.store().heal();
            everythingHappenedOnce(node);
            assertThat(node.sum(CUPS, Cup::naps)).isEqualTo(40);
            assertThat(node.sum(CUPS, Cup::bells)).isEqualTo(20);
        }
    }
}
