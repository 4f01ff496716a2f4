package kontor.kernel.personal;

import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Another party's words about a person, inside a text of the node. A quotation is encrypted before a run sees it, so
 * the run may copy it anywhere, and is replayed the same after the person is forgotten. Only reads for people decrypt it.
 */
public final class Quotations {
    private static final String OPENING = "[encrypted:";
    private static final Pattern QUOTATION = Pattern.compile(Pattern.quote(OPENING) + "([0-9a-f,]++:[A-Za-z0-9+/]*+)]");

    private Quotations() {}

    /** Returns the quotation that holds the names of keys and, after a colon, a ciphertext. */
    public static String of(String sealed) {
        return OPENING + sealed + "]";
    }

    /** Replaces each quotation in a text with what the function makes of its content. */
    public static String replace(String text, UnaryOperator<String> open) {
        return text.contains(OPENING)
                ? QUOTATION.matcher(text).replaceAll(found -> Matcher.quoteReplacement(open.apply(found.group(1))))
                : text;
    }

    /** Returns a text for places where nothing is decrypted, such as the log. */
    public static String omittedFrom(String text) {
        return replace(text, _ -> "…");
    }
}
