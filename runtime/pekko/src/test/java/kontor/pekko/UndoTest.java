package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import kontor.kernel.run.RunState;
import kontor.pekko.words.Cup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class UndoTest {
    private static final int RUNS = 200;

    @TempDir
    Path folder;

    @Test
    void failedRunsAreCompensatedOnceAlthoughTheNodeStopsInTheMiddle() {
        var cups = FaultyNode.cups(20);
        var spilled = IntStream.range(0, RUNS)
                .mapToObj(i ->
                        FaultyNode.message("spilled", "spilled-" + i, cups.get(i % 20), cups.get(i * 7 % 20), i % 300))
                .toList();
        try (var node = FaultyNode.open(folder, Duration.ofSeconds(1), Duration.ofMinutes(2), Duration.ofSeconds(30))) {
            node.submitUntilAccepted(spilled);
            FaultyNode.await("some undoing", () -> node.sum(cups, Cup::echoes) > RUNS / 4);
            node.restart();
            node.awaitRunsEnded();

            assertThat(node.runs(RunState.REFUSED)).isEqualTo(RUNS);
            assertThat(node.sum(cups, Cup::fills)).isZero();
            assertThat(node.sum(cups, Cup::echoes)).isEqualTo(2 * RUNS);
        }
    }
}
