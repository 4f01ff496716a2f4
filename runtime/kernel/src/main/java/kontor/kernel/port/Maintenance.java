package kontor.kernel.port;

import java.time.Instant;
import java.util.concurrent.CompletionStage;

/** The part of the {@link Store} for long-running background work. */
public interface Maintenance {
    /**
     * Deletes the messages that arrived, and whose runs ended, before an instant, along with those runs. Returns the
     * number of messages. Failed runs are retained longer: see {@link kontor.kernel.run.Retention}.
     */
    CompletionStage<Long> prune(Instant before);

    /** Rebuilds a noun's rows from its events, and returns the number of rows. Reports progress in rows. */
    CompletionStage<Long> rebuild(String noun, java.util.function.LongConsumer progress);

    /** Writes a consistent copy of the whole store to a new file while the node keeps running. */
    CompletionStage<Void> backup(String file);
}
