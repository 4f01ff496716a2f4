package kontor.connectors.fetch;

import java.util.Locale;
import java.util.Set;
import okhttp3.HttpUrl;
import okhttp3.Request;

/**
 * Protects secrets in a redirect to another server. Any header that a rule sets may be a key ({@code X-Api-Key},
 * {@code Private-Token}), so only standard headers that carry no secrets are forwarded.
 */
final class Redirects {
    private static final Set<String> HARMLESS = Set.of(
            "accept",
            "accept-charset",
            "accept-encoding",
            "accept-language",
            "cache-control",
            "content-encoding",
            "content-language",
            "content-type",
            "idempotency-key",
            "if-match",
            "if-modified-since",
            "if-none-match",
            "if-unmodified-since",
            "prefer",
            "range",
            "traceparent",
            "tracestate",
            "user-agent");

    private Redirects() {}

    /** Whether a redirect leads to another server or drops TLS. An upgrade to https on the same host stays on the same server. */
    static boolean leavesServer(HttpUrl from, HttpUrl to) {
        var upgraded = from.port() == 80 && to.port() == 443 && to.isHttps();
        return !from.host().equals(to.host())
                || from.isHttps() && !to.isHttps()
                || from.port() != to.port() && !upgraded;
    }

    /** Returns the request without the headers that might be secret. */
    static Request withoutSecrets(Request request) {
        var stripped = request.newBuilder();
        request.headers().names().stream()
                .filter(name -> !HARMLESS.contains(name.toLowerCase(Locale.ROOT)))
                .forEach(stripped::removeHeader);
        return stripped.build();
    }
}
