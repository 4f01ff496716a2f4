package kontor.node.restore;

import java.nio.file.Path;
import java.util.function.Consumer;
import kontor.kernel.port.NodePause;
import kontor.node.JournalKeyRing;
import kontor.pekko.PekkoNode;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import org.jspecify.annotations.Nullable;

/** Recognizes a store as a copy of another, and pauses it so that it does not repeat the work of its original. All calls block. */
public final class Copies {
    private final JournalStore store;
    private final Timelines timelines;
    private final Consumer<String> warn;

    /** Takes the store beneath the encryption. Warnings go to {@code warn}, a line at a time. */
    public Copies(JournalStore store, Path folder, Consumer<String> warn) {
        this.store = store;
        this.timelines = new Timelines(store, () -> JournalKeyRing.keys(store).ring(), folder, PekkoNode.CLOCK, warn);
        this.warn = warn;
    }

    /**
     * Returns how the store shows to be a copy that is not recorded as one yet, or null. The data of an earlier version is not
     * paused, wherever it is first opened.
     */
    public @Nullable String evidence() {
        var identity = Identity.find(store.plain()).orElse(null);
        if (identity == null) {
            return null;
        }
        return identity.isElsewhere(store.databaseIds())
                ? "it is in another database than at its last start"
                : timelines.evidenceOfCopy();
    }

    /** Whether the store has no identity yet, and is a snapshot, a copied folder or a dump. It may be a rehearsal of an upgrade, or the upgrade. */
    public boolean isOfEarlierVersion() {
        return Identity.find(store.plain()).isEmpty() && (timelines.evidenceOfCopy() != null || store.isUnusedDump());
    }

    /** Pauses the store, and records it as a copy unless another node has changed its identity since {@code seen}. */
    public void recognize(Identity seen, String evidence) {
        // In this order, so that a crash never leaves a recorded copy that runs, or that gives out the ids of its
        // original.
        pause();
        if (timelines.unnoticedRestore() == null) {
            timelines.declareRestore("or copied, since " + evidence);
        }
        Identity.change(
                store.plain(),
                now -> now.owner().equals(seen.owner())
                        ? now.renewed(Identity.Role.COPY).in(store.databaseIds())
                        : now);
        warn.accept(Code.STORE_IS_COPY + " this store is a copy, because " + evidence
                + ". It is paused, and cannot change the backup, files or keys of its original. Stop its nodes, then run"
                + " ./kontor use-as staging or ./kontor use-as production; see docs/copies.md");
    }

    /** Pauses the store, and begins a new timeline in it. */
    public void declare() {
        pause();
        timelines.declareRestore();
    }

    private void pause() {
        new StoredPause(store, PekkoNode.CLOCK).pause(NodePause.Cause.RESTORE);
    }
}
