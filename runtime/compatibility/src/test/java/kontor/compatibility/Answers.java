package kontor.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store;
import kontor.kernel.release.Inventory;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;

/** The HTTP responses of a node about its entities, their histories, its runs with their steps, its messages and its schedules. */
record Answers(JsonNode json) {
    private static final Pattern WHOLE_SECOND = Pattern.compile("(T\\d\\d:\\d\\d:\\d\\d)\\.000Z");

    /** Reads all answers of a node. Fails if the history of an entity does not replay to its state. */
    static Answers of(NodeClient node) {
        var all = Json.object();
        for (var noun : node.get(ApiPath.of("db")).get("items")) {
            if (noun.hasNonNull("count")) {
                var name = noun.get("noun").asText();
                items(node, "db", name).forEach(row -> addEntity(all, node, name, row));
            }
        }
        var runs = all.putObject("runs");
        items(node, "runs").map(Answers::id).forEach(id -> runs.set(id, node.get(ApiPath.of("runs", id))));
        var events = all.putObject("events");
        items(node, "events").forEach(event -> events.set(id(event), event));
        var schedules = all.putObject("schedules");
        node.get(ApiPath.of("schedules"))
                .get("items")
                .forEach(one -> schedules.set(one.get("rule").asText(), one));
        return new Answers(all);
    }

    private static void addEntity(ObjectNode all, NodeClient node, String noun, JsonNode row) {
        var key = noun + "/" + id(row);
        all.withObjectProperty("entities").set(key, row);
        var history = items(node, "db", noun, id(row), "history").toList();
        all.withObjectProperty("histories").putArray(key).addAll(history);
        var replay = node.post(ApiPath.of("db", noun, id(row), "replay"));
        assertThat(replay.get("matches").asBoolean())
                .as("the replay of %s: %s", key, replay)
                .isTrue();
    }

    private static Stream<JsonNode> items(NodeClient node, String... path) {
        return Inventory.paged(cursor -> {
            var page = node.get(ApiPath.of(path).with("limit", 200).with("cursor", cursor));
            return new Store.Page<>(
                    page.get("items").valueStream().toList(),
                    page.path("cursor").textValue());
        });
    }

    private static String id(JsonNode item) {
        return item.get("id").asText();
    }

    /** Returns the ids of the runs that are asleep. */
    List<String> sleepingRuns() {
        return json.get("runs")
                .valueStream()
                .filter(run -> run.get("state").asText().equals("sleeping"))
                .map(Answers::id)
                .toList();
    }

    List<JsonNode> runsOf(String rule) {
        return json.get("runs")
                .valueStream()
                .filter(run -> run.get("rule").asText().equals(rule))
                .toList();
    }

    /** Returns a line for each value that is gone or altered in later answers. Those may have further rows and fields. */
    List<String> lostIn(Answers later) {
        return json.propertyStream()
                .flatMap(part -> lost(part.getKey(), part.getValue(), later.json.path(part.getKey())))
                .toList();
    }

    private static Stream<String> lost(String path, JsonNode was, JsonNode is) {
        if (is.isMissingNode()) {
            return was.isNull() ? Stream.empty() : Stream.of(path + " is gone");
        }
        if (was.isObject() && is.isObject()) {
            return was.propertyStream()
                    .flatMap(field -> lost(path + "." + field.getKey(), field.getValue(), is.path(field.getKey())));
        }
        if (was.isArray() && is.isArray()) {
            return is.size() < was.size()
                    ? Stream.of(path + " had " + was.size() + " items and has " + is.size())
                    : IntStream.range(0, was.size())
                            .boxed()
                            .flatMap(n -> lost(path + "[" + n + "]", was.get(n), is.get(n)));
        }
        return isSame(was, is) ? Stream.empty() : Stream.of(path + " was " + was + " and is " + is);
    }

    private static boolean isSame(JsonNode was, JsonNode is) {
        if (was.isNumber() && is.isNumber()) {
            return was.decimalValue().compareTo(is.decimalValue()) == 0;
        }
        return withoutZeroMillis(was).equals(withoutZeroMillis(is));
    }

    // The first release wrote a whole second without milliseconds.
    private static String withoutZeroMillis(JsonNode value) {
        return WHOLE_SECOND.matcher(value.toString()).replaceAll("$1Z");
    }
}
