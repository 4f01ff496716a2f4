package kontor.node.transfer;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import kontor.kernel.message.Ids;
import org.jspecify.annotations.Nullable;

/**
 * Finds duplicate ids, or values of a unique field, in memory that does not grow with the file: the first pass records the hashes that occur more
 * than once, and the second remembers only the ids with one of those hashes.
 */
final class RepeatedIds {
    private static final int BITS = 1 << 26;
    private static final int MAX_KEPT = 64;

    private final BitSet seen = new BitSet();
    private final Set<Integer> suspects = new HashSet<>();
    private final Map<String, Long> lines = new HashMap<>();

    /** The first pass. */
    void see(String id) {
        int hash = hash(id);
        if (seen.get(hash)) {
            suspects.add(hash);
        }
        seen.set(hash);
    }

    /** Returns false if the first pass has certainly not seen the id. */
    boolean mayHave(String id) {
        return seen.get(hash(id));
    }

    private static int hash(String id) {
        return Ids.shard(id, BITS);
    }

    /** The second pass. Returns the line on which the id first occurred, or null if this is its first occurrence. */
    @Nullable
    Long before(String id, long line) {
        return suspects.contains(hash(id))
                ? lines.putIfAbsent(id.length() <= MAX_KEPT ? id : Ids.hash(id), line)
                : null;
    }
}
