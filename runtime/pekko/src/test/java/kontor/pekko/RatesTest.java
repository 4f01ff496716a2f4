package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import kontor.kernel.message.Message;
import kontor.pekko.words.Cup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("when-pekko-changes")
class RatesTest {
    @TempDir
    Path folder;

    private static List<Message> uses(String key, int perHour, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> FaultyNode.message("metered", key + perHour + "-" + i, "from " + i, key, perHour))
                .toList();
    }

    @Test
    void runsOnManyShardsShareTheUsesOfAKey() {
        try (var node = FaultyNode.open(folder)) {
            node.submitUntilAccepted(uses("a", 7, 60));
            node.submitUntilAccepted(uses("b", 7, 5));
            node.awaitRunsEnded();
            assertThat(node.sum(List.of("a"), Cup::asked)).isEqualTo(7);
            assertThat(node.sum(List.of("b"), Cup::asked)).isEqualTo(5);
            node.submitUntilAccepted(uses("a", 9, 20));
            node.awaitRunsEnded();
            assertThat(node.sum(List.of("a"), Cup::asked)).isEqualTo(7 + 9);
        }
    }

    @Test
    void aRestartResetsTheCounts() {
        try (var node = FaultyNode.open(folder)) {
            node.submitUntilAccepted(uses("a", 3, 10));
            node.awaitRunsEnded();
            assertThat(node.sum(List.of("a"), Cup::asked)).isEqualTo(3);
        }
        try (var node = FaultyNode.open(folder)) {
            node.submitUntilAccepted(IntStream.range(0, 10)
                    .mapToObj(i -> FaultyNode.message("metered", "again-" + i, "from " + i, "a", 3))
                    .toList());
            node.awaitRunsEnded();
            assertThat(node.sum(List.of("a"), Cup::asked)).isEqualTo(6);
        }
    }
}
