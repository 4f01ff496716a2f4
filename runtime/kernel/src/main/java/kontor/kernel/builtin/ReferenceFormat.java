package kontor.kernel.builtin;

import static kontor.sdk.Do.refuse;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes the references of a series of invoices.
 *
 * @param pattern such as {@code RE-#####}; null for {@code SERIES-NUMBER}
 */
record ReferenceFormat(String series, @Nullable String pattern) {
    private static final Pattern FORM = Pattern.compile("[^#\\p{Cntrl}]{0,50}#{1,18}[^#\\p{Cntrl}]{0,50}");

    // Two series with the same references would take each other's numbers.
    ReferenceFormat {
        if (pattern != null && !(FORM.matcher(pattern).matches() && pattern.contains(series))) {
            throw refuse("the series '" + series + "' has the format '" + pattern
                    + "'; expected its name and one row of # for the number, such as " + series + "-#####");
        }
    }

    String of(long number) {
        if (pattern == null) {
            return series + "-" + number;
        }
        int start = pattern.indexOf('#');
        int end = pattern.lastIndexOf('#') + 1;
        var digits = Long.toString(number);
        return pattern.substring(0, start)
                + "0".repeat(Math.max(0, end - start - digits.length()))
                + digits
                + pattern.substring(end);
    }
}
