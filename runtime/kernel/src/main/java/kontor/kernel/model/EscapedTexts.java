package kontor.kernel.model;

import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the JSON of the last long strings. A text such as a mail's body is measured and written about ten times on its way through the
 * steps, the event and the row, and each time is the same object. Threads share it without locks, since an entry is immutable and may be lost.
 */
final class EscapedTexts {
    private static final int SHORTEST = 256;
    private static final int LONGEST = 16 * 1024;
    private static final int PLACES = 256;

    private static final @Nullable Escaped[] JSON = new Escaped[PLACES];
    private static final @Nullable Measured[] SIZES = new Measured[PLACES];

    private record Escaped(String text, String json) {}

    private record Measured(String text, long bytes) {}

    private EscapedTexts() {}

    static boolean isWorthKeeping(String text) {
        return text.length() >= SHORTEST && text.length() <= LONGEST;
    }

    static String json(String text, UnaryOperator<String> escape) {
        int place = placeOf(text);
        var known = JSON[place];
        if (known == null || !known.text.equals(text)) {
            known = new Escaped(text, escape.apply(text));
            JSON[place] = known;
        }
        return known.json;
    }

    static long bytes(String text, ToLongFunction<String> measure) {
        int place = placeOf(text);
        var known = SIZES[place];
        if (known == null || !known.text.equals(text)) {
            known = new Measured(text, measure.applyAsLong(text));
            SIZES[place] = known;
        }
        return known.bytes;
    }

    // A string computes its hash code once, with vector instructions.
    private static int placeOf(String text) {
        int hash = text.hashCode();
        return (hash ^ (hash >>> 16)) & (PLACES - 1);
    }
}
