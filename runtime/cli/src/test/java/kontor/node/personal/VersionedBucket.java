package kontor.node.personal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Serves a bucket named "kept" that has versioning, which the S3 server of the other tests lacks. */
final class VersionedBucket implements AutoCloseable {
    /** Whether the key has only the permissions for current objects. */
    volatile boolean isRestricted;

    private final HttpServer server;

    /** The versions of each key, by their ids. An empty one is a delete marker. */
    private final NavigableMap<String, NavigableMap<Long, Optional<byte[]>>> objects = new TreeMap<>();

    private long lastId;

    VersionedBucket() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/kept", this::serve);
        server.start();
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Returns the keys that contain a text and have content in any version. */
    synchronized List<String> stored(String text) {
        return keys("").filter(key ->
                        key.contains(text) && versions(key).values().stream().anyMatch(Optional::isPresent))
                .toList();
    }

    private synchronized void serve(HttpExchange exchange) throws IOException {
        var key = exchange.getRequestURI().getPath().replaceFirst("/kept/?", "");
        var query = Objects.requireNonNullElse(exchange.getRequestURI().getQuery(), "");
        var prefix = parameter(query, "prefix");
        var body = exchange.getRequestBody().readAllBytes();
        var method = exchange.getRequestMethod();
        if (isRestricted && query.contains("version")) {
            answer(exchange, 403, "<Error><Code>AccessDenied</Code></Error>");
        } else if (query.contains("versioning")) {
            answer(exchange, 200, "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
        } else if (query.contains("versions")) {
            answer(exchange, 200, listing("ListVersionsResult", keys(prefix).flatMap(this::versionEntries)));
        } else if (key.isEmpty()) {
            answer(exchange, 200, listing("ListBucketResult", keys(prefix).flatMap(this::entry)));
        } else if (query.contains("versionId")) {
            versions(key).remove(Long.valueOf(parameter(query, "versionId")));
            answer(exchange, 204, "");
        } else if (method.equals("PUT") || method.equals("DELETE")) {
            write(exchange, key, method.equals("PUT") ? Optional.of(body) : Optional.empty());
        } else if (current(key).isEmpty()) {
            answer(exchange, 404, "<Error><Code>NoSuchKey</Code></Error>");
        } else {
            exchange.getResponseHeaders()
                    .add("x-amz-version-id", versions(key).lastKey().toString());
            answer(
                    exchange,
                    200,
                    method.equals("HEAD") ? new byte[0] : current(key).orElseThrow());
        }
    }

    private void write(HttpExchange exchange, String key, Optional<byte[]> content) throws IOException {
        if (exchange.getRequestHeaders().containsKey("If-None-Match")
                && current(key).isPresent()) {
            answer(exchange, 412, "<Error><Code>PreconditionFailed</Code></Error>");
            return;
        }
        versions(key).put(++lastId, content);
        exchange.getResponseHeaders().add("x-amz-version-id", Long.toString(lastId));
        exchange.getResponseHeaders().add("x-amz-delete-marker", Boolean.toString(content.isEmpty()));
        exchange.getResponseHeaders().add("ETag", "\"1\"");
        answer(exchange, 200, "");
    }

    private static String parameter(String query, String name) {
        var value = Pattern.compile(name + "=([^&]*)").matcher(query);
        return value.find() ? value.group(1) : "";
    }

    private Stream<String> keys(String prefix) {
        return objects.keySet().stream().filter(key -> key.startsWith(prefix));
    }

    private NavigableMap<Long, Optional<byte[]>> versions(String key) {
        return objects.computeIfAbsent(key, _ -> new TreeMap<>());
    }

    private Optional<byte[]> current(String key) {
        return versions(key).isEmpty()
                ? Optional.empty()
                : versions(key).lastEntry().getValue();
    }

    private Stream<String> entry(String key) {
        return current(key).stream()
                .map(bytes -> "<Contents><Key>%s</Key><Size>%d</Size></Contents>".formatted(key, bytes.length));
    }

    private Stream<String> versionEntries(String key) {
        return versions(key).entrySet().stream()
                .map(one -> "<%1$s><Key>%2$s</Key><VersionId>%3$d</VersionId></%1$s>"
                        .formatted(one.getValue().isPresent() ? "Version" : "DeleteMarker", key, one.getKey()));
    }

    private static String listing(String element, Stream<String> entries) {
        return entries.collect(Collectors.joining("", "<" + element + "><Name>kept</Name>", "</" + element + ">"));
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        answer(exchange, status, text.getBytes(UTF_8));
    }

    private static void answer(HttpExchange exchange, int status, byte[] body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
