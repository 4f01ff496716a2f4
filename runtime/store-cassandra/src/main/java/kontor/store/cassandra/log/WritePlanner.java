package kontor.store.cassandra.log;

import java.util.List;
import java.util.concurrent.CompletionStage;
import kontor.kernel.port.Write;

/**
 * Turns a shard's writes into row changes. Each ownership of the shard has its own planner, so the planner's cache is
 * accurate: no other node changes the rows in the meantime. Used by one batch at a time.
 */
public interface WritePlanner {
    /** Reads the data that is needed to plan these writes and is not cached. */
    CompletionStage<Void> prepare(List<Write> writes);

    /**
     * Returns the changes for a write, given the writes planned before it. A write that is out of order is refused with
     * KON-3009, and leaves the cache unchanged.
     */
    List<CqlChange> plan(Write write);
}
