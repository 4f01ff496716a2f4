package kontor.ingress.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Headers;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import kontor.ingress.access.Principal;
import kontor.kernel.access.Permission;
import kontor.kernel.access.Rights;
import kontor.kernel.message.Admission;
import kontor.kernel.message.TraceContext;
import kontor.kernel.model.Json;
import kontor.kernel.port.Tracing;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** One HTTP request, as a route's handler sees it. */
public final class Call {
    static final HeaderName IDEMPOTENCY_KEY = HeaderNames.create("Idempotency-Key");
    public static final HeaderName TRACEPARENT = HeaderNames.create(Tracing.HEADER);
    private static final HeaderName TRACESTATE = HeaderNames.create(Tracing.STATE);

    private static final HeaderName FORWARDED_PREFIX = HeaderNames.create("X-Forwarded-Prefix");
    private static final String BEARER = "bearer ";
    private static final Pattern PREFIX = Pattern.compile("(/[A-Za-z0-9._~%-]+)+/?");

    /** The source of the body's bytes. */
    @FunctionalInterface
    public interface Body {
        /** Reads on, up to this many bytes; fewer only at the body's end. */
        byte[] read(int maxBytes) throws IOException;
    }

    private final String method;
    private final List<String> path;
    private final @Nullable String rawQuery;
    private final Headers headers;
    private final Body body;
    private Map<String, String> variables = Map.of();

    private @Nullable Principal principal;
    private Rights rights = Rights.NONE;
    private String remote = "";
    private @Nullable QueryString query;

    public Call(String method, List<String> path, @Nullable String rawQuery, Headers headers, Body body) {
        this.method = method;
        this.path = path;
        this.rawQuery = rawQuery;
        this.headers = headers;
        this.body = body;
    }

    public String method() {
        return method;
    }

    /** The decoded segments of the path. */
    public List<String> path() {
        return path;
    }

    public Headers headers() {
        return headers;
    }

    /** Returns a header's value; null if it is absent. */
    @Nullable
    public String header(HeaderName name) {
        return headers.contains(name) ? HeaderText.of(headers.get(name).get()) : null;
    }

    /** The path under which a proxy serves the node, such as {@code /kontor}; empty at the root. */
    public String prefix() {
        var given = header(FORWARDED_PREFIX);
        return given != null && PREFIX.matcher(given).matches() ? given.replaceFirst("/$", "") : "";
    }

    /** The caller's name; null if the caller is anonymous. */
    @Nullable
    public String by() {
        return principal == null ? null : principal.name();
    }

    /** The authenticated caller; null on a route without credentials. */
    @Nullable
    public Principal principal() {
        return principal;
    }

    public Rights rights() {
        return rights;
    }

    public void caller(@Nullable Principal caller, Rights given) {
        this.principal = caller;
        this.rights = given;
    }

    /** Refuses (KON-1650) a caller who lacks a permission. */
    public void require(Permission permission) {
        if (!rights.has(permission)) {
            throw forbidden(permission.toString());
        }
    }

    public KontorException forbidden(String missing) {
        if (principal != null && principal.kind() == Principal.Kind.ANONYMOUS) {
            return Principal.missingCredential();
        }
        var roles = principal == null || principal.roles().isEmpty()
                ? "no role"
                : "roles: " + String.join(", ", principal.roles());
        return new KontorException(
                Code.NOT_PERMITTED,
                (by() == null ? "the caller" : by()) + " (" + roles + ") is not allowed to do this: it needs " + missing
                        + "; ask an administrator for that permission");
    }

    /** The path variable {@code {noun}}; empty if the route has none. */
    String noun() {
        return variables.getOrDefault("noun", "");
    }

    /** The caller's address. Behind proxies that {@code http.proxies} does not count, it is that of a proxy. */
    public String remote() {
        return remote;
    }

    public void remote(String address) {
        this.remote = address;
    }

    public void variables(Map<String, String> found) {
        this.variables = found;
    }

    /** Returns the value of a path variable. */
    public String variable(String name) {
        var value = variables.get(name);
        if (value == null) {
            throw new IllegalArgumentException("the route has no {" + name + "}");
        }
        return value;
    }

    boolean hasQuery() {
        return rawQuery != null && !rawQuery.isEmpty();
    }

    public QueryString query() {
        if (query == null) {
            query = QueryString.of(rawQuery);
        }
        return query;
    }

    /** The bearer token; null when the request has none. */
    @Nullable
    public String bearerToken() {
        var given = header(HeaderNames.AUTHORIZATION);
        return given != null && given.regionMatches(true, 0, BEARER, 0, BEARER.length())
                ? given.substring(BEARER.length()).strip()
                : null;
    }

    /** Returns the {@code Idempotency-Key}, or null. Refused (KON-1425) if it is not a valid id. */
    @Nullable
    public String idempotencyKey() {
        var key = header(IDEMPOTENCY_KEY);
        if (key != null) {
            Admission.checkId(HeaderText.requireIntact(IDEMPOTENCY_KEY.defaultCase(), key), "");
        }
        return key;
    }

    /**
     * Returns the source of this request's message. Idempotency keys are scoped to their caller, so the same key from
     * two callers identifies two messages. Without a key, or for an anonymous caller, the given source is unchanged.
     */
    public String source(String source) {
        return header(IDEMPOTENCY_KEY) == null ? source : sourceOf(source, by());
    }

    /** Returns the source under which this owner's idempotency keys are stored. */
    public static String sourceOf(String source, @Nullable String owner) {
        return owner == null ? source : source + "/" + UrlPaths.encode(owner);
    }

    /**
     * Returns the caller's {@code traceparent} with its {@code tracestate}, for {@link TraceContext#parse}. Null if the
     * header is absent or repeated.
     */
    @Nullable
    public String traceparent() {
        var single = headers.contains(TRACEPARENT) && headers.get(TRACEPARENT).valueCount() == 1;
        var parent = single ? header(TRACEPARENT) : null;
        return parent == null || !headers.contains(TRACESTATE)
                ? parent
                : TraceContext.said(
                        parent, String.join(",", headers.get(TRACESTATE).allValues()));
    }

    /**
     * Returns the body. Refused (KON-1413) if it exceeds {@code maxBytes}, before it is read if its length is declared.
     */
    public byte[] body(int maxBytes) {
        var declared = headers.contentLength();
        if (declared.isPresent() && declared.getAsLong() > maxBytes) {
            throw tooLarge(maxBytes);
        }
        var bytes = nextBytes(maxBytes + 1);
        if (bytes.length > maxBytes) {
            throw tooLarge(maxBytes);
        }
        return bytes;
    }

    /** Returns this many further bytes of the body, or fewer at its end. Refused (KON-1400) if the client stops before that. */
    public byte[] nextBytes(int count) {
        try {
            return body.read(count);
        } catch (IOException e) {
            throw new KontorException(Code.MALFORMED_REQUEST, String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the body as it arrives, of any size. The stream fails if the client stops before its end. */
    public InputStream stream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                var one = body.read(1);
                return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                var bytes = body.read(length);
                System.arraycopy(bytes, 0, into, offset, bytes.length);
                return bytes.length == 0 && length > 0 ? -1 : bytes.length;
            }
        };
    }

    /** Returns the body as JSON. Refused if it is too large, malformed, or of another media type (KON-1415). */
    public JsonNode json(int maxBytes) {
        return Json.parseWhole(jsonBytes(maxBytes));
    }

    /** Returns a JSON body in UTF-8, whatever its charset. Refused like {@link #json}. */
    public byte[] jsonBytes(int maxBytes) {
        var media = MediaType.of(this);
        media.requireJson();
        return media.utf8(body(maxBytes));
    }

    private static KontorException tooLarge(int maxBytes) {
        return new KontorException(
                Code.BODY_TOO_LARGE, "the body has more than the " + maxBytes + " bytes that are accepted here");
    }
}
