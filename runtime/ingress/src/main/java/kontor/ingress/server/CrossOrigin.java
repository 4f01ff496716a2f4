package kontor.ingress.server;

import io.helidon.http.HeaderNames;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import kontor.ingress.http.Call;
import kontor.ingress.http.Problems;
import kontor.ingress.http.Reply;
import kontor.sdk.spi.Code;

/**
 * Lets the pages of {@code http.api.origins} call {@code /api}, {@code /files} and the routes that obey policies (CORS). It grants no permission: such
 * a call needs the same token as any other, and browsers are not allowed to send cookies with it.
 */
final class CrossOrigin {
    private static final String ANY = "*";
    private static final String API = "api";
    private static final String FILES = "files";
    /** The longest time for which Chromium remembers a preflight, in seconds. */
    private static final String REMEMBERED = "7200";

    /** The first path segments that pages may call if the release has policies. */
    private static final Set<String> UNDER_POLICIES = Set.of("db", "verbs", "events", "sums", "live", "workbooks");

    private final Set<String> origins;
    private final BooleanSupplier hasPolicies;

    CrossOrigin(List<String> origins, BooleanSupplier hasPolicies) {
        this.origins = Set.copyOf(origins);
        this.hasPolicies = hasPolicies;
    }

    /** Whether the call is to a route that pages reach only because of the policies. */
    boolean isUnderPolicies(Call call) {
        return (UNDER_POLICIES.contains(call.path().getFirst()) || call.path().equals(List.of("auth", "me")))
                && hasPolicies.getAsBoolean();
    }

    private boolean isShared(Call call) {
        var area = call.path().getFirst();
        return area.equals(API) || area.equals(FILES) || isUnderPolicies(call);
    }

    /** Whether the call comes from a page that may make it. Only a named origin reaches {@code /files}. */
    boolean allows(Call call) {
        if (origins.isEmpty() || !isShared(call)) {
            return false;
        }
        var origin = call.header(HeaderNames.ORIGIN);
        return origin != null
                && (origins.contains(origin)
                        || (origins.contains(ANY) && !call.path().getFirst().equals(FILES)));
    }

    /** Whether a browser asks whether its page may make a call. It sends no token with that question. */
    boolean isPreflight(Call call) {
        return call.method().equals("OPTIONS")
                && isShared(call)
                && call.headers().contains(HeaderNames.ORIGIN)
                && call.headers().contains(HeaderNames.ACCESS_CONTROL_REQUEST_METHOD);
    }

    Reply preflight(Call call) {
        if (!allows(call)) {
            return Problems.of(
                    Code.ORIGIN_NOT_ALLOWED,
                    "pages of " + call.header(HeaderNames.ORIGIN) + " may not call /"
                            + call.path().getFirst() + "; add that origin to http.api.origins");
        }
        var headers = call.headers();
        var reply = Reply.empty(204)
                .with(
                        HeaderNames.ACCESS_CONTROL_ALLOW_METHODS,
                        headers.get(HeaderNames.ACCESS_CONTROL_REQUEST_METHOD).get())
                .with(HeaderNames.ACCESS_CONTROL_MAX_AGE, REMEMBERED);
        return headers.contains(HeaderNames.ACCESS_CONTROL_REQUEST_HEADERS)
                ? reply.with(
                        HeaderNames.ACCESS_CONTROL_ALLOW_HEADERS,
                        headers.get(HeaderNames.ACCESS_CONTROL_REQUEST_HEADERS).values())
                : reply;
    }

    /** Lets an allowed page read a reply, also a refusal. */
    Reply share(Call call, Reply reply) {
        if (origins.isEmpty() || !isShared(call)) {
            return reply;
        }
        var varied = reply.varyingBy("Origin");
        return allows(call)
                ? varied.replacing(
                                HeaderNames.ACCESS_CONTROL_ALLOW_ORIGIN,
                                call.headers().get(HeaderNames.ORIGIN).get())
                        .replacing(HeaderNames.ACCESS_CONTROL_EXPOSE_HEADERS, ANY)
                : varied;
    }
}
