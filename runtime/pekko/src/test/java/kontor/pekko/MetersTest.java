package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import kontor.kernel.run.RunState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("when-pekko-changes")
class MetersTest {
    private static final int MESSAGES = 12;

    @TempDir
    Path folder;

    private static void posted(FaultyNode node, String verb, long millis) {
        node.submitUntilAccepted(IntStream.range(0, MESSAGES)
                .mapToObj(i -> FaultyNode.message(verb, verb + millis + "-" + i, "cup " + i, "a", millis))
                .toList());
    }

    private void told(FaultyNode node, String sentence, long times) {
        FaultyNode.await(sentence + " " + times + " times", () -> node.told(sentence) >= times);
        assertThat(node.told(sentence)).as(sentence).isEqualTo(times);
    }

    @Test
    void eachEffectOfAMessageIsCountedOnce() {
        try (var node = FaultyNode.open(folder)) {
            posted(node, "filled", 0);
            node.awaitRunsEnded();
            told(node, "accepted Cup.filled", MESSAGES);
            told(node, "accepted Cup.echoed", MESSAGES);
            told(node, "ended Kitchen.filled completed", MESSAGES);
            told(node, "ended Kitchen.echoed completed", MESSAGES);
            told(node, "began find", MESSAGES);
            told(node, "began upsert", 2 * MESSAGES);
            told(node, "written Cup", 2 * MESSAGES);
            assertThat(node.told("recorded events")).isGreaterThan(node.told("recorded"));
            assertThat(node.told("recorded")).isPositive();
            assertThat(node.told("ended before it began")).isZero();
        }
    }

    @Test
    void connectorCallsAreCountedWithTheirOutcome() {
        try (var node = FaultyNode.open(folder)) {
            posted(node, "metered", 5);
            node.awaitRunsEnded();
            told(node, "called rates.take done", MESSAGES);
            told(node, "began call", MESSAGES);
        }
    }

    @Test
    void aRetryIsCounted() {
        try (var node = FaultyNode.open(folder)) {
            node.submitUntilAccepted(List.of(FaultyNode.message("metered", "no rate", "cup", "a", 0)));
            FaultyNode.await("a retry", () -> node.runs(RunState.RETRYING) == 1);
            told(node, "retried Kitchen.metered", 1);
            assertThat(node.told("ended Kitchen.metered failed")).isZero();
        }
    }

    @Test
    void theRunsInMemoryAreAMetric() {
        try (var node = FaultyNode.open(folder)) {
            posted(node, "napped", 3_600_000);
            FaultyNode.await("runs asleep", () -> node.runs(RunState.SLEEPING) == MESSAGES);
            FaultyNode.await("no run in memory", () -> node.figure("runs_in_memory") == 0);
            assertThat(node.figure("outbox_envelopes")).isZero();
            assertThat(node.figure("shards_up")).isEqualTo(8);
        }
    }
}
