package kontor.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.examples.saas.AcmeAnalytics;
import kontor.node.TestNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metrics of the last hour survive a restart. */
@Tag("slow")
class FiguresTest {
    @TempDir
    private Path folder;

    private TestNode node() {
        return TestNode.start(folder, Map.of(), AcmeAnalytics.class);
    }

    private static List<Long> times(JsonNode figures) {
        return figures.path("times").valueStream().map(JsonNode::asLong).toList();
    }

    @Test
    void metricsContinueAfterARestartWithoutASpike() {
        List<Long> before;
        try (var node = node()) {
            var client = new Client(node.url());
            for (int i = 0; i < 5; i++) {
                client.signedUp();
            }
            before = times(Client.eventually(
                            () -> client.get("/figures"),
                            answer -> !times(answer.json()).isEmpty())
                    .json());
        }
        assertThat(folder.resolve("figures")).isRegularFile();
        try (var node = node()) {
            var client = new Client(node.url());
            var kept = times(client.get("/figures").json());
            assertThat(kept).containsAll(before);
            var after = "/figures?after=" + kept.getLast();
            var news = Client.eventually(
                            () -> client.get(after),
                            answer -> !times(answer.json()).isEmpty())
                    .json();
            assertThat(times(news)).doesNotContainAnyElementsOf(kept).isSorted();
            assertThat(news.at("/series/messages").valueStream()).allMatch(rate -> rate.asDouble() == 0);
            assertThat(news.path("every").asInt()).isEqualTo(5);
        }
    }

    @Test
    void aFileThatHoldsSomethingElseStopsNoStart() throws Exception {
        Files.write(folder.resolve("figures"), new byte[] {0, -1, 10, 13, 0});
        try (var node = node()) {
            assertThat(times(new Client(node.url()).get("/figures").json())).isEmpty();
        }
    }
}
