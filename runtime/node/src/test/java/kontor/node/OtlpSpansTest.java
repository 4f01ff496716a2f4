package kontor.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import kontor.kernel.message.TraceContext;
import kontor.kernel.port.Spans;
import kontor.node.config.NodeConfig;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Spans reach a configured collector unchanged. */
@Tag("when-node-changes")
class OtlpSpansTest {
    private static final int QUEUE = 512;
    private static final Instant FROM = Instant.parse("2026-11-01T10:00:00Z");
    private static final TraceContext PLACE =
            new TraceContext("0af7651916cd43dd8448eb211c80319c", "b7ad6b7169203331", true);

    @TempDir
    Path folder;

    private Spans spans(String conf, Map<String, String> environment) throws IOException {
        var file = Files.writeString(folder.resolve("kontor.conf"), "kontor { " + conf + " }");
        return OtlpSpans.open(NodeConfig.load(file, environment).tracing());
    }

    private static Spans.Span span(@Nullable String above, @Nullable String error) {
        return new Spans.Span(
                PLACE,
                above,
                "fetch.fetch",
                Spans.Kind.CLIENT,
                FROM,
                FROM.plusMillis(7),
                Map.of("kontor.run", "r1"),
                error);
    }

    @Test
    void aSpanArrivesUnchanged() throws IOException {
        try (var collector = Collector.start()) {
            var headers = Files.writeString(
                    folder.resolve("headers"), "# ours\napi-key=a,b%c\nauthorization=Basic c2hvcDo+Pz8/a+b/==\n");
            var conf = "tracing { otlp-endpoint = \"%s\", service = \"shop\", headers-file = \"%s\" }";
            try (var spans = spans(conf.formatted(collector.url(), headers), Map.of())) {
                spans.over(span("00f067aa0ba902b7", "KON-5002"));
                spans.over(span(null, null));
            }
            assertThat(collector.spans())
                    .containsExactly(
                            new Collector.Received(
                                    PLACE.id(),
                                    PLACE.span(),
                                    "00f067aa0ba902b7",
                                    "fetch.fetch",
                                    io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_CLIENT,
                                    7_000_000,
                                    true,
                                    Map.of("kontor.run", "r1", "error.type", "KON-5002")),
                            new Collector.Received(
                                    PLACE.id(),
                                    PLACE.span(),
                                    "",
                                    "fetch.fetch",
                                    io.opentelemetry.proto.trace.v1.Span.SpanKind.SPAN_KIND_CLIENT,
                                    7_000_000,
                                    false,
                                    Map.of("kontor.run", "r1")));
            assertThat(collector.services()).containsOnly("shop");
            assertThat(collector.headers())
                    .allSatisfy(one -> assertThat(one)
                            .containsEntry("Api-key", "a,b%c")
                            .containsEntry("Authorization", "Basic c2hvcDo+Pz8/a+b/=="));
        }
    }

    @Test
    void opentelemetrysOwnVariablesComeFirst() throws IOException {
        try (var collector = Collector.start()) {
            var environment = Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", collector.url(), "OTEL_SERVICE_NAME", "other");
            var conf = "tracing { otlp-endpoint = \"http://127.0.0.1:1\", service = \"shop\" }";
            try (var spans = spans(conf, environment)) {
                spans.over(span(null, null));
            }
            assertThat(collector.spans()).hasSize(1);
            assertThat(collector.services()).containsOnly("other");
        }
    }

    @Test
    void withoutAnEndpointThereAreNoSpans() throws IOException {
        assertThat(spans("", Map.of())).isSameAs(Spans.NONE);
        assertThat(spans("", Map.of("OTEL_SERVICE_NAME", "shop", "OTEL_EXPORTER_OTLP_PROTOCOL", "grpc")))
                .isSameAs(Spans.NONE);
        var off = new HashMap<>(Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:1"));
        off.put("OTEL_SDK_DISABLED", "true");
        assertThat(spans("", off)).isSameAs(Spans.NONE);
        assertThat(Spans.NONE.records(PLACE)).isFalse();
    }

    @Test
    void theConfiguredShareOfTracesIsSampledDeterministically() throws IOException {
        var conf = "tracing { otlp-endpoint = \"http://127.0.0.1:1\", sample = 0.25 }";
        try (var spans = spans(conf, Map.of());
                var others = spans(conf, Map.of())) {
            var ids = IntStream.range(0, 4_000)
                    .mapToObj(
                            i -> TraceContext.root("trace", Integer.toString(i)).id())
                    .toList();
            var recorded = ids.stream().filter(spans::samples).toList();
            assertThat(recorded).hasSizeBetween(800, 1_200);
            assertThat(ids.stream().filter(others::samples)).containsExactlyElementsOf(recorded);
            assertThat(spans.records(PLACE))
                    .as("the origin of the trace has decided")
                    .isTrue();
            assertThat(spans.records(new TraceContext(PLACE.id(), PLACE.span(), false)))
                    .isFalse();
        }
    }

    @Test
    void anUnreachableCollectorBlocksNothing() throws IOException {
        // An export outlasts the test's deadline, so a caller that waited for one would fail the test.
        try (var collector = Collector.unresponsive()) {
            try (var spans = withSmallQueue(collector.url(), Patience.LONG)) {
                assertFloodReturns(spans);

                collector.respond();
                collector.await(
                        "that was queued during the outage", span -> span.id().equals(PLACE.span()));
            }
            assertThat(collector.spans().size())
                    .as("the batch that was being exported, and at most a full queue")
                    .isBetween(QUEUE, 2 * QUEUE);
        }
    }

    @Test
    void aCollectorThatRefusesConnectionsFailsNeitherTheCallerNorTheShutdown() throws IOException {
        try (var notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            var spans = withSmallQueue("http://127.0.0.1:" + notListening.getLocalPort(), Duration.ofMillis(200));

            assertFloodReturns(spans);
            assertTimeoutPreemptively(Patience.USUAL, spans::close);
        }
    }

    private Spans withSmallQueue(String url, Duration timeout) throws IOException {
        var millis = Long.toString(timeout.toMillis());
        return spans(
                "tracing { otlp-endpoint = \"%s\", queue = %d }".formatted(url, QUEUE),
                Map.of(
                        "OTEL_EXPORTER_OTLP_TIMEOUT",
                        millis,
                        "OTEL_BSP_EXPORT_TIMEOUT",
                        millis,
                        "OTEL_BSP_SCHEDULE_DELAY",
                        millis));
    }

    private static void assertFloodReturns(Spans spans) {
        assertTimeoutPreemptively(
                Patience.USUAL, () -> IntStream.range(0, 20_000).forEach(_ -> spans.over(span(null, null))));
    }

    @Test
    void invalidSettingsAreRefused() {
        var on = "otlp-endpoint = \"http://127.0.0.1:1\"";
        assertThatThrownBy(() -> spans("tracing { " + on + ", sample = 1.5 }", Map.of()))
                .isInstanceOfSatisfying(
                        KontorException.class, e -> assertThat(e.code()).isEqualTo("KON-1001"))
                .hasMessageContaining("tracing.sample is 1.5");
        assertThatThrownBy(() -> spans("tracing { " + on + " }", Map.of("OTEL_EXPORTER_OTLP_PROTOCOL", "grpc")))
                .isInstanceOfSatisfying(
                        KontorException.class, e -> assertThat(e.code()).isEqualTo("KON-1001"))
                .hasMessageContaining("OTEL_EXPORTER_OTLP_PROTOCOL is 'grpc'");
        assertThatThrownBy(() -> spans("tracing { otlp-endpoint = \"no address\" }", Map.of()))
                .isInstanceOfSatisfying(
                        KontorException.class, e -> assertThat(e.code()).isEqualTo("KON-1001"));
    }

    @Test
    void settingsDoNotPrintTheirSecrets() throws IOException {
        var environment = Map.of(
                "OTEL_EXPORTER_OTLP_ENDPOINT", "http://127.0.0.1:1", "OTEL_EXPORTER_OTLP_HEADERS", "api-key=hush-hush");
        var file = Files.writeString(folder.resolve("kontor.conf"), "");
        assertThat(NodeConfig.load(file, environment).toString())
                .contains("otel.exporter.otlp.headers")
                .doesNotContain("hush");
    }
}
