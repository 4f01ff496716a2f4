package kontor.ingress.http;

import io.helidon.http.HeaderNames;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import kontor.ingress.bodies.Bodies;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.Schema;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Problem;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds RFC 9457 problem responses, each with a stable code from {@code docs/errors.md}. */
public final class Problems {
    public static final String TYPE = "application/problem+json";

    private static final Logger LOG = LoggerFactory.getLogger(Problems.class);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final String RETRY_AFTER_SECONDS = "1";

    private static final Map<Integer, String> TITLES = Map.ofEntries(
            Map.entry(400, "Malformed request"),
            Map.entry(401, "Not authenticated"),
            Map.entry(403, "Not allowed"),
            Map.entry(404, "Not found"),
            Map.entry(405, "Method not allowed"),
            Map.entry(409, "Conflict"),
            Map.entry(410, "Deleted"),
            Map.entry(412, "Precondition failed"),
            Map.entry(413, "Too large"),
            Map.entry(414, "Request line too long"),
            Map.entry(415, "Media type not supported"),
            Map.entry(416, "Range not satisfiable"),
            Map.entry(422, "Does not fit"),
            Map.entry(429, "Too many requests"),
            Map.entry(431, "Headers too large"),
            Map.entry(500, "Internal error"),
            Map.entry(501, "Not available yet"),
            Map.entry(502, "The rule's answer is no HTTP response"),
            Map.entry(503, "Not able to take this now"),
            Map.entry(504, "No answer in time"),
            Map.entry(505, "HTTP version not supported"));

    /** The body of a problem; {@code version} is the last one of a deleted entity. RFC 9457 makes the type optional. */
    @Schema(name = "Problem", required = true)
    public record Body(
            @Omitted String type,
            String title,
            int status,
            String detail,
            String code,
            @Omitted @Nullable List<Problem> errors,
            @Omitted @Nullable Long version) {}

    private Problems() {}

    /** Returns the HTTP status of a code. */
    public static int status(String code) {
        return Code.statusOf(code);
    }

    /**
     * Returns the problem for an exception. An internal error is logged under an id, and the response reveals only that
     * id.
     */
    public static Reply of(Throwable failure) {
        if (failure instanceof KontorException known && status(known.code()) != 500) {
            return of(known);
        }
        var id = HexFormat.of().toHexDigits(RANDOM.nextLong());
        LOG.error("error {} while answering a request", id, failure);
        return of(
                Code.INTERNAL_ERROR,
                "something went wrong inside the node; its log has the details under the error id " + id);
    }

    private static Reply of(KontorException known) {
        var problems = known instanceof Refusal refusal ? refusal.problems() : List.<Problem>of();
        return of(status(known.code()), known.code(), String.valueOf(known.getMessage()), problems);
    }

    public static Reply of(Code code, String detail) {
        return of(code.id(), detail);
    }

    /** Returns the problem for a refusal, such as one from a run. */
    public static Reply of(String code, String detail) {
        return of(status(code), code, detail, List.of());
    }

    /** Returns a problem whose detail only repeats its title. */
    public static Reply withoutDetail(String code) {
        return of(code, TITLES.getOrDefault(status(code), "Refused"));
    }

    /**
     * Like {@link #of(String, String)} for a verb about one entity: a business refuses it because of the entity's
     * state.
     */
    public static Reply ofRefusedVerb(String code, String detail) {
        return of(Code.REFUSED_BY_RULE.is(code) ? 409 : status(code), code, detail, List.of());
    }

    public static Reply of(int status, String code, String detail, List<Problem> problems) {
        return of(status, code, detail, problems, null);
    }

    /** Returns the problem for an entity that was deleted in this version. */
    public static Reply ofDeleted(String detail, long version) {
        return of(410, Code.ENTITY_DELETED.id(), detail, List.of(), version);
    }

    private static Reply of(int status, String code, String detail, List<Problem> problems, @Nullable Long version) {
        var title = TITLES.getOrDefault(status, "Refused");
        var errors = problems.isEmpty() ? null : problems;
        var body = new Body("urn:kontor:error:" + code, title, status, detail, code, errors, version);
        var reply = Reply.of(status, TYPE, Bodies.bytes(body));
        return switch (status) {
            case 401 -> reply.with(HeaderNames.WWW_AUTHENTICATE, "Bearer realm=\"kontor\"");
            case 429, 503 -> reply.with(HeaderNames.RETRY_AFTER, RETRY_AFTER_SECONDS);
            default -> reply;
        };
    }
}
