package kontor.ingress.server;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Headers;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import kontor.ingress.IngressSettings;
import kontor.ingress.access.Authenticator;
import kontor.ingress.access.Principal;
import kontor.ingress.http.AnonymousLimit;
import kontor.ingress.http.Call;
import kontor.ingress.http.LinkArea;
import kontor.ingress.http.RateLimiter;
import kontor.ingress.http.Reply;
import kontor.ingress.http.Route;
import kontor.kernel.access.TaskSignatures;
import kontor.kernel.port.StoreLease;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Checks every request before it reaches a route: its origin, its credential and its rate. */
public final class RequestGuard {
    /** First path segments under which an unrouted request gets 404 or 405 without a credential, instead of 401. */
    private static final Set<String> PUBLIC_AREAS = Set.of("health", "api", "console", TaskSignatures.AREA, "");

    /**
     * First path segments that are not rate-limited here: health has no limit, and {@code /api} is limited by account.
     */
    private static final Set<String> UNCOUNTED_AREAS = Set.of("health", "api");

    /** First path segments that a node serves without its lease, with the keys that it knows, so that the outage can be seen. */
    private static final Set<String> STATUS_AREAS = Set.of("health", "metrics", "cluster", "console", "");

    /** A process that was stalled renews its lease within this time. */
    private static final Duration RENEWAL = Duration.ofSeconds(1);

    private static final HeaderName FETCH_SITE = HeaderNames.create("Sec-Fetch-Site");
    /** Headers that proxies add, as are all that begin with {@link #FORWARDED}. */
    private static final Set<String> PROXY_HEADERS = Set.of("forwarded", "via", "x-real-ip");

    private static final String FORWARDED = "x-forwarded-";
    /** The names of this machine that a browser's address bar may show for this node. */
    private static final Pattern THIS_MACHINE =
            Pattern.compile("(localhost|[a-z0-9-]+\\.localhost|127(\\.\\d{1,3}){3}|\\[::1]|::1)");

    private final IngressSettings settings;
    private final Authenticator authenticator;
    private final RateLimiter rateLimiter;
    private final CrossOrigin crossOrigin;
    private final AnonymousLimit anonymous;
    private final ClientAddress addresses;
    private final StoreLease lease;

    public RequestGuard(
            IngressSettings settings,
            RateLimiter rateLimiter,
            AnonymousLimit anonymous,
            Authenticator authenticator,
            StoreLease lease) {
        this.lease = lease;
        this.anonymous = anonymous;
        this.addresses =
                new ClientAddress(settings.customers().proxies(), LoggerFactory.getLogger(ClientAddress.class)::warn);
        this.settings = settings;
        this.rateLimiter = rateLimiter;
        this.authenticator = authenticator;
        this.crossOrigin = new CrossOrigin(settings.customers().origins(), authenticator::hasPolicies);
    }

    CrossOrigin crossOrigin() {
        return crossOrigin;
    }

    /** Returns the address of the caller that has sent these headers through a peer. */
    String address(String peer, Headers headers) {
        return addresses.of(peer, headers);
    }

    /**
     * Authenticates a call, or refuses it: KON-1403 from another site or through a proxy while the node is open,
     * KON-1401 without a valid key, KON-1429 over the rate limit. Health is public; {@code /api} has the business's own
     * tokens.
     *
     * @param route the call's route, which decides whether a credential is needed; null if it has none
     */
    void check(Call call, String authority, @Nullable Route route) {
        var area = call.path().getFirst();
        if (!STATUS_AREAS.contains(area) && !lease.awaitValid(RENEWAL)) {
            throw new KontorException(
                    Code.NODE_UNAVAILABLE,
                    "this node cannot read its store, so nothing was done; send the request again, or to another node");
        }
        var isFileLink =
                area.equals("files") && route != null && !route.access().needsCredential();
        if (LinkArea.contains(call) || isFileLink) {
            // The route checks a signature or token, so its caller may also come through a tunnel to an open node.
            rateLimiter.count(call::remote);
            return;
        }
        var open = authenticator.open();
        if (open) {
            refuseForwarded(call.headers());
            refuseOtherNames(authority);
            if (!crossOrigin.allows(call)) {
                refuseOtherSites(call.header(HeaderNames.ORIGIN), call.header(FETCH_SITE));
            }
        }
        if (route == null ? !PUBLIC_AREAS.contains(area) : route.access().needsCredential()) {
            var principal = principal(call, route, open && !isFromAllowedPage(call));
            call.caller(principal, authenticator.rights(principal));
        }
        if (!UNCOUNTED_AREAS.contains(area)) {
            count(call);
        }
    }

    // An open node takes its callers for administrators, and allowing an origin must not make its pages administrators.
    private boolean isFromAllowedPage(Call call) {
        return crossOrigin.isUnderPolicies(call)
                && crossOrigin.allows(call)
                && !"same-origin".equals(call.header(FETCH_SITE));
    }

    private Principal principal(Call call, @Nullable Route route, boolean open) {
        var token = call.bearerToken();
        var isPublic = !open
                && token == null
                && route != null
                && route.isOpenTo(authenticator.rights(Principal.ANONYMOUS), call);
        return isPublic ? Principal.ANONYMOUS : authenticator.principal(token, open);
    }

    /** Counts a further query of a call as a request of its own, and returns or throws its refusal. */
    public Optional<Reply> countAgain(Call call) {
        count(call);
        return overAnonymousLimit(call);
    }

    private void count(Call call) {
        rateLimiter.count(() -> call.by() == null ? call.remote() : call.by());
    }

    /** Counts a checked call that has no credential, and returns its refusal if its address is over the limit. */
    Optional<Reply> overAnonymousLimit(Call call) {
        return Principal.ANONYMOUS.equals(call.principal()) ? anonymous.refusal(call) : Optional.empty();
    }

    // A proxy on this machine forwards remote requests, often with this machine's own name in the Host header.
    private static void refuseForwarded(Headers headers) {
        for (var header : headers) {
            var name = header.headerName().lowerCase();
            if (PROXY_HEADERS.contains(name) || name.startsWith(FORWARDED)) {
                throw new KontorException(
                        Code.NOT_LOCAL,
                        "the request was forwarded by a proxy (" + header.name()
                                + "), but without keys the node answers only to this machine; configure keys"
                                + " (KONTOR_HTTP_KEYS or http.keys-file)");
            }
        }
    }

    // A page of another site must not reach an open node through its user's browser, either by a name that resolves to
    // this machine (DNS rebinding) or by a cross-site request.
    private void refuseOtherNames(String authority) {
        if (!isThisMachine(host(authority))) {
            throw new KontorException(
                    Code.NOT_LOCAL,
                    "the Host header is '" + authority + "', but without keys the node answers only to"
                            + " names of this machine, as localhost; configure keys (KONTOR_HTTP_KEYS or http.keys-file) to use another"
                            + " name");
        }
    }

    private void refuseOtherSites(@Nullable String origin, @Nullable String site) {
        var foreign = (origin != null && !isThisMachine(host(origin.replaceFirst("^[a-z]+://", ""))))
                || "cross-site".equals(site);
        if (foreign) {
            throw new KontorException(
                    Code.NOT_LOCAL,
                    "the request comes from a page of another site" + (origin == null ? "" : ", " + origin)
                            + "; without keys only pages of this machine are answered");
        }
    }

    private boolean isThisMachine(String host) {
        return host.equals(settings.host()) || THIS_MACHINE.matcher(host).matches();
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
