package kontor.store.cassandra;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * The minutes of a partition of the message list in which pruning has found nothing left. One failed run keeps its partition for a
 * year; without this, every pass would read all tombstones around it again.
 */
final class EmptyRanges {
    // Of 65.5 seconds each.
    private static final int MINUTES = 512;

    private final long first;
    private final long width;
    private final BitSet empty = new BitSet(MINUTES);

    /** Positions, both ends included. */
    record Range(long from, long to) {}

    EmptyRanges(long bucket) {
        this.first = Position.firstOf(bucket);
        this.width = (Position.lastOf(bucket) - first + 1) / MINUTES;
    }

    /** Notes that there is no message from one position of the bucket up to another, which is not included. */
    synchronized void markEmpty(long from, long before) {
        int start = (int) Math.ceilDiv(from - first, width);
        int end = (int) ((before - first) / width);
        if (start < end) {
            empty.set(start, end);
        }
    }

    /** Where messages before a position may be left, in ascending order. */
    synchronized List<Range> remaining(long before) {
        var left = new ArrayList<Range>();
        int start = empty.nextClearBit(0);
        while (start < MINUTES && first + start * width < before) {
            int next = empty.nextSetBit(start);
            int end = next < 0 ? MINUTES : next;
            left.add(new Range(first + start * width, Math.min(before - 1, first + end * width - 1)));
            start = empty.nextClearBit(end);
        }
        return left;
    }
}
