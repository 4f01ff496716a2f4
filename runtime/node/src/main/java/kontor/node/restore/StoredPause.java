package kontor.node.restore;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import kontor.kernel.port.KnownPauses;
import kontor.kernel.port.NodePause;
import kontor.kernel.port.RulePauses;
import kontor.pekko.PekkoNode;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.DocumentVersions;
import kontor.store.spi.DocumentVersions.Version;
import kontor.store.spi.JournalDocument;
import kontor.store.spi.JournalName;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the pause in the store's journal, so that it outlasts the process and holds for every node. Each change is an
 * entry, which only one node can append.
 */
public final class StoredPause implements NodePause, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StoredPause.class);
    private static final Duration POLL = Duration.ofSeconds(1);
    /** A node of a cluster relies on a read for this long after it began. All versions in a cluster must agree on it. */
    private static final Duration LEASE = Duration.ofSeconds(5);
    /** Allows for clocks that run at different speeds, and for the duration of a poll. */
    private static final Duration MARGIN = Duration.ofMillis(500);
    /** Reads overlap, so that one dead connection does not let the lease expire. */
    private static final int MOST_READS = 4;

    private final PlainJournal journal;
    private final AbandonedList list;
    private final InstantSource clock;
    private volatile Version<State> ofNode = new Version<>(0, State.NEVER);
    private volatile @Nullable Thread follower;
    private volatile StagingCalls calls = StagingCalls.UNLIMITED;
    private volatile Reading last = new Reading(RulePauses.NONE, System.nanoTime());
    private volatile @Nullable Throwable failure;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    private record Reading(RulePauses rules, long beganNanos) {
        boolean hasExpired() {
            return System.nanoTime() - beganNanos >= LEASE.toNanos();
        }
    }

    /** Reads the pause. Blocks. */
    public StoredPause(JournalStore store, InstantSource clock) {
        this.journal = store.plain();
        this.list = new AbandonedList(store);
        this.clock = clock;
        read();
    }

    /** Returns the pause of a starting node, which follows the other nodes if there are any. Blocks. */
    public static StoredPause ofNode(JournalStore store, boolean startsPaused, boolean clustered) {
        var pause = new StoredPause(store, PekkoNode.CLOCK);
        if (startsPaused) {
            pause.pause(Cause.START);
        }
        if (pause.state().paused()) {
            LOG.warn(
                    "{} the node is paused: no rule, schedule or delivery runs until ./kontor resume",
                    Code.NODE_PAUSED);
        }
        pause.rules()
                .paused()
                .forEach(rule -> LOG.warn(
                        "{} the rule {} is paused until ./kontor resume --rule {}", Code.RULE_PAUSED, rule, rule));
        if (clustered) {
            pause.follow();
        }
        return pause;
    }

    @Override
    public State state() {
        return ofNode.value();
    }

    /** Switches external calls off. Call it before the shards start. */
    public void limitCalls(StagingCalls limits) {
        calls = limits;
    }

    @Override
    public @Nullable String refusalOfCall(String connector, String operation) {
        return calls.refusalOf(connector, operation);
    }

    /** Pauses the store. Blocks. */
    void pause(Cause cause) {
        change(new State(true, cause, clock.instant(), null));
    }

    @Override
    public State resume(@Nullable String by) {
        return change(new State(false, null, clock.instant(), by));
    }

    @Override
    public KnownPauses known() {
        var reading = last;
        boolean isStale = follower != null && reading.hasExpired();
        // Not left to the follower, which may be stuck in its read.
        if (isStale && hasWarned.compareAndSet(false, true)) {
            LOG.warn(
                    "{} this node has not read the pauses for {} seconds, and holds its runs until it has; check its connection to the store: {}",
                    Code.PAUSES_STALE,
                    LEASE.toSeconds(),
                    Objects.toString(failure, "the store is slow or unreachable, or this process was stalled"));
        }
        return new KnownPauses(reading.rules(), isStale);
    }

    @Override
    public RulePauses changeRules(UnaryOperator<RulePauses> change) {
        RulePauses changed;
        try {
            changed = storedRules().update(change);
        } finally {
            // A write that has failed may have been stored.
            read();
        }
        if (follower != null) {
            // After the lease, each node has read the change or holds its runs. A late resumption does no harm.
            awaitOtherNodes((changed.holdsAny() ? LEASE : POLL).plus(MARGIN));
        }
        return changed;
    }

    private static void awaitOtherNodes(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KontorException(
                    Code.NODE_UNAVAILABLE,
                    "the change is stored, but this node is stopping before all others follow it; repeat the request");
        }
    }

    private JournalDocument<RulePauses> storedRules() {
        return new JournalDocument<>(journal, JournalName.RULE_PAUSES.text(), RulePauses.class, RulePauses.NONE);
    }

    @Override
    public Listing abandoned(long after, int limit) {
        return list.read(after, limit);
    }

    private State change(State next) {
        while (true) {
            read();
            var before = ofNode;
            if (!changes(before.value(), next)) {
                return before.value();
            }
            if (versions().tryWrite(before.number() + 1, next)) {
                adopt(new Version<>(before.number() + 1, next));
                return next;
            }
        }
    }

    // A paused start on a restored store keeps the restore as the cause.
    private static boolean changes(State state, State next) {
        return state.paused() != next.paused() || next.cause() == Cause.RESTORE;
    }

    private void read() {
        versions().newerThan(ofNode.number()).ifPresent(this::adopt);
        long began = System.nanoTime();
        adopt(new Reading(storedRules().read(), began));
    }

    private synchronized void adopt(Version<State> version) {
        if (version.number() > ofNode.number()) {
            ofNode = version;
        }
    }

    private synchronized void adopt(Reading reading) {
        if (reading.beganNanos() - last.beganNanos() >= 0) {
            last = reading;
            failure = null;
        }
    }

    private DocumentVersions<State> versions() {
        return new DocumentVersions<>(journal, JournalName.PAUSE, State.class);
    }

    /** Follows the changes that other nodes make, until closed. */
    private void follow() {
        var reads = new Semaphore(MOST_READS);
        follower = Thread.ofVirtual().name("pause").start(() -> {
            try {
                while (true) {
                    Thread.sleep(POLL);
                    reads.acquire();
                    Thread.startVirtualThread(() -> {
                        try {
                            refresh();
                        } finally {
                            reads.release();
                        }
                    });
                }
            } catch (InterruptedException e) {
                LOG.debug("the pause is not followed any further");
            }
        });
    }

    private void refresh() {
        var before = state();
        try {
            read();
        } catch (RuntimeException e) {
            failure = e;
            LOG.debug("the pauses cannot be read", e);
        }
        if (!last.hasExpired() && hasWarned.getAndSet(false)) {
            LOG.info("the pauses are read again, and this node's runs continue");
        }
        if (state().paused() != before.paused()) {
            LOG.info(state().paused() ? "another node has paused the cluster" : "the cluster is resumed");
        }
    }

    @Override
    public void close() {
        var thread = follower;
        if (thread != null) {
            thread.interrupt();
        }
    }
}
