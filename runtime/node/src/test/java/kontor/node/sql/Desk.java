package kontor.node.sql;

import static kontor.sdk.Do.on;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import kontor.node.TestNode;
import kontor.node.change.Operator;
import kontor.node.language.words.$;
import kontor.sdk.Business;
import kontor.sdk.Lambdas.Task;
import kontor.sdk.Retry;
import kontor.sdk.Rule;

/** A node whose only rule executes the body that a test hands in. */
final class Desk implements AutoCloseable {
    private static final Map<String, Task> BODIES = new ConcurrentHashMap<>();

    private final TestNode node;
    final Operator operator;

    /** A run has two attempts. */
    public static final class Clerk implements Business {
        final Rule work = on($.Bell.rung, one -> {
                    BODIES.get(one.id()).run();
                })
                .retry(new Retry(2, Duration.ZERO, Duration.ZERO));
    }

    Desk(Path folder, String settings) throws IOException {
        var conf = Files.writeString(folder.resolve("kontor.conf"), "kontor.shards = 4\n" + settings);
        this.node = TestNode.start(folder.resolve("data"), Map.of("KONTOR_CONF", conf.toString()), Clerk.class);
        this.operator = new Operator(node.url());
    }

    /** Starts a run, and returns its id. */
    String start(Task body) {
        var id = UUID.randomUUID().toString();
        BODIES.put(id, body);
        return operator.send("Bell.rung", "{'id':'" + id + "','hall':'desk','number':1}");
    }

    JsonNode ended(String run) {
        return Operator.await(
                () -> operator.get("/runs/" + run),
                found -> Set.of("completed", "failed", "refused", "cancelled")
                        .contains(found.path("state").asText()));
    }

    /** Returns the state in which a run ends, with the code and the detail of its error. */
    String outcome(String run) {
        var ended = ended(run);
        var error = ended.path("error");
        return (ended.path("state").asText() + " " + error.path("code").asText() + " "
                        + error.path("detail").asText())
                .strip();
    }

    String outcome(Task body) {
        return outcome(start(body));
    }

    /** Retries a run as an operator does. */
    String retry(String run) {
        operator.write("POST", "/runs/" + run + "/retry", "");
        return outcome(run);
    }

    @Override
    public void close() {
        node.close();
    }
}
