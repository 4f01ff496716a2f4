package kontor.store.cut;

import java.util.List;
import java.util.Map;

/**
 * A node's message to a backup.
 *
 * @param keys the keys of the writes that have ended since its last report
 * @param state the node's state after those writes
 * @param hold the number of the hold to which the state refers
 * @param epochs the shards that the node owns, with their epochs
 * @param migrations how often the node has begun to change tables
 */
record Report(List<String> keys, State state, int hold, Map<Integer, Long> epochs, long migrations) {
    /** The states of a node. */
    enum State {
        /** It prunes or migrates, and does not know the keys of that work. */
        BUSY,
        /** Writes pass, or some are still in flight. */
        NOTING,
        /** No write is in flight, and all keys are reported. */
        HELD,
        /** The hold lasted until the backup ended it, and the store has confirmed the epochs since. */
        KEPT,
        /** The hold ran out, or the node missed it. */
        LAPSED
    }
}
