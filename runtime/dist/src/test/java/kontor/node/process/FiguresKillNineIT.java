package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import kontor.kernel.model.Json;
import kontor.node.Patience;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metrics of the last hour survive a kill. */
class FiguresKillNineIT {
    private static final Duration PATIENCE = Patience.USUAL;

    @TempDir
    Path folder;

    private static List<Long> times(NodeProcess node, long after) throws IOException {
        return Json.parse(node.get("/figures?after=" + after).body())
                .path("times")
                .valueStream()
                .map(JsonNode::asLong)
                .toList();
    }

    private static List<Long> await(NodeProcess node, long after, int count) throws IOException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        var times = times(node, after);
        while (times.size() < count) {
            assertThat(System.nanoTime()).as("only %s", times).isLessThan(end);
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            times = times(node, after);
        }
        return times;
    }

    @Test
    void atMostTheNewestSampleIsLost() throws Exception {
        try (var node = NodeProcess.start(folder, NodeProcess.saas(), Map.of())) {
            var seen = await(node, 0, 3);
            node.kill();
            node.restart();
            assertThat(times(node, 0)).containsAll(seen.subList(0, 2));
            var last = seen.getLast();
            assertThat(await(node, last, 1)).isSorted().allMatch(time -> time > last);
            assertThat(node.log()).doesNotContain("figures");
        }
    }
}
