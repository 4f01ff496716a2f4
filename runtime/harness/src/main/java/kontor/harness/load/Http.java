package kontor.harness.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import kontor.harness.system.BenchException;
import kontor.harness.system.Time;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/** Requests whose latency is not measured: setting up, filling, checking. A request that is answered 503 is sent again. */
public record Http(InetSocketAddress address) {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration RETRY = Duration.ofMillis(200);
    private static final int UNAVAILABLE = 503;

    private record Reply(int status, String body) {}

    /** A server on a port of the loopback address. */
    public static Http local(int port) {
        return new Http(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port));
    }

    /** A value as part of a query. */
    public static String encode(String value) {
        return URLEncoder.encode(value, UTF_8);
    }

    /** Whether a GET is answered 200 now. */
    public boolean answers(String path) {
        try {
            return send(path, "", null).status == HttpURLConnection.HTTP_OK;
        } catch (IOException e) {
            return false;
        }
    }

    /** The JSON of a GET. */
    public JsonNode get(String path) {
        return Json.parse(text(path));
    }

    /** The text of a GET. */
    public String text(String path) {
        return require(path, "", null);
    }

    /** Posts JSON, and returns the JSON of the response. Headers are written as {@code Name: value}. */
    public JsonNode post(String path, String json, String... headers) {
        return Json.parse(require(path, "application/json", json, headers));
    }

    /** Posts a list of CloudEvents. */
    public void postEvents(String batch) {
        require("/events", "application/cloudevents-batch+json", batch);
    }

    private String require(String path, String type, @Nullable String body, String... headers) {
        var request = (body == null ? "GET " : "POST ") + url(path);
        long began = System.nanoTime();
        try {
            var reply = send(path, type, body, headers);
            while (reply.status == UNAVAILABLE && System.nanoTime() - began < TIMEOUT.toNanos()) {
                Time.pause(RETRY);
                reply = send(path, type, body, headers);
            }
            if (reply.status / 100 != 2) {
                throw BenchException.failed(request + " was answered " + reply.status + ": " + reply.body);
            }
            return reply.body;
        } catch (IOException e) {
            throw BenchException.failed(request + " got no response", e);
        }
    }

    private String url(String path) {
        return "http://" + address.getHostString() + ":" + address.getPort() + path;
    }

    private Reply send(String path, String type, @Nullable String body, String... headers) throws IOException {
        var connection = (HttpURLConnection) URI.create(url(path)).toURL().openConnection(Proxy.NO_PROXY);
        connection.setReadTimeout((int) TIMEOUT.toMillis());
        connection.setRequestProperty("Accept", body == null ? "*/*" : "application/json");
        for (var header : headers) {
            var parts = header.split(": ", 2);
            connection.setRequestProperty(parts[0], parts[1]);
        }
        if (body != null) {
            connection.setRequestProperty("Content-Type", type);
            connection.setDoOutput(true);
            try (var out = connection.getOutputStream()) {
                out.write(body.getBytes(UTF_8));
            }
        }
        int status = connection.getResponseCode();
        try (var in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            return new Reply(status, in == null ? "" : new String(in.readAllBytes(), UTF_8));
        }
    }
}
