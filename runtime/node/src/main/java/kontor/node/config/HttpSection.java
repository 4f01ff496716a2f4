package kontor.node.config;

import java.util.List;
import kontor.ingress.IngressSettings;

/** Reads {@code http}: the HTTP server. */
final class HttpSection {
    private HttpSection() {}

    static IngressSettings read(ConfigSource source, List<String> madeUp) {
        var limits = source.config().getConfig("http.limits");
        return new IngressSettings(
                source.text("KONTOR_HTTP_HOST", "http.host"),
                source.number("KONTOR_HTTP_PORT", "http.port"),
                HttpKeys.read(source),
                new IngressSettings.Limits(
                        limits.getBytes("envelope").intValue(),
                        limits.getBytes("batch").intValue(),
                        limits.getInt("batch-events"),
                        limits.getBytes("headers").intValue(),
                        limits.getInt("connections"),
                        limits.getStringList("api-headers"),
                        limits.getInt("waiters"),
                        limits.getInt("streams"),
                        limits.getInt("per-second")),
                JwtSection.read(source),
                madeUp,
                AccessSection.read(source));
    }
}
