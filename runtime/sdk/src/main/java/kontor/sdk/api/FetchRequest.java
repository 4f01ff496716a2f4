package kontor.sdk.api;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request for {@code api.fetch}.
 *
 * @param url an {@code http} or {@code https} URL
 * @param method the HTTP method
 * @param headers the request headers. Requests are recorded, so credentials belong in the node's configuration, not
 *     here
 * @param body the body: a string or the content of a {@link kontor.sdk.StoredFile} is sent as it is, anything else as JSON
 * @param timeout the time limit for the whole exchange, at most 10 minutes; null for the node's setting, by default 30
 *     seconds
 */
public record FetchRequest(
        String url,
        String method,
        Map<String, String> headers,
        @Nullable Object body,
        @Nullable Duration timeout) {
    /** Returns a {@code GET} request. */
    public static FetchRequest get(String url) {
        return new FetchRequest(url, "GET", Map.of(), null, null);
    }

    /** Returns a {@code POST} request. */
    public static FetchRequest post(String url, Object body) {
        return new FetchRequest(url, "POST", Map.of(), body, null);
    }

    /** Returns a copy with one more header. */
    public FetchRequest header(String name, String value) {
        var more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new FetchRequest(url, method, more, body, timeout);
    }

    /** Returns a copy with another timeout. */
    public FetchRequest within(Duration limit) {
        return new FetchRequest(url, method, headers, body, limit);
    }
}
