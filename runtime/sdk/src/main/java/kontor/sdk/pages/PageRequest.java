package kontor.sdk.pages;

import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A request for a {@linkplain Pages page}.
 *
 * @param token the end of the link, which anybody may have made up
 * @param isPost whether the visitor has submitted a form with {@code POST}
 * @param fields the fields of that form, or else the parameters of the query
 * @param language the language that the browser prefers; null if it names none
 */
public record PageRequest(
        String token,
        boolean isPost,
        Map<String, String> fields,
        @Nullable Locale language) {
    /** Returns a field without surrounding spaces, or an empty text if it is missing. */
    public String field(String name) {
        return fields.getOrDefault(name, "").strip();
    }
}
