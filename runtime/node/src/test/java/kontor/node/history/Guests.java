package kontor.node.history;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import kontor.node.Patience;
import kontor.node.change.Sources;

/** A client that creates persons one after the other, and forgets some. Each has a key, which a fault must neither lose nor bring back. */
public final class Guests {
    /** The business that the nodes need for it. */
    public static final Sources SOURCES = Sources.of("inn", "Inn")
            .type("inn.Guest", "@Noun public record Guest(String id, @Personal String name) {}")
            .type("inn.Inn", "public final class Inn implements Business {}");

    private static final Duration PAUSE = Duration.ofMillis(300);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int FORGOTTEN_EVERY = 8;

    private final Nodes nodes;
    /** The name that each guest must have; empty for a forgotten one. */
    private final Map<String, String> names = new LinkedHashMap<>();

    private volatile boolean stopped;
    private CompletableFuture<Void> client = CompletableFuture.completedFuture(null);

    public Guests(Nodes nodes) {
        this.nodes = nodes;
    }

    public void start() {
        stopped = false;
        client = CompletableFuture.runAsync(this::work, Thread::startVirtualThread);
    }

    private void work() {
        do {
            var id = "g" + names.size();
            // After a lost answer the guest exists already.
            post("/db/Guest/" + id, "{\"name\":\"Name of " + id + "\"}", Set.of(201, 409));
            names.put(id, "Name of " + id);
            if (names.size() % FORGOTTEN_EVERY == 0) {
                post("/db/Guest/" + id + "/forget", "", Set.of(204));
                names.put(id, "");
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        } while (!stopped);
    }

    private void post(String path, String body, Set<Integer> done) {
        var until = System.nanoTime() + Patience.LONG.toNanos();
        while (System.nanoTime() < until) {
            var node = nodes.next();
            try {
                var answer = nodes.exchange(node, "POST", path, body, TIMEOUT);
                if (done.contains(answer.statusCode())) {
                    return;
                }
                if (answer.statusCode() < 500) {
                    throw new AssertionError(path + " was answered " + answer.body());
                }
            } catch (IOException e) {
                nodes.avoid(node);
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        throw new AssertionError(path + " was not acknowledged in " + Patience.LONG);
    }

    /** Stops the client, and returns the guests of all times that the nodes do not show as they must. */
    public List<String> stopAndCheck() {
        stopped = true;
        client.join();
        var shown = nodes.all("/db/Guest").stream()
                .collect(Collectors.toMap(row -> row.path("id").asText(), Guests::name));
        var faults = new ArrayList<String>();
        names.forEach((id, name) -> {
            if (!name.equals(shown.get(id))) {
                faults.add(id + " has the name '" + shown.get(id) + "' in place of '" + name + "'");
            }
        });
        return faults;
    }

    private static String name(JsonNode row) {
        return row.at("/state/name").asText("");
    }
}
