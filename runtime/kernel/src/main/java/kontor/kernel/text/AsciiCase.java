package kontor.kernel.text;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Ignores the case of ASCII letters and of no others, so that the Kelvin sign in a mail address does not pass for a K. */
@ApiStatus.Internal
public final class AsciiCase {
    private AsciiCase() {}

    public static String lower(String text) {
        var lower = new StringBuilder(text.length());
        text.chars().forEach(one -> lower.append((char) (one < 0x80 ? Character.toLowerCase(one) : one)));
        return lower.toString();
    }

    /** Returns all spellings of the beginning of a text, which is as long as {@code most} spellings allow. */
    public static List<String> prefixes(String text, int most) {
        var prefixes = List.of("");
        for (int point : lower(text).codePoints().toArray()) {
            var longer = prefixes.stream()
                    .flatMap(prefix -> spellings(point).map(prefix::concat))
                    .toList();
            if (longer.size() > most) {
                break;
            }
            prefixes = longer;
        }
        return prefixes;
    }

    /** Returns the first spelling of a text that follows another text in the order of code points, or null if none does. */
    public static @Nullable String spellingAfter(String text, String other) {
        var lower = lower(text).codePoints().toArray();
        var upper = IntStream.of(lower).map(AsciiCase::upper).toArray();
        var given = other.codePoints().toArray();
        int shared = 0;
        while (shared < Math.min(lower.length - 1, given.length) && upper(given[shared]) == upper[shared]) {
            shared++;
        }
        for (int i = Math.min(shared, lower.length - 1); i >= 0; i--) {
            int least = i < given.length ? given[i] + 1 : 0;
            if (lower[i] >= least) {
                return new String(given, 0, i)
                        + Character.toString(upper[i] >= least ? upper[i] : lower[i])
                        + new String(upper, i + 1, upper.length - i - 1);
            }
        }
        return null;
    }

    private static int upper(int point) {
        return point < 0x80 ? Character.toUpperCase(point) : point;
    }

    private static Stream<String> spellings(int point) {
        return IntStream.of(point, upper(point)).distinct().mapToObj(Character::toString);
    }
}
