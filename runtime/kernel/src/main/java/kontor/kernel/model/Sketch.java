package kontor.kernel.model;

import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * A summary of a lambda's code, by which an edited body can be told from another body. It is stored with steps.
 *
 * @param bits from the lowest: 16 for a hash of its words in order, one for {@link #picksByIndex}, and one for each word, by its hash
 */
@ApiStatus.Internal
public record Sketch(long bits) {
    private static final int INDEX_BIT = 16;

    /** Takes the constants and the names of the members that the code uses. */
    public static Sketch of(List<String> words, boolean picksByIndex) {
        long bits = (words.hashCode() & 0xffff) | (picksByIndex ? 1L << INDEX_BIT : 0);
        for (var word : words) {
            bits |= Long.MIN_VALUE >>> Math.floorMod(word.hashCode(), Long.SIZE - INDEX_BIT - 1);
        }
        return new Sketch(bits);
    }

    /** Whether the code takes an element from a list or an array. */
    public boolean picksByIndex() {
        return (bits & (1L << INDEX_BIT)) != 0;
    }

    /** Returns the share of the words that both have, or 2 for the same code. */
    public double likeness(Sketch other) {
        return equals(other)
                ? 2
                : (double) Long.bitCount((bits & other.bits) >>> INDEX_BIT)
                        / Math.max(1, Long.bitCount((bits | other.bits) >>> INDEX_BIT));
    }
}
