package kontor.ingress;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One call of the API.
 *
 * @param method the HTTP method, {@code *} for any
 * @param pattern the path, as {@code /db/{noun}/{id}}; {@code {rest...}} at the end takes all that follows
 * @param doc what it does, and its documentation
 * @param handler what carries it out
 * @param access the permission that a caller must have
 */
record Route(String method, String pattern, Doc doc, Handler handler, RequiredAccess access) {
    /** The same route for callers with another permission. */
    Route needs(RequiredAccess other) {
        return new Route(method, pattern, doc, handler, other);
    }

    /** Refuses (KON-1650) a caller who lacks the permission. */
    void authorize(Call call) {
        var missing = access.missing(call.rights(), call.noun());
        if (missing != null) {
            throw call.forbidden(missing);
        }
    }

    /** Carries out a call. */
    @FunctionalInterface
    interface Handler {
        Reply handle(Call call) throws Exception;
    }

    /**
     * What the API's description says.
     *
     * @param summary one line
     * @param parameters names of query parameters and headers, which {@link Parameter} knows
     * @param body the schema of the request's body, null when it takes none
     * @param status the status of success
     * @param response the schema of the answer, null when it has no JSON
     */
    record Doc(
            String summary,
            List<String> parameters,
            @Nullable String body,
            int status,
            @Nullable String response) {}

    /** The areas whose addresses take any query: probes and browsers add one, and a business has its own. */
    private static final Set<String> ANY_QUERY =
            Set.of("", "api", "console", "health", "metrics", "openapi.json", "webhooks");

    /** Refuses a query parameter that this call does not have. */
    void checkQuery(Call call) {
        if (call.hasQuery() && !ANY_QUERY.contains(call.path().getFirst())) {
            call.query()
                    .refuseUnknown(doc.parameters().stream()
                            .filter(Parameter::isQuery)
                            .map(Parameter::nameOf)
                            .toList());
        }
    }

    static Route get(String pattern, String summary, String response, Handler handler, String... parameters) {
        return of("GET", pattern, new Doc(summary, List.of(parameters), null, 200, response), handler);
    }

    /** Returns a route for administrators, unless {@link #needs} says otherwise. */
    static Route of(String method, String pattern, Doc doc, Handler handler) {
        return new Route(method, pattern, doc, handler, RequiredAccess.ADMINISTER);
    }
}
