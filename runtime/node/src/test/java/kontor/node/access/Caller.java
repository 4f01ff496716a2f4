package kontor.node.access;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.node.Patience;

/** A caller with a key, or without one if it is empty. JSON is written with single quotes. */
public record Caller(String url, String key) {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Duration TIMEOUT = Patience.USUAL;

    /** An HTTP status or an exit code, with the text that came with it. */
    public record Answer(int status, String text) {
        public JsonNode json() {
            return Json.parseOwn(text);
        }

        public String at(String pointer) {
            return json().at(pointer).asText();
        }

        /** One member of each item of a list. */
        public List<String> each(String member) {
            return json().path("items")
                    .valueStream()
                    .map(item -> item.path(member).asText())
                    .toList();
        }
    }

    public Answer get(String path) {
        return send("GET", path, "");
    }

    public Answer post(String path, String body, String... headers) {
        return send("POST", path, body, headers);
    }

    /** Headers are alternating names and values. */
    public Answer send(String method, String path, String body, String... headers) {
        var response = exchange(method, path, body, BodyHandlers.ofString(), headers);
        return new Answer(response.statusCode(), response.body());
    }

    /** The lines of a stream, as they arrive. */
    public Stream<String> lines(String path) {
        return exchange("GET", path, "", BodyHandlers.ofLines()).body();
    }

    /** Like {@link #send}, with the headers of the response. */
    public <T> HttpResponse<T> exchange(
            String method, String path, String body, BodyHandler<T> handler, String... headers) {
        var request = HttpRequest.newBuilder(URI.create(url + path))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body.replace('\'', '"')));
        if (!key.isEmpty()) {
            request.header("Authorization", "Bearer " + key);
        }
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        try {
            return HTTP.send(request.build(), handler);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    public JsonNode mcp(String method, String params) {
        return post("/mcp", "{'jsonrpc':'2.0','id':1,'method':'%s','params':%s}".formatted(method, params))
                .json();
    }

    public Caller with(String other) {
        return new Caller(url, other);
    }

    /** Waits until something holds. */
    public static void await(BooleanSupplier condition) {
        long since = System.nanoTime();
        long end = since + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new AssertionError("it did not happen within " + TIMEOUT);
            }
            Patience.pause(since);
        }
    }
}
