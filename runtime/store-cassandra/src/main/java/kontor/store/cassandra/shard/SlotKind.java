package kontor.store.cassandra.shard;

import org.jspecify.annotations.Nullable;

/** The kind of a row of {@code k_shard}, which defines its columns n, m and body. The codes are stored. */
public enum SlotKind {
    /** The shard's last record (n) and its epoch (m); a second row holds the last position (n). */
    HEAD(0, false),
    /** The sequences of the last envelopes taken from (n) and posted to (m) another shard. */
    LANE(1, false),
    /** The number of a rule's open runs (n), and the number in each state (see {@link RunCounts}). */
    OPEN(2, true),
    /** A rule's schedule. */
    SCHEDULE(3, true),
    /** The number of rows (n) in a bucket of {@code k_due}. */
    DUE(4, false),
    /** An envelope for a shard (n) with its sequence (m). */
    OUTBOX(5, true),
    /** A message that waits for its runs: its position (n) and its type. */
    PENDING(6, true),
    /** A run that is running or blocked: its position (n), its number among its message's runs and whether it is blocked (m). */
    RUN(7, false),
    /** An open {@code each}. */
    EACH(8, true),
    /** A wait for a message, and its slots in {@code k_wait}: among those for its type (n), and at its address (m). */
    WAIT(9, true),
    /** A page of an {@code each}: its open runs (n), its completed and failed runs (m), and the type of its message. */
    PAGE(10, true),
    /** A row of flow control. */
    FLOW(11, true);

    final int code;
    /** Whether rows of this kind have a body. */
    final boolean hasBody;

    SlotKind(int code, boolean hasBody) {
        this.code = code;
        this.hasBody = hasBody;
    }

    /** Returns the kind with this code, or null if there is none. */
    public static @Nullable SlotKind of(int code) {
        return code >= 0 && code < values().length ? values()[code] : null;
    }
}
