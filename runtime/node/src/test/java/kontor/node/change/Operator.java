package kontor.node.change;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;
import kontor.kernel.model.Json;
import kontor.node.Patience;

/** An operator with curl and the command line. JSON is written with single quotes. */
public record Operator(String url) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    public static JsonNode json(String text) {
        return Json.parse(text.replace('\'', '"'));
    }

    /** Returns the response or the problem. If the node is temporarily unavailable, retries under the same key. */
    public JsonNode call(String method, String path, String body) {
        return call(method, path, body, UUID.randomUUID().toString());
    }

    /** Calls with an idempotency key of the test's. */
    public JsonNode call(String method, String path, String body, String key) {
        var isBatch = path.equals("/events") && body.startsWith("[");
        var request = HttpRequest.newBuilder(URI.create(url + path))
                .header("content-type", isBatch ? "application/cloudevents-batch+json" : "application/json")
                .header("idempotency-key", key)
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                .timeout(Patience.USUAL)
                .build();
        return await(() -> send(request), answer -> answer.path("status").asInt() != 503);
    }

    private static JsonNode send(HttpRequest request) {
        try {
            return Json.parse(
                    HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body());
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    public JsonNode get(String path) {
        return call("GET", path, "");
    }

    /** A write that must succeed. */
    public JsonNode write(String method, String path, String body) {
        var answer = call(method, path, body);
        assertThat(answer.has("code"))
                .as("%s %s is refused: %s", method, path, answer)
                .isFalse();
        return answer;
    }

    /** Sends an event; returns the id of its first run. */
    public String send(String type, String data) {
        return write("POST", "/events", "{'type':'" + type + "','data':" + data + "}")
                .at("/runs/0/id")
                .asText();
    }

    public JsonNode awaitState(String run, String state) {
        return await(
                () -> get("/runs/" + run), found -> found.path("state").asText().equals(state));
    }

    public void wake(String run) {
        write("POST", "/runs/" + run + "/wake", "");
    }

    /** Wakes a run, and returns it once it has completed. */
    public JsonNode finish(String run) {
        wake(run);
        return awaitState(run, "completed");
    }

    public long count(String noun, String where) {
        var answer = get("/db/" + noun + "/count?where=" + encoded(where));
        assertThat(answer.has("count")).as(answer::toString).isTrue();
        return answer.get("count").asLong();
    }

    /** Waits until an address has received exactly the mails with these subjects. */
    public void awaitMails(String to, List<String> subjects) {
        var wanted = subjects.stream().sorted().toList();
        var mails = await(
                () -> get("/db/Delivery?where=" + encoded("{'to':'" + to + "'}")).findValuesAsText("subject").stream()
                        .sorted()
                        .toList(),
                found -> found.size() >= wanted.size());
        assertThat(mails).as("the mails to " + to).isEqualTo(wanted);
    }

    private static String encoded(String json) {
        return URLEncoder.encode(json.replace('\'', '"'), StandardCharsets.UTF_8);
    }

    /** Returns one field of the first server-sent events of a stream. */
    public List<String> stream(String query, String field, int count) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url + "/events/stream?" + query))
                .build();
        try (var lines = HTTP.send(request, HttpResponse.BodyHandlers.ofLines()).body()) {
            return lines.filter(line -> line.startsWith(field + ":"))
                    .limit(count)
                    .map(line -> line.substring(field.length() + 1).strip())
                    .toList();
        }
    }

    public static <T> T await(Supplier<T> look, Predicate<T> isThere) {
        long since = System.nanoTime();
        long until = since + Patience.USUAL.toNanos();
        for (var seen = look.get(); ; seen = look.get()) {
            if (isThere.test(seen)) {
                return seen;
            }
            assertThat(System.nanoTime()).as("the time to get past %s", seen).isLessThan(until);
            Patience.pause(since);
        }
    }
}
