package kontor.node;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * A trace collector on loopback. It accepts OTLP over HTTP, and also any other request, acting as an external service.
 */
public final class Collector implements AutoCloseable {
    private static final Duration TIMEOUT = Patience.USUAL;

    private final HttpServer server;
    private final List<Received> spans = new CopyOnWriteArrayList<>();
    private final List<Map<String, String>> headers = new CopyOnWriteArrayList<>();
    private final List<String> traceparents = new CopyOnWriteArrayList<>();
    private final List<String> tracestates = new CopyOnWriteArrayList<>();
    private final List<String> services = new CopyOnWriteArrayList<>();

    /** A received span. */
    public record Received(
            String trace,
            String id,
            String above,
            String name,
            Span.SpanKind kind,
            long nanos,
            boolean failed,
            Map<String, String> attributes) {}

    private Collector(HttpServer server) {
        this.server = server;
    }

    /** Starts a collector on a free port. */
    public static Collector start() throws IOException {
        var collector = unresponsive();
        collector.respond();
        return collector;
    }

    /** Opens a free port, and leaves all requests unanswered until {@link #respond}. */
    static Collector unresponsive() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        var collector = new Collector(server);
        server.createContext("/v1/traces", collector::traces);
        server.createContext("/", collector::other);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        return collector;
    }

    void respond() {
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void traces(HttpExchange exchange) throws IOException {
        headers.add(exchange.getRequestHeaders().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, header -> String.join(",", header.getValue()))));
        var request = ExportTraceServiceRequest.parseFrom(exchange.getRequestBody());
        request.getResourceSpansList().forEach(this::take);
        var answer = ExportTraceServiceResponse.getDefaultInstance().toByteArray();
        exchange.getResponseHeaders().add("Content-Type", "application/x-protobuf");
        exchange.sendResponseHeaders(200, answer.length == 0 ? -1 : answer.length);
        exchange.close();
    }

    private void take(ResourceSpans resource) {
        services.add(attributes(resource.getResource().getAttributesList()).getOrDefault("service.name", ""));
        resource.getScopeSpansList().forEach(scope -> scope.getSpansList().forEach(span -> spans.add(received(span))));
    }

    private static Received received(Span span) {
        var hex = HexFormat.of();
        return new Received(
                hex.formatHex(span.getTraceId().toByteArray()),
                hex.formatHex(span.getSpanId().toByteArray()),
                hex.formatHex(span.getParentSpanId().toByteArray()),
                span.getName(),
                span.getKind(),
                span.getEndTimeUnixNano() - span.getStartTimeUnixNano(),
                span.getStatus().getCode() == Status.StatusCode.STATUS_CODE_ERROR,
                attributes(span.getAttributesList()));
    }

    private static Map<String, String> attributes(List<KeyValue> attributes) {
        return attributes.stream()
                .collect(
                        Collectors.toMap(KeyValue::getKey, one -> one.getValue().getStringValue()));
    }

    private void other(HttpExchange exchange) throws IOException {
        var traceparent = exchange.getRequestHeaders().getFirst("traceparent");
        traceparents.add(traceparent == null ? "" : traceparent);
        var tracestate = exchange.getRequestHeaders().getFirst("tracestate");
        tracestates.add(tracestate == null ? "" : tracestate);
        exchange.getRequestBody().readAllBytes();
        var answer = "{}".getBytes(java.nio.charset.StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, answer.length);
        exchange.getResponseBody().write(answer);
        exchange.close();
    }

    /** The received spans, in order. */
    public List<Received> spans() {
        return List.copyOf(spans);
    }

    /** The headers of the requests that carried spans. */
    public List<Map<String, String>> headers() {
        return List.copyOf(headers);
    }

    /** The service names of the senders. */
    public List<String> services() {
        return List.copyOf(services);
    }

    /** The {@code traceparent} of every other request, empty where it had none. */
    public List<String> traceparents() {
        return List.copyOf(traceparents);
    }

    /** The {@code tracestate} of every other request. */
    public List<String> tracestates() {
        return List.copyOf(tracestates);
    }

    /** Waits for a matching span. */
    public Received await(String what, Predicate<Received> wanted) {
        var until = System.nanoTime() + TIMEOUT.toNanos();
        while (true) {
            var found = spans.stream().filter(wanted).findFirst();
            if (found.isPresent()) {
                return found.get();
            }
            if (System.nanoTime() > until) {
                throw new AssertionError("no span " + what + " among " + spans);
            }
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
