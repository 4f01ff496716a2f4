package kontor.ingress;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Headers;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** Lets a request in or not: who asks, from where, and how often. */
final class RequestGuard {

    /** The areas in which a path without a route is 404 or 405 for everybody, not 401. */
    private static final Set<String> PUBLIC_AREAS = Set.of("health", "api", "console", "");

    /** What is not counted for its caller here: health is free, and calls of {@code /api} count for their account. */
    private static final Set<String> UNCOUNTED_AREAS = Set.of("health", "api");

    private static final HeaderName FETCH_SITE = HeaderNames.create("Sec-Fetch-Site");
    /** What proxies add to a request; beside them all that begin with the next. */
    private static final Set<String> PROXY_HEADERS = Set.of("forwarded", "via", "x-real-ip");

    private static final String FORWARDED = "x-forwarded-";
    /** Names of this machine: what a browser may have in its address bar when a person meant this node. */
    private static final Pattern THIS_MACHINE =
            Pattern.compile("(localhost|[a-z0-9-]+\\.localhost|127(\\.\\d{1,3}){3}|\\[::1]|::1)");

    private final IngressSettings settings;
    private final Authenticator authenticator;
    private final RateLimiter rateLimiter;

    RequestGuard(IngressSettings settings, RateLimiter rateLimiter, Authenticator authenticator) {
        this.settings = settings;
        this.rateLimiter = rateLimiter;
        this.authenticator = authenticator;
    }

    /**
     * Refuses a call: KON-1403 from another site or through a proxy while the node is open, KON-1401 without a valid key, KON-1429 over
     * the rate. Health is for everybody; {@code /api} has the business's own tokens.
     */
    void check(Call call, String authority, @Nullable Route route) {
        var area = call.path().getFirst();
        if (area.equals("webhooks")) {
            // The route checks the signature, so a provider may also come through a tunnel to an open node.
            rateLimiter.count(call::remote);
            return;
        }
        var open = authenticator.open();
        if (open) {
            refuseForwarded(call.headers());
            refuseOtherSites(authority, call.header(HeaderNames.ORIGIN), call.header(FETCH_SITE));
        }
        if (route == null ? !PUBLIC_AREAS.contains(area) : route.access().needsCredential()) {
            var principal = authenticator.principal(call.bearerToken(), open);
            call.caller(principal, authenticator.rights(principal));
        }
        if (!UNCOUNTED_AREAS.contains(area)) {
            rateLimiter.count(() -> call.by() == null ? call.remote() : call.by());
        }
    }

    // A proxy on this machine calls for others, and often with this machine's own name in the Host header.
    private static void refuseForwarded(Headers headers) {
        for (var header : headers) {
            var name = header.name().toLowerCase(Locale.ROOT);
            if (PROXY_HEADERS.contains(name) || name.startsWith(FORWARDED)) {
                throw new KontorException(
                        "KON-1403",
                        "the request was forwarded by a proxy (" + header.name()
                                + "), but without keys the node answers only to this machine; configure keys"
                                + " (KONTOR_HTTP_KEYS or http.keys-file)");
            }
        }
    }

    // A page of another site must not reach an open node through the browser of the person who runs it: neither by a
    // name that resolves to this machine, nor by a request across sites.
    private void refuseOtherSites(String authority, @Nullable String origin, @Nullable String site) {
        if (!isThisMachine(host(authority))) {
            throw new KontorException(
                    "KON-1403",
                    "the Host header is '" + authority + "', but without keys the node answers only to"
                            + " names of this machine, as localhost; configure keys (KONTOR_HTTP_KEYS or http.keys-file) to use another"
                            + " name");
        }
        var foreign = (origin != null && !isThisMachine(host(origin.replaceFirst("^[a-z]+://", ""))))
                || "cross-site".equals(site);
        if (foreign) {
            throw new KontorException(
                    "KON-1403",
                    "the request comes from a page of another site" + (origin == null ? "" : ", " + origin)
                            + "; without keys only pages of this machine are answered");
        }
    }

    private boolean isThisMachine(String host) {
        return THIS_MACHINE.matcher(host).matches() || host.equals(settings.host());
    }

    private static String host(String authority) {
        var lower = authority.toLowerCase(Locale.ROOT);
        int bracket = lower.indexOf(']');
        if (bracket >= 0) {
            return lower.substring(0, bracket + 1);
        }
        int colon = lower.indexOf(':');
        return colon < 0 ? lower : lower.substring(0, colon);
    }
}
