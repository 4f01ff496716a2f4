package kontor.node.config;

import java.util.List;
import kontor.ingress.IngressSettings;

/** Reads {@code http}: the HTTP server. */
final class HttpSection {
    private HttpSection() {}

    static IngressSettings read(ConfigSource source, Environment environment, List<String> madeUp) {
        return new IngressSettings(
                source.text("http.host"),
                source.number("http.port"),
                HttpKeys.read(source),
                new IngressSettings.Limits(
                        (int) source.bytes("http.limits.envelope"),
                        (int) source.bytes("http.limits.batch"),
                        source.number("http.limits.batch-events"),
                        (int) source.bytes("http.limits.headers"),
                        source.number("http.limits.connections"),
                        source.list("http.limits.api-headers"),
                        source.number("http.limits.waiters"),
                        source.number("http.limits.streams"),
                        source.number("http.limits.per-second"),
                        source.number("http.limits.live-queries"),
                        source.number("http.limits.live-queries-per-caller")),
                JwtSection.read(source),
                madeUp,
                AccessSection.read(source),
                CustomerSection.read(source, environment));
    }
}
