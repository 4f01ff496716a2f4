package kontor.node.config;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Detects quotes that were meant to delimit a value but became part of it. */
final class Quotes {
    private static final String TYPOGRAPHIC = "“”„‟«»‘’‚‹›";
    /** A text that begins and ends with the same straight quote. */
    private static final Pattern AROUND = Pattern.compile("(['\"`]).*\\1", Pattern.DOTALL);

    private Quotes() {}

    /** Returns the problem with a value from the configuration file, or null if there is none. */
    static @Nullable String problem(String value) {
        if (around(value)) {
            return "is " + value + " with these quotes; write \"straight double quotes\" around it, or none";
        }
        if (value.chars().anyMatch(Character::isISOControl)) {
            return "has a tab, a line break or another control character; in quotes write / or \\\\ for a backslash";
        }
        return null;
    }

    /** Returns whether a value is enclosed in quotes. */
    static boolean around(String value) {
        return value.length() > 1
                && (AROUND.matcher(value).matches()
                        || TYPOGRAPHIC.indexOf(value.charAt(0)) >= 0
                                && TYPOGRAPHIC.indexOf(value.charAt(value.length() - 1)) >= 0);
    }
}
