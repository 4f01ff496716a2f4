package kontor.store.embedded.backup;

import java.util.List;

/**
 * Says where a timeline ends, so that a missing piece never looks like the end. A claim of the backup has the same form.
 *
 * @param written changes with each heartbeat while the writer lives
 * @param closed whether the writer has stopped cleanly, with everything shipped
 * @param heartbeat the time between two heads of an idle writer; 0 in a claim, and in a head of version 0.2.0
 */
record Head(
        Timeline timeline, Writer writer, End end, Retained retained, long written, boolean closed, long heartbeat) {
    private static final long SHORTEST_HEARTBEAT = 2 * Micros.SECOND;
    private static final long DELAY = 3 * Micros.SECOND;

    Head(Timeline timeline, Writer writer, End end, Retained retained, long written, boolean closed) {
        this(timeline, writer, end, retained, written, closed, 0);
    }

    /**
     * An unbroken sequence of changes.
     *
     * @param number that of the writer who began it
     * @param id random, and in each of its pieces
     * @param store the random id that a store shares with its copies
     * @param previous the number of the timeline before it, or 0
     * @param restored whether it began with a restore; otherwise changes before it may be unrecorded
     */
    record Timeline(long number, long id, String store, long begun, long previous, boolean restored) {}

    /** The holder of a claim: its number, its session, and the identity of its data folder. */
    record Writer(long number, long session, String folder) {}

    /**
     * The last change that was shipped.
     *
     * @param chain the hash of its piece
     * @param complete no change up to this time is lacking
     */
    record End(long position, long session, String chain, long complete) {}

    /** The timeline's bases, oldest first, and the number of the oldest timeline that is retained. */
    record Retained(List<Base> bases, long floor) {}

    /** A copy of the tables, which were at this position at this time. */
    record Base(long position, long time) {}

    Head with(End end, Retained retained, long written, boolean closed) {
        return new Head(timeline, writer, end, retained, written, closed, heartbeat);
    }

    Head beating(long heartbeat) {
        return new Head(timeline, writer, end, retained, written, closed, heartbeat);
    }

    /** Returns the time after which the writer is taken for dead, unless it has replaced this head. */
    long silence() {
        return Math.max(heartbeat, SHORTEST_HEARTBEAT) + DELAY;
    }

    boolean hasBase() {
        return !retained.bases().isEmpty();
    }
}
