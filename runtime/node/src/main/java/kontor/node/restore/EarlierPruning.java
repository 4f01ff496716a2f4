package kontor.node.restore;

import static kontor.kernel.port.Futures.await;

import java.time.Duration;
import java.time.Instant;
import kontor.kernel.port.Pruned;
import kontor.kernel.port.Store;
import kontor.pekko.PekkoNode;
import kontor.sdk.KontorException;
import kontor.store.journal.JournalStore;
import kontor.store.spi.NodeSign;
import org.jetbrains.annotations.ApiStatus;

/** Accounts for the nodes of versions before 0.4.0, which delete messages without a record; see docs/internals/retention.md. Calls block. */
@ApiStatus.Internal
public record EarlierPruning(JournalStore store) {

    /** Whether such a node may have run since the record last accounted for one. A start wipes out the evidence. */
    public boolean isPossible() {
        return await(store.pruned()).unrecorded() == null
                || !Timelines.lastNodeRecordsPruning(store.plain())
                || (store.shared() && new NodeSign(store.plain()).isOfEarlierVersion());
    }

    /** Returns {@link #isPossible}, and saves the evidence. A missing record is left to a start that succeeds, which lists the runs. */
    public boolean noteBeforeStart(Duration retention) {
        boolean isPossible = isPossible();
        if (isPossible && await(store.pruned()).unrecorded() != null) {
            // The node's own clock has not been checked yet.
            record(store.serverTime().orElseGet(PekkoNode.CLOCK::instant).minus(retention));
        } else if (isPossible && isNew()) {
            record(Instant.EPOCH);
        }
        return isPossible;
    }

    private boolean isNew() {
        return Timelines.findStore(store.plain()).isEmpty()
                && await(store.messages(null, null, 1, null)).items().isEmpty();
    }

    /** Like {@link #record}, unless this start has found the store new. */
    public Pruned recordAfterStart(Instant before) {
        var pruned = await(store.pruned());
        return Instant.EPOCH.equals(pruned.unrecorded()) ? pruned : record(before);
    }

    /** Records that any message before an instant may be gone, and returns the record. */
    public Pruned record(Instant before) {
        try {
            return store.recordPruned(pruned -> pruned.unknownBefore(before));
        } catch (KontorException e) {
            // A node with a full disk still serves reads.
            if (!Store.lacksRoom(e)) {
                throw e;
            }
            return await(store.pruned()).unknownBefore(before);
        }
    }
}
