package kontor.node.move;

import static kontor.kernel.port.Futures.await;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import kontor.store.spi.NodeSign;
import kontor.store.spi.NodeWatch;
import kontor.store.spi.Timing;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node and a move apart. The folder's lock does so for the store of one node. The nodes of a shared store overwrite one small
 * snapshot every two seconds and then read the {@link Mark}; a move writes the mark and then reads the snapshot. So one sees the other.
 */
public final class NodePresence implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodePresence.class);

    /** An idle node asks for each of its shards every ten seconds, and claims a lost one again after four more. */
    private static final Duration RECLAIMED = Duration.ofSeconds(20);

    private final JournalStore store;
    private final CompletableFuture<String> marked = new CompletableFuture<>();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

    private NodePresence(JournalStore store) {
        this.store = store;
    }

    /** Announces a node. Refused like {@link #requireUnmarked}. */
    public static NodePresence announce(JournalStore store) {
        var presence = new NodePresence(store);
        if (store.shared()) {
            presence.sign();
            requireUnmarked(store);
            Thread.ofVirtual().name("presence").start(presence::keepSigning);
        }
        return presence;
    }

    /** Returns why no node may run on a store, or empty if one may. */
    private static Optional<KontorException> refusalOf(JournalStore store) {
        return Mark.of(store.plain()).flatMap(Mark::refusal);
    }

    /** Refuses a store that was moved (KON-3750), or is half filled (KON-3751). */
    public static void requireUnmarked(JournalStore store) {
        refusalOf(store).ifPresent(refusal -> {
            throw refusal;
        });
    }

    private void sign() {
        new NodeSign(store.plain()).renew();
    }

    private void keepSigning() {
        while (!marked.isDone() && !isClosedWithin(NodeSign.PERIOD)) {
            try {
                sign();
                refusalOf(store).ifPresent(refusal -> marked.complete(refusal.toString()));
            } catch (RuntimeException e) {
                LOG.debug("the store could not be told that this node runs; this is retried", e);
            }
        }
    }

    private boolean isClosedWithin(Duration limit) {
        return closed.copy()
                .completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Completes with the reason if a move has begun without noticing this node, which must then stop. */
    public CompletionStage<String> marked() {
        return marked;
    }

    @Override
    public void close() {
        closed.complete(true);
    }

    // --- as a command sees it

    /** Watches a store for some seconds if it was used lately, and returns whether a node is writing to it. */
    public static boolean isInUse(JournalStore store) {
        return store.shared() && new NodeWatch(store.plain()).awaitNode();
    }

    /**
     * Refuses a shared store on which a node of a version without signs is running. An idle one writes nothing, so a shard is taken from
     * it, which it soon takes back. That is tried only on a store that this version has neither run on nor filled.
     *
     * @param notice receives a sentence before the wait
     */
    public static void requireNoOlderNode(JournalStore store, Code refusal, Consumer<String> notice) {
        if (!store.shared()
                || new NodeWatch(store.plain()).hasEverSigned()
                || Mark.of(store.plain()).filter(Mark::isFilled).isPresent()
                || await(store.shards()).isEmpty()) {
            return;
        }
        notice.accept("watching for " + RECLAIMED.toSeconds() + " s whether a node of an earlier version is running");
        long epoch = await(store.own(0));
        var since = Timing.SYSTEM.elapsed();
        while (await(store.stillOwns(0, epoch))) {
            if (Timing.SYSTEM.passed(RECLAIMED, since)) {
                return;
            }
            Timing.SYSTEM.pause(NodeSign.PERIOD.dividedBy(4));
        }
        throw new KontorException(
                refusal,
                "a node of an earlier version is running on this store; stop all nodes, or upgrade them first");
    }
}
