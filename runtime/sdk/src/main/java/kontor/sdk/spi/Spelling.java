package kontor.sdk.spi;

import java.util.List;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * A type whose values have several texts. A text is stored as it was given, and compared by its {@link #key}. The key is
 * defined by replacements alone, so that a database can compute it too.
 */
@ApiStatus.Internal
public enum Spelling {
    /** The key is the language tag in lower case. */
    LOCALE(
            // Java writes the script last: zh_TW_#Hant.
            new Rewrite("^([a-z]*)-([a-z]{2}|[0-9]{3})?(-[^#]*)?-#([a-z]{4})(-.*)?$", "$1-$4-$2$3$5"),
            // Java, and the TypeScript client, put a variant that no tag allows among the private subtags.
            new Rewrite("#|-x-l?variant(?=-)|-+(?=-|$)|^und(?=-|$)", ""),
            // Java reads these withdrawn codes as their successors.
            new Rewrite("^iw(?=-|$)", "he"),
            new Rewrite("^in(?=-|$)", "id"),
            new Rewrite("^ji(?=-|$)", "yi")),
    /** The key is the code in lower case. */
    CURRENCY;

    @SuppressWarnings("ImmutableEnumChecker") // The list and its patterns are immutable.
    private final List<Rewrite> rewrites;

    Spelling(Rewrite... rewrites) {
        this.rewrites = List.of(rewrites);
    }

    /** A replacement of all matches, in the syntax that Java and PostgreSQL share. */
    public record Rewrite(Pattern pattern, String replacement) {
        Rewrite(String pattern, String replacement) {
            this(Pattern.compile(pattern), replacement);
        }
    }

    /** Returns the replacements that turn a {@linkplain #folded folded} text into its key. */
    public List<Rewrite> rewrites() {
        return rewrites;
    }

    /** Returns a text, or a part of one, in lower case and with hyphens for underscores. */
    public static String folded(String text) {
        var folded = new StringBuilder(text.length());
        // A database changes the case of ASCII letters only.
        text.chars().forEach(one -> folded.append((char) (one < 0x80 ? Character.toLowerCase(one) : one)));
        return folded.toString().replace('_', '-');
    }

    /** Returns the text that all spellings of a value share. */
    public String key(String text) {
        var key = folded(text);
        if (isLanguageAndCountry(key)) {
            return key;
        }
        for (var rewrite : rewrites) {
            key = rewrite.pattern().matcher(key).replaceAll(rewrite.replacement());
        }
        return key;
    }

    // A scan computes a key for each row, and nearly all are like de-ch, which no replacement changes.
    private static boolean isLanguageAndCountry(String text) {
        return (text.length() == 2 || (text.length() == 5 && text.indexOf('-') == 2 && text.lastIndexOf('-') == 2))
                && text.charAt(1) != '-'
                && text.indexOf('#') < 0
                && text.charAt(0) != 'i'
                && text.charAt(0) != 'j';
    }
}
