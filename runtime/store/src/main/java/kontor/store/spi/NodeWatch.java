package kontor.store.spi;

import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import kontor.store.journal.PlainJournal;

/**
 * Tells a command whether nodes are running on a shared store, by watching their {@link NodeSign} from the moment of its creation. Not
 * thread-safe. All calls block.
 */
public final class NodeWatch {
    /** A sign that stays the same for this long is the last one of a node that has stopped. */
    private static final Duration QUIET = NodeSign.PERIOD.multipliedBy(4);

    /** A sign of this age is not watched, whatever the difference between the clocks. */
    private static final Duration LONG_AGO = Duration.ofMinutes(10);

    private final NodeSign sign;
    private final Timing timing;
    private final String first;
    private final Heartbeat heartbeat;

    public NodeWatch(PlainJournal journal) {
        this(journal, Timing.SYSTEM);
    }

    public NodeWatch(PlainJournal journal, Timing timing) {
        this.sign = new NodeSign(journal);
        this.timing = timing;
        this.first = sign.read();
        this.heartbeat = new Heartbeat(timing::elapsed, first);
    }

    /** Returns whether a node of a version with signs has ever run on the store. */
    public boolean hasEverSigned() {
        return !first.isEmpty();
    }

    /** Returns whether a node has signed since the watch began. */
    public boolean hasSeenNode() {
        return !first.equals(sign.read());
    }

    /** Returns whether no node has signed for this long. It does not wait, so call it repeatedly. */
    public boolean isSilentFor(Duration time) {
        return heartbeat.hasStopped(sign.read(), time);
    }

    /** Waits until it is clear whether a node is running, and returns true if one is. */
    public boolean awaitNode() {
        var age = Duration.between(sign.renewedAt().orElse(Instant.EPOCH), timing.now());
        return awaitNode(() -> age.compareTo(LONG_AGO) <= 0);
    }

    /** The same, but waits only while a node {@code isExpected}. */
    public boolean awaitNode(BooleanSupplier isExpected) {
        while (!hasSeenNode() && isExpected.getAsBoolean() && !isSilentFor(QUIET)) {
            timing.pause(NodeSign.PERIOD.dividedBy(4));
        }
        return hasSeenNode();
    }
}
