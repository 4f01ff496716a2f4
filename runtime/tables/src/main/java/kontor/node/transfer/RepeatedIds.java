package kontor.node.transfer;

import java.util.BitSet;
import kontor.kernel.message.Ids;
import org.jspecify.annotations.Nullable;

/**
 * Finds duplicate ids, or values of a unique field, in memory that grows only with their number: the first pass records
 * the short hashes that occur more than once, and the second keeps a long hash and the line of the ids with one of those.
 */
final class RepeatedIds {
    private static final int BITS = 1 << 26;

    private final BitSet seen = new BitSet();
    private final BitSet suspects = new BitSet();
    /** A hash table of pairs, a hash and a line: a file may repeat millions of ids. */
    private long[] lines = new long[1024];

    private int size;

    /** The first pass. */
    void see(String id) {
        int hash = hash(id);
        if (seen.get(hash)) {
            suspects.set(hash);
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
        if (!suspects.get(hash(id))) {
            return null;
        }
        long key = Long.parseUnsignedLong(Ids.hash(id), 0, 16, 16);
        int at = place(key);
        if (lines[at + 1] != 0) {
            return lines[at + 1];
        }
        lines[at] = key;
        lines[at + 1] = line;
        if (++size * 8L > lines.length * 3L) {
            grow();
        }
        return null;
    }

    private int place(long key) {
        int mask = lines.length - 2;
        int at = (int) key & mask;
        while (lines[at + 1] != 0 && lines[at] != key) {
            at = (at + 2) & mask;
        }
        return at;
    }

    private void grow() {
        var old = lines;
        lines = new long[old.length * 2];
        for (int i = 0; i < old.length; i += 2) {
            if (old[i + 1] != 0) {
                System.arraycopy(old, i, lines, place(old[i]), 2);
            }
        }
    }
}
