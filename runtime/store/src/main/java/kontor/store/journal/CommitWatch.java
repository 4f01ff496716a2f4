package kontor.store.journal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Notices that a database has lost commits on which this process relies, as when a standby that is behind is promoted, or a backup is
 * restored. Anything that the process remembers may then be wrong, so the database refuses it until it is opened again. Internal.
 */
public interface CommitWatch {
    /** The watch of a storage that cannot go back while it is open, or cannot tell. */
    CommitWatch NONE = new CommitWatch() {};

    /** Completes with a description of the loss. */
    default CompletionStage<String> lost() {
        return new CompletableFuture<>();
    }

    /** Asks the database now. Blocks, and is refused with KON-3807 if commits are lost. */
    default void check() {}
}
