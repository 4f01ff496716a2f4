package kontor.kernel.text;

import java.text.Normalizer;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * Removes case and accents from text. Each code point is folded on its own, so that a database can do the same with a regular expression.
 * The marks of scripts other than Latin, Greek and Cyrillic distinguish letters, and stay.
 */
@ApiStatus.Internal
public final class Folding {
    /** The first of the combining diacritical marks, which fold to nothing. */
    public static final int FIRST_MARK = 0x300;

    /** The last of those marks. */
    public static final int LAST_MARK = 0x36f;

    /** The letters that Unicode does not decompose, but that people type without their stroke or as two. */
    private static final Map<String, String> SPELLED =
            Map.of("ß", "ss", "æ", "ae", "œ", "oe", "þ", "th", "ø", "o", "ł", "l", "đ", "d", "ð", "d", "ħ", "h");

    private Folding() {}

    public static String of(String text) {
        var folded = new StringBuilder(text.length());
        text.codePoints().forEach(point -> {
            if (point < 0x80) {
                folded.append((char) Character.toLowerCase(point));
            } else {
                folded.append(of(point));
            }
        });
        return folded.toString();
    }

    public static String of(int point) {
        if (isMark(point)) {
            return "";
        }
        var parts = Normalizer.normalize(Character.toString(point), Normalizer.Form.NFD);
        int base = parts.codePoints().skip(1).allMatch(Folding::isMark) ? parts.codePointAt(0) : point;
        // Through upper case, because a letter may have two lower-case forms, as sigma does.
        var lower = Character.toString(Character.toLowerCase(Character.toUpperCase(base)));
        return SPELLED.getOrDefault(lower, lower);
    }

    private static boolean isMark(int point) {
        return point >= FIRST_MARK && point <= LAST_MARK;
    }
}
