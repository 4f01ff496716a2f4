package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.node.Patience;
import kontor.node.access.Caller;
import kontor.node.policy.Ticketing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A tenant keeps writing to a show that an administrator keeps giving away and back, while the node is killed. */
class PoliciesKillNineIT {
    private static final String SHOW = "/db/Show/s";
    private static final int WRITERS = 4;
    private static final int WRITES_IN_A_LIFE = 20;

    @TempDir
    Path folder;

    private final AtomicInteger accepted = new AtomicInteger();
    private volatile boolean isOver;

    @Test
    void aTenantsWriteTakesEffectOnceAndOnlyWhileTheRowIsItsOwn() throws IOException {
        var conf = Files.writeString(folder.resolve("kontor.conf"), "kontor.shards = 4");
        var environment = Map.of("KONTOR_CONF", conf.toString(), "KONTOR_HTTP_KEYS", "root=" + Ticketing.ROOT);
        try (var node = NodeProcess.start(folder, List.of(Ticketing.SOURCES.jar(folder)), environment)) {
            var root = new Caller(node.url().toString(), Ticketing.ROOT);
            root.post("/db/Show", "{'id':'s','organiser':'jazz','title':'T','published':true,'left':0}");
            var key = root.post("/keys", "{'name':'jazz','roles':['staff'],'claims':{'org':'jazz'}}")
                    .at("/key");
            var work = Stream.concat(
                            Stream.<Runnable>of(() -> trade(node)),
                            Stream.<Runnable>generate(() -> () -> increase(node, key))
                                    .limit(WRITERS))
                    .map(task -> CompletableFuture.runAsync(task, Thread::startVirtualThread))
                    .toList();
            try {
                awaitWrites();
                node.kill();
                node.restart();
                awaitWrites();
            } finally {
                isOver = true;
            }
            work.forEach(CompletableFuture::join);

            checkEveryVersion(root);
        }
    }

    private void awaitWrites() {
        int wanted = accepted.get() + WRITES_IN_A_LIFE;
        Caller.await(() -> accepted.get() >= wanted);
    }

    private void trade(NodeProcess node) {
        while (!isOver) {
            for (var organiser : List.of("rock", "jazz")) {
                var answer = patch(node, Ticketing.ROOT, Json.object().put("organiser", organiser));
                assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            }
        }
    }

    // The show is published, so that the tenant still reads it and only its entity can refuse the write.
    private void increase(NodeProcess node, String key) {
        while (!isOver) {
            var change = Json.object();
            change.putObject("left").put("$inc", 1);
            var answer = patch(node, key, change);
            assertThat(answer.statusCode()).as(answer.body()).isIn(200, 403);
            accepted.addAndGet(answer.statusCode() == 200 ? 1 : 0);
        }
    }

    private static HttpResponse<String> patch(NodeProcess node, String key, JsonNode change) {
        var request = HttpRequest.newBuilder(node.url().resolve(SHOW))
                .timeout(Patience.USUAL)
                .headers("Authorization", "Bearer " + key, "Content-Type", "application/json")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .method("PATCH", HttpRequest.BodyPublishers.ofString(Json.text(change)))
                .build();
        long until = System.nanoTime() + Patience.USUAL.toNanos();
        while (System.nanoTime() < until) {
            try {
                var answer = node.send(request);
                if (answer.statusCode() != 503 && answer.statusCode() != 202) {
                    return answer;
                }
            } catch (IOException _) {
                // The node is down.
            }
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
        throw new AssertionError("no answer to " + change);
    }

    private void checkEveryVersion(Caller root) {
        var last = root.get(SHOW).json();
        assertThat(last.at("/state/left").asInt()).isEqualTo(accepted.get());
        int left = 0;
        for (int version = 1; version <= last.path("version").asInt(); version++) {
            var state = root.get(SHOW + "?version=" + version).json().path("state");
            if (state.path("left").asInt() != left) {
                assertThat(state.path("organiser").asText())
                        .as("version " + version)
                        .isEqualTo("jazz");
                left++;
            }
        }
    }
}
