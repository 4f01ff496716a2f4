package kontor.node.cli.client;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The path and query of a request. Segments and values are percent-encoded, so ids may contain any character. */
public final class ApiPath {
    private static final String UNRESERVED = "-._~";

    private final StringBuilder text = new StringBuilder();
    private boolean queried;

    private ApiPath() {}

    /** Returns the path with these segments. */
    public static ApiPath of(String... segments) {
        var address = new ApiPath();
        for (var segment : segments) {
            address.text.append('/').append(segment(segment));
        }
        return address;
    }

    /** Returns an entity's path in the long form, which works for every id. */
    public static ApiPath entity(String noun, String id, String... more) {
        var address = of("db", noun, "id", id);
        for (var segment : more) {
            address.text.append('/').append(segment);
        }
        return address;
    }

    /** Adds a query parameter, unless its value is null. */
    public ApiPath with(String name, @Nullable Object value) {
        if (value != null) {
            text.append(queried ? '&' : '?').append(name).append('=').append(encode(value.toString()));
            queried = true;
        }
        return this;
    }

    ApiPath copy() {
        var copy = new ApiPath();
        copy.text.append(text);
        copy.queried = queried;
        return copy;
    }

    // Unescaped, "." and ".." would be resolved as relative path segments.
    private static String segment(String segment) {
        var relative = segment.equals(".") || segment.equals("..");
        return relative ? segment.replace(".", "%2E") : encode(segment);
    }

    private static String encode(String value) {
        var encoded = new StringBuilder();
        for (var octet : value.getBytes(StandardCharsets.UTF_8)) {
            char character = (char) (octet & 0xff);
            var plain = (character >= 'a' && character <= 'z')
                    || (character >= 'A' && character <= 'Z')
                    || (character >= '0' && character <= '9')
                    || UNRESERVED.indexOf(character) >= 0;
            if (plain) {
                encoded.append(character);
            } else {
                encoded.append("%%%02X".formatted((int) character));
            }
        }
        return encoded.toString();
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
