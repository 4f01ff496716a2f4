package kontor.store.cassandra.shard.read;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.port.PrunePlan;
import kontor.store.cassandra.shard.Position;

/**
 * The minutes of a partition of the message list that pruning has found empty. One failed run retains its partition for
 * a year; without this record, every pass would read all the tombstones around it again. Messages that are held for a wait count as absent
 * until their hold ends.
 */
final class EmptyRanges {
    // Each of these "minutes" has 65.5 seconds.
    private static final int MINUTES = 512;

    private final long first;
    private final long width;
    private final BitSet empty = new BitSet(MINUTES);

    /** The position of the first skipped message of each type. */
    private final Map<String, Long> held = new HashMap<>();

    /** A range of positions, both ends included. */
    record Range(long from, long to) {}

    EmptyRanges(long bucket) {
        this.first = Position.firstOf(bucket);
        this.width = (Position.lastOf(bucket) - first + 1) / MINUTES;
    }

    /** Records that the bucket has no message from one position (included) to another (excluded). */
    synchronized void markEmpty(long from, long before) {
        int start = (int) Math.ceilDiv(from - first, width);
        int end = (int) ((before - first) / width);
        if (start < end) {
            empty.set(start, end);
        }
    }

    /** Returns the ranges before a position that may still have messages, in ascending order. */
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

    /** Returns whether a plan holds a message, and notes it if so. */
    synchronized boolean skipIfHeld(String type, long position, PrunePlan plan) {
        boolean isHeld = isHeld(type, position, plan);
        if (isHeld) {
            held.merge(type, position, Math::min);
        }
        return isHeld;
    }

    synchronized boolean hasHeld() {
        return !held.isEmpty();
    }

    /** Whether a plan still holds all messages that were skipped. */
    synchronized boolean isValidFor(PrunePlan plan) {
        return held.entrySet().stream().allMatch(one -> isHeld(one.getKey(), one.getValue(), plan));
    }

    private static boolean isHeld(String type, long position, PrunePlan plan) {
        return position >= Position.first(plan.cutoff(type));
    }
}
