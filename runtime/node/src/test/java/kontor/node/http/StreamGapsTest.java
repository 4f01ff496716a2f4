package kontor.node.http;

import static kontor.sdk.Do.on;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import kontor.examples.vocabulary.$;
import kontor.kernel.port.Futures;
import kontor.node.TestNode;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A reader of the event stream gets every message, or is told that it has not. */
@Tag("slow")
@Timeout(300)
class StreamGapsTest {
    public static final class Quiet implements Business {
        final Rule signup = on($.Customer.signup, _ -> {});
    }

    /** Returns the first line that is an id or names an event. */
    private static String first(Client client, String query) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(client.url() + "/events/stream?" + query));
        try (var lines =
                client.http().send(request.build(), BodyHandlers.ofLines()).body()) {
            return lines.filter(line -> line.matches("(id|event): .*"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void aTypeThatIsNotStoredIsRefusedAndDeletedMessagesAreAGap(@TempDir Path folder) throws Exception {
        try (var node = TestNode.start(folder, Map.of(), Quiet.class)) {
            var client = new Client(node.url());
            assertThat(client.get("/events/stream?type=Account.updated").text()).contains("only while a rule listens");
            assertThat(client.get("/events/stream?type=Customer.sginup").status())
                    .isEqualTo(422);
            for (var id : List.of("one", "two")) {
                client.post("/events", Client.signup(id, "a@example.com"), "Prefer: wait=30");
            }
            var resumed = "type=Customer.signup&lastEventId=@"
                    + Futures.await(node.store().message("one")).orElseThrow().position();
            assertThat(first(client, resumed)).isEqualTo("id: two");
            assertThat(first(client, "type=Customer.signup&lastEventId=@0")).isEqualTo("id: one");

            var now = Instant.now().plusSeconds(1);
            node.store().recordPruned(pruned -> pruned.and(Map.of("Customer.signup", now)));
            assertThat(Futures.await(node.store().prune(now))).isPositive();
            client.post("/events", Client.signup("three", "a@example.com"));

            assertThat(first(client, resumed)).isEqualTo("event: gap");
            assertThat(first(client, "lastEventId=@0")).isEqualTo("event: gap");
        }
    }
}
