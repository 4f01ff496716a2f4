package kontor.pekko.feed;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kontor.kernel.entity.Stored;
import kontor.kernel.model.Model;
import kontor.kernel.model.Translation;
import kontor.kernel.port.Write;
import kontor.kernel.where.ChangeTopics;
import kontor.pekko.peer.PeerMessage;
import org.apache.pekko.actor.Address;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the live queries of all nodes about the writes of this one. A node with listeners says so every second, and gets the topics of the
 * others' writes in return. Nothing is computed or sent while no node listens. A notice may be lost, so listeners must also poll slowly.
 */
public final class ChangeFeed {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeFeed.class);

    /** The writes of this time share a notice. */
    private static final Duration GATHERING = Duration.ofMillis(20);

    /** A node that has not said for this long that it listens gets no more notices. */
    private static final Duration LEASE = Duration.ofSeconds(5);

    /** More topics than these are replaced by the one for everything, which fits into any frame. */
    private static final int MAX_TOPICS = 5_000;

    private static final Set<Integer> EVERYTHING = Set.of(ChangeTopics.EVERYTHING);

    private final Supplier<Model> model;
    private final Links links;
    private final CommitSurvey survey;
    private final Set<Consumer<Set<Integer>>> listeners = ConcurrentHashMap.newKeySet();
    private final Map<Address, Long> leases = new ConcurrentHashMap<>();
    private final Queue<Write> written = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isGathering = new AtomicBoolean();
    private long erasures;

    /** The way to the other nodes. */
    public record Links(BiConsumer<Address, PeerMessage> send, Consumer<PeerMessage> broadcast) {}

    public ChangeFeed(Supplier<Model> model, Links links) {
        this.model = model;
        this.links = links;
        this.survey = new CommitSurvey(links, this::announce);
    }

    public CommitSurvey survey() {
        return survey;
    }

    public int otherListeningNodes() {
        return leases.size();
    }

    public AutoCloseable listen(Consumer<Set<Integer>> listener) {
        listeners.add(listener);
        links.broadcast.accept(new PeerMessage.Listening());
        return () -> listeners.remove(listener);
    }

    /** To be called every second, with the store's count of erasures. An erasure changes what rows show without writing them. */
    public synchronized void tick(long erased) {
        leases.values().removeIf(since -> System.nanoTime() - since > LEASE.toNanos());
        if (!listeners.isEmpty()) {
            links.broadcast.accept(new PeerMessage.Listening());
        }
        if (erased != erasures) {
            erasures = erased;
            publish(EVERYTHING);
        }
    }

    /** Announces a write once it has completed. One that has failed may have been stored all the same. */
    public CompletionStage<Void> after(Write write, CompletionStage<Void> completion) {
        return completion.whenComplete((_, _) -> {
            if (!listeners.isEmpty() || !leases.isEmpty()) {
                written.add(write);
                if (isGathering.compareAndSet(false, true)) {
                    CompletableFuture.delayedExecutor(
                                    GATHERING.toNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread)
                            .execute(this::announce);
                }
            }
        });
    }

    private synchronized void announce() {
        isGathering.set(false);
        var topics = new HashSet<Integer>();
        for (var write = written.poll(); write != null; write = written.poll()) {
            Write.entitiesOf(write).forEach(stored -> collect(stored, topics));
        }
        if (!topics.isEmpty()) {
            publish(topics.size() > MAX_TOPICS ? EVERYTHING : topics);
        }
    }

    private void collect(Stored stored, Set<Integer> topics) {
        var noun = model.get().noun(stored.noun());
        if (noun != null) {
            var before = stored.before().state();
            ChangeTopics.ofWrite(
                    noun,
                    stored.id(),
                    before == null ? null : Translation.record(noun.shape(), before),
                    stored.stateIn(noun),
                    topics::add);
        }
    }

    private void publish(Set<Integer> topics) {
        deliver(topics);
        leases.keySet().forEach(node -> links.send.accept(node, new PeerMessage.Changed(List.copyOf(topics))));
    }

    /** Renews a node's lease. One that had none may have missed any write. */
    public void listening(Address node) {
        if (leases.put(node, System.nanoTime()) == null) {
            links.send.accept(node, new PeerMessage.Changed(List.copyOf(EVERYTHING)));
        }
    }

    /** Passes topics to the listeners of this node. */
    public void deliver(Set<Integer> topics) {
        for (var listener : listeners) {
            try {
                listener.accept(topics);
            } catch (RuntimeException e) {
                LOG.warn("a listener to changes failed", e);
            }
        }
    }
}
