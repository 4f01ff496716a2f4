package kontor.kernel.port;

import java.time.Instant;
import java.util.concurrent.CompletionStage;

/** The part of the {@link Store} for long work beside the business. */
public interface Maintenance {
    /**
     * Deletes messages that came, and whose runs ended, before an instant, with those runs; answers how many messages.
     * Failed runs stay longer, see {@link kontor.kernel.run.Retention}.
     */
    CompletionStage<Long> prune(Instant before);

    /** Makes a noun's rows anew from its events; answers how many rows. Reports progress in rows. */
    CompletionStage<Long> rebuild(String noun, java.util.function.LongConsumer progress);

    /** Writes a consistent copy of the whole store to a new file while the node goes on. */
    CompletionStage<Void> backup(String file);
}
