package kontor.pekko.gateway;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.kernel.port.Futures;
import kontor.pekko.cluster.Membership;
import kontor.pekko.feed.CommitSurvey;
import kontor.pekko.feed.OpenCommits;
import kontor.pekko.node.NodeContext;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Backoff;
import kontor.sdk.spi.Code;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * Reads that see each transaction whole or not at all. A read counts if no transaction on its noun was open when it began, and none has
 * opened since. Otherwise it is repeated during a hold, which only makes that likely: a hold that is lost cannot make a result wrong.
 * Several nouns are read under {@linkplain OpenCommits#nameOf one name}.
 */
final class WholeReads {
    /** A hold takes further reads for this long, or for as long as it has waited for the open transactions. */
    private static final Duration ADMISSION = Duration.ofMillis(100);

    /** The nodes with live queries pause after each hold, so that all holds on a noun together take one of this many parts of the time. */
    private static final int PERIOD = 4;

    private static final int READERS = 8;
    private static final Backoff POLLING = Backoff.ofMillis(1, 20);
    private static final long PATIENCE = OpenCommits.LONGEST_HOLD.toNanos();

    private final NodeContext node;
    private final CommitSurvey survey;

    /** The reads that wait for a hold, by noun. Each queue has a thread. */
    private final Map<String, Queue<Waiting<?>>> queues = new ConcurrentHashMap<>();

    private record Waiting<T>(Supplier<T> read, CompletableFuture<T> result) {}

    WholeReads(NodeContext node) {
        this.node = node;
        this.survey = node.changes().survey();
    }

    <T> T read(String noun, Supplier<T> read) {
        if (hasOlderNode()) {
            return read.get();
        }
        var before = marks(noun);
        return (before.isComplete() ? attempt(noun, before, read) : withoutTransactions(read))
                .orElseGet(() -> Futures.await(enqueue(noun, read)));
    }

    // It asks again, because any node may deploy a release during the read.
    private <T> Optional<T> withoutTransactions(Supplier<T> read) {
        var releases = node.models().releases();
        return releases.mayTransact()
                ? Optional.empty()
                : Optional.of(read.get()).filter(_ -> !releases.mayTransact());
    }

    /** Returns whether the listeners of this node have been told of all writes and erasures so far. */
    boolean catchUp() {
        node.changes().tick(node.store().erasures());
        return !hasOlderNode() && marks("").isComplete();
    }

    private <T> Optional<T> attempt(String noun, CommitSurvey.Marks before, Supplier<T> read) {
        return before.isQuiet()
                ? Optional.of(read.get()).filter(_ -> marks(noun).equals(before))
                : Optional.empty();
    }

    private <T> CompletionStage<T> enqueue(String noun, Supplier<T> read) {
        var waiting = new Waiting<>(read, new CompletableFuture<>());
        var fresh = new ConcurrentLinkedQueue<Waiting<?>>(List.of(waiting));
        queues.compute(noun, (_, known) -> {
            if (known == null) {
                Thread.ofVirtual().name("whole-reads").start(() -> serve(noun, fresh));
                return fresh;
            }
            known.add(waiting);
            return known;
        });
        return waiting.result;
    }

    private void serve(String noun, Queue<Waiting<?>> queue) {
        do {
            long held = 0;
            try {
                await(noun, CommitSurvey.Marks::canBecomeQuiet, System.nanoTime());
                long began = System.nanoTime();
                try {
                    survey.holding(noun, () -> admit(noun, queue, began));
                } finally {
                    held = Math.min(System.nanoTime() - began, PATIENCE);
                }
            } catch (RuntimeException e) {
                Stream.generate(queue::poll)
                        .takeWhile(Objects::nonNull)
                        .forEach(one -> one.result.completeExceptionally(e));
            }
            long overlapping = queues.keySet().stream()
                    .filter(other -> OpenCommits.overlap(noun, other))
                    .count();
            pause(held
                    * (PERIOD * Math.max(1, overlapping) * (1L + node.changes().otherListeningNodes()) - 1));
        } while (queues.compute(noun, (_, _) -> queue.isEmpty() ? null : queue) != null);
    }

    private void admit(String noun, Queue<Waiting<?>> queue, long began) {
        await(noun, CommitSurvey.Marks::isQuiet, began);
        long quiet = System.nanoTime();
        long admission = Math.max(ADMISSION.toNanos(), quiet - began);
        try (var readers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = Math.min(READERS, queue.size()); i > 0; i--) {
                readers.execute(() -> {
                    for (var one = queue.poll();
                            one != null;
                            one = System.nanoTime() - quiet < admission ? queue.poll() : null) {
                        complete(noun, one, began);
                    }
                });
            }
        }
    }

    // A transaction that passed just before the hold may still open.
    private <T> void complete(String noun, Waiting<T> waiting, long began) {
        try {
            while (!waiting.result.isDone()) {
                var before = await(noun, CommitSurvey.Marks::isQuiet, began);
                long start = System.nanoTime();
                attempt(noun, before, waiting.read).ifPresent(waiting.result::complete);
                if (!waiting.result.isDone() && System.nanoTime() - start > PATIENCE / 2) {
                    throw new KontorException(
                            Code.LIVE_QUERY_TOO_SLOW,
                            "the live query took " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start)
                                    + " ms, which is too long to fit between the transactions on its noun; select its rows by an indexed field");
                }
            }
        } catch (RuntimeException | Error e) {
            waiting.result.completeExceptionally(e);
        }
    }

    private CommitSurvey.Marks await(String noun, Predicate<CommitSurvey.Marks> wanted, long since) {
        for (int tries = 1; System.nanoTime() - since < PATIENCE; tries++) {
            var marks = marks(noun);
            if (wanted.test(marks)) {
                return marks;
            }
            pause(POLLING.pause(tries).toNanos());
        }
        throw new KontorException(
                Code.NODE_UNAVAILABLE,
                "a shard is not running or has not finished a transaction, so the result could show a part of one; try again");
    }

    private static void pause(long nanos) {
        new CompletableFuture<Boolean>()
                .completeOnTimeout(true, nanos, TimeUnit.NANOSECONDS)
                .join();
    }

    private CommitSurvey.Marks marks(String noun) {
        return survey.ask(noun, nodes(), node.settings().shards());
    }

    private int nodes() {
        return node.settings().clustered()
                ? Cluster.get(node.system()).state().members().size()
                : 1;
    }

    private boolean hasOlderNode() {
        return node.settings().clustered() && !Membership.allHave(node.system(), CommitSurvey.ROLE);
    }
}
