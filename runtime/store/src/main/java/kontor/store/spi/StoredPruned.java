package kontor.store.spi;

import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import kontor.kernel.message.Wire;
import kontor.kernel.port.Pruned;
import kontor.store.journal.PlainJournal;
import org.jetbrains.annotations.ApiStatus;

/** The record of how far messages have been deleted, as a document in a store's journal. */
@ApiStatus.Internal
public record StoredPruned(PlainJournal journal) {
    private static final String NAME = JournalName.PRUNED.text();

    /** Each clean-up writes versions. A few stay for the nodes that are reading them. */
    private static final int KEPT = 32;

    /** Reads the record without blocking. */
    public CompletionStage<Pruned> read() {
        return journal.highest(NAME)
                .thenCompose(highest -> journal.read(NAME, Math.max(1, highest), Long.MAX_VALUE, 2 * KEPT))
                .thenApply(found -> found.isEmpty()
                        ? Pruned.NONE
                        : Wire.read(found.getLast().payload().bytes(), Pruned.class));
    }

    /** Applies a change that can be repeated, and returns the result. Blocks. */
    public Pruned update(UnaryOperator<Pruned> change) {
        var versions = new DocumentVersions<>(journal, NAME, Pruned.class);
        // It ends with a read, because a stalled node may have written a number that was deleted meanwhile.
        while (true) {
            var current = versions.current();
            var before = current.value().orElse(Pruned.NONE);
            var after = change.apply(before);
            if (after.equals(before)) {
                return after;
            }
            if (versions.tryWrite(current.number() + 1, after) && current.number() % KEPT == 0) {
                versions.deleteUpTo(current.number() - KEPT);
            }
        }
    }
}
