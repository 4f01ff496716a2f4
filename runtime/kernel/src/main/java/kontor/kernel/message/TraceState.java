package kontor.kernel.message;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates {@code tracestate}, the data that other tracing systems attach to a trace
 * (https://www.w3.org/TR/trace-context/#tracestate-header).
 */
final class TraceState {
    private static final Pattern MEMBER = Pattern.compile(
            "[a-z0-9][a-z0-9_*/@-]{0,255}=[\\x20-\\x2b\\x2d-\\x3c\\x3e-\\x7e]{0,255}[\\x21-\\x2b\\x2d-\\x3c\\x3e-\\x7e]");
    private static final int MAX_MEMBERS = 32;
    // The minimum length that W3C asks to be propagated. It is stored with each message.
    private static final int MAX_LENGTH = 512;
    private static final int LARGE_MEMBER = 128;

    private TraceState() {}

    /**
     * Returns the part to propagate, or null if the header is invalid. A header that is too long loses its large
     * members first, then its last ones.
     */
    static @Nullable String valid(String given) {
        var members = new ArrayList<>(Arrays.stream(given.split(","))
                .map(String::strip)
                .filter(member -> !member.isEmpty())
                .toList());
        if (members.isEmpty()
                || members.size() > MAX_MEMBERS
                || !members.stream().allMatch(member -> MEMBER.matcher(member).matches())) {
            return null;
        }
        while (String.join(",", members).length() > MAX_LENGTH) {
            var large = members.stream()
                    .filter(member -> member.length() > LARGE_MEMBER)
                    .reduce((_, later) -> later);
            members.remove(
                    large.map(members::lastIndexOf).orElse(members.size() - 1).intValue());
        }
        return members.isEmpty() ? null : String.join(",", members);
    }
}
