package kontor.sdk.api;

import java.util.List;
import java.util.Map;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.spi.Run;
import org.jspecify.annotations.Nullable;

/**
 * The response to {@code api.fetch}.
 *
 * @param status the HTTP status
 * @param headers the response headers, with lower-case names
 * @param body the parsed JSON if the response was JSON, null if it was empty, and a string otherwise
 */
public record Fetched(
        int status, Map<String, String> headers, @Nullable Object body) {
    /**
     * Reads the body as a record, ignoring members that the record does not have. Refused (KON-2422) if the body does
     * not fit.
     */
    public <T> T as(Class<T> type) {
        return Run.current().read(body, type);
    }

    /** Reads the body as a list of records. Refused (KON-2422) if it does not fit. */
    public <T> List<T> list(Class<T> element) {
        return Run.current().readAll(body, element);
    }

    /**
     * Splits the body into its elements, so that each can be read separately and one bad element does not spoil the
     * others. Refused (KON-2422) if the body is not a list.
     */
    public List<Fetched> items() {
        if (!(body instanceof List<?> list)) {
            throw new KontorException(
                    Code.VALUE_MISFIT, "expected a list, got " + (body == null ? "nothing" : "something else"));
        }
        return list.stream().map(one -> new Fetched(status, headers, one)).toList();
    }

    /** Returns the body as a string, which is empty if there is no body. */
    public String text() {
        return body == null ? "" : String.valueOf(body);
    }
}
