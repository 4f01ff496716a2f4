package kontor.sdk.builtin;

import java.util.LinkedHashMap;
import java.util.Map;
import kontor.sdk.Allowance;
import kontor.sdk.KontorException;
import kontor.sdk.Noun;
import kontor.sdk.RawBody;
import kontor.sdk.Secret;
import kontor.sdk.StoredFile;
import kontor.sdk.Subject;
import kontor.sdk.Verb;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;

/** A business's own API: {@code ANY /api/{path}} becomes {@code $.API.called}. */
@Noun
public interface API {
    /**
     * A call to the API. For a call through {@code /api}, the account comes from the token. A call that is posted as an
     * event with an account counts as authenticated by the client that posted it.
     *
     * @param account the caller's account
     * @param endpoint the path that was called
     * @param token the bearer token, which is replaced by a hash before anything is stored
     * @param method the HTTP method
     * @param path the path under {@code /api}
     * @param query the query parameters
     * @param headers the request headers, without credentials
     * @param body the request body
     * @param raw the exact bytes of the body; null if there is no body, or if the message has no room for both forms
     */
    @Verb(value = "called", reply = Response.class)
    record Called(
            @Subject @Nullable String account,
            @Nullable String endpoint,
            @Nullable String token,
            @Nullable String method,
            @Nullable String path,
            @Nullable Map<String, String> query,
            @Nullable Map<String, String> headers,
            @Nullable Object body,
            @Nullable RawBody raw) {
        /** Creates a call without the exact bytes of its body. */
        public Called(
                @Nullable String account,
                @Nullable String endpoint,
                @Nullable String token,
                @Nullable String method,
                @Nullable String path,
                @Nullable Map<String, String> query,
                @Nullable Map<String, String> headers,
                @Nullable Object body) {
            this(account, endpoint, token, method, path, query, headers, body, null);
        }

        /** Returns the exact bytes of the body, or an empty array if {@link #raw} is null. */
        public byte[] bytes() {
            return raw == null ? new byte[0] : raw.bytes();
        }

        /**
         * Returns the JSON body as a record. If it does not fit, the rule ends, and the caller gets 400 with a pointer to each field that is
         * missing, unknown or of the wrong type.
         */
        public <T> T as(Class<T> type) {
            return Run.current().requestBody(body, type);
        }

        /** Returns the body as a file, with the request's type and the name in its parameter {@code name}. Refused if {@link #raw} is null. */
        public StoredFile file() {
            if (raw == null) {
                throw new KontorException(
                        Code.FILE_NOT_USABLE,
                        "the request has no file; send its bytes as the body, with their Content-Type");
            }
            return raw.file(
                    query == null ? "" : query.getOrDefault("name", ""),
                    headers == null ? "" : headers.getOrDefault("content-type", ""));
        }
    }

    /**
     * The response to a call.
     *
     * @param status the HTTP status
     * @param headers the response headers
     * @param body the response body: a text, a {@link StoredFile}, a {@code byte[]}, or anything else as JSON
     */
    record Response(
            int status,
            @Nullable Map<String, String> headers,
            @Nullable Object body) {
        /** Tells the node that the body, which is a text in JSON, stands for a {@code file} or for {@code bytes}. It is not sent. */
        public static final String BODY_HEADER = "Kontor-Body";

        public Response {
            if (body instanceof StoredFile || body instanceof byte[]) {
                headers = new LinkedHashMap<>(headers == null ? Map.of() : headers);
                headers.put(BODY_HEADER, body instanceof StoredFile ? "file" : "bytes");
            }
        }

        /** Returns a 200 response with a body. */
        public static Response ok(@Nullable Object body) {
            return new Response(200, null, body);
        }

        /** Returns a response with a status and an error message. */
        public static Response error(int status, String error) {
            return new Response(status, null, Map.of("error", error));
        }

        /** Returns a 401 response, for a call without a valid key or token. */
        public static Response unauthorized() {
            return new Response(
                    401,
                    Map.of("WWW-Authenticate", "Bearer"),
                    Map.of("error", "a valid key is needed: Authorization: Bearer <key>"));
        }

        /** Returns a 429 response with {@code Retry-After} in seconds. */
        public static Response tooManyRequests(Allowance allowance) {
            return new Response(429, headers(allowance), Map.of("error", "Rate limit exceeded"));
        }

        /** Returns a copy with the rate-limit headers of an allowance. */
        public Response with(Allowance allowance) {
            var all = new LinkedHashMap<String, String>();
            if (headers != null) {
                all.putAll(headers);
            }
            all.putAll(headers(allowance));
            return new Response(status, all, body);
        }

        private static Map<String, String> headers(Allowance allowance) {
            var headers = new LinkedHashMap<String, String>();
            headers.put("X-RateLimit-Limit", Long.toString(allowance.limit()));
            headers.put("X-RateLimit-Remaining", Long.toString(allowance.remaining()));
            if (!allowance.allowed()) {
                headers.put(
                        "Retry-After",
                        Long.toString(
                                allowance.retryAfter().plusNanos(999_999_999).toSeconds()));
            }
            return headers;
        }
    }

    /**
     * Generates an API key for an account.
     *
     * @param account the account that owns the key
     */
    @Verb(value = "generateKey", reply = KeyIssued.class)
    record GenerateKey(String account) {}

    /**
     * A new key.
     *
     * @param id the key's id
     * @param key the key, which only the caller that waits for this answer sees
     */
    record KeyIssued(String id, @Secret @Nullable String key) {}
}
