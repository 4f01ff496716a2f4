package kontor.pekko.feed;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.entity.CommittedEntity;
import kontor.kernel.flow.TransactionRow;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.TransactionMove;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.ShardSnapshot;
import kontor.pekko.peer.PeerMessage;

/**
 * The transactions that this node's shards have decided, and of which a query could see a part. One is open from before its decision is
 * written until the deletion of that decision is durable. Nouns have their first names. Thread-safe.
 */
public final class OpenCommits {
    /** A hold ends by itself after this time, because its reader may be slow or dead. */
    public static final Duration LONGEST_HOLD = Duration.ofSeconds(5);

    /** Stands for the nouns of a transaction if they are not known. */
    private static final String ANY = "*";

    private final Map<Integer, OfShard> shards = new HashMap<>();
    private final Map<String, Long> begun = new HashMap<>();
    private final Map<Hold, CompletableFuture<Boolean>> holds = new ConcurrentHashMap<>();

    // A restarted node must not repeat the stamps of its predecessor.
    private long starts = ThreadLocalRandom.current().nextLong();

    /**
     * What a node knows about the transactions on one noun.
     *
     * @param shards the shards that it speaks for
     * @param stamp changes whenever such a transaction opens or a shard starts
     * @param open whether one is open
     * @param stuck whether one has been open for longer than a hold lasts
     */
    public record Mark(List<Integer> shards, long stamp, boolean open, boolean stuck) {}

    private record Commit(Set<String> nouns, long since) {}

    private record Hold(String noun, long reader) {}

    /** Returns the name under which a read of several nouns asks for marks and holds, as that of one noun does with the noun's name. */
    public static String nameOf(Set<String> nouns) {
        return String.join(",", new TreeSet<>(nouns));
    }

    /** Returns the name of each pair among the entities of a transaction. A read can see a part of it only if it covers such a pair. */
    private static Set<String> pairs(Stream<String> nouns) {
        var seen = new HashSet<String>();
        var pairs = new HashSet<String>();
        nouns.forEach(noun -> {
            seen.forEach(other -> pairs.add(noun.equals(other) ? noun : nameOf(Set.of(noun, other))));
            seen.add(noun);
        });
        return pairs;
    }

    /** Whether the reads with two names have a noun in common. */
    public static boolean overlap(String one, String other) {
        return !Collections.disjoint(coveredBy(one), coveredBy(other));
    }

    /** Returns the pairs that a read covers. */
    private static Set<String> coveredBy(String read) {
        return pairs(Stream.of(read.split(",", -1)).flatMap(noun -> Stream.of(noun, noun)));
    }

    synchronized Mark mark(String noun) {
        var covered = coveredBy(noun);
        var ages = shards.values().stream()
                .flatMap(shard -> shard.open.values().stream())
                .filter(commit -> !Collections.disjoint(commit.nouns, covered) || commit.nouns.contains(ANY))
                .mapToLong(commit -> System.nanoTime() - commit.since)
                .summaryStatistics();
        return new Mark(
                List.copyOf(shards.keySet()),
                starts
                        + covered.stream()
                                .mapToLong(pair -> begun.getOrDefault(pair, 0L))
                                .sum()
                        + begun.getOrDefault(ANY, 0L),
                ages.getCount() > 0,
                ages.getMax() > LONGEST_HOLD.toNanos());
    }

    /** Begins or ends a reader's hold on the decisions about a noun. */
    public void hold(PeerMessage.Hold request) {
        var hold = new Hold(request.noun(), request.number());
        var end = holds.computeIfAbsent(hold, _ -> new CompletableFuture<>());
        var _ = end.completeOnTimeout(true, LONGEST_HOLD.toNanos(), TimeUnit.NANOSECONDS)
                .thenRun(() -> holds.remove(hold));
        if (request.over()) {
            end.complete(true);
        }
    }

    /** Waits for the present holds on a transaction's nouns. It ignores later ones, so that readers cannot starve it. */
    public void awaitHolds(List<String> changed) {
        if (!holds.isEmpty()) {
            var nouns = pairs(changed.stream());
            Map.copyOf(holds).forEach((hold, end) -> {
                if (!Collections.disjoint(nouns, coveredBy(hold.noun))) {
                    end.join();
                }
            });
        }
    }

    /** Begins to speak for a shard, with the decisions that it has stored. */
    public synchronized OfShard started(ShardSnapshot snapshot, Model model) {
        var shard = new OfShard(snapshot.shard());
        for (var row : snapshot.flow()) {
            if (row instanceof TransactionRow.Decision decision) {
                shard.begin(decision, recordedNouns(snapshot, decision.run(), model));
            }
        }
        starts++;
        shards.put(snapshot.shard(), shard);
        return shard;
    }

    // A decision does not name its nouns, but the steps of its run do, unless they have been erased.
    private static Set<String> recordedNouns(ShardSnapshot snapshot, String run, Model model) {
        var nouns = snapshot.active().stream()
                .filter(active -> active.run().id().equals(run))
                .flatMap(active -> active.steps().stream())
                .filter(step -> StepKind.TRANSACTION.is(step))
                .flatMap(step -> step.outcome() instanceof Outcome.Done done
                        ? done.value().valueStream()
                        : Stream.empty())
                .map(entity -> entity.isObject() ? CommittedEntity.of(entity).noun() : ANY)
                .map(name -> Optional.ofNullable(model.noun(name))
                        .map(noun -> noun.firstName())
                        .orElse(name))
                .collect(Collectors.toSet());
        return nouns.isEmpty() ? Set.of(ANY) : nouns;
    }

    /** The part of one shard. Only its actor calls it. */
    public final class OfShard {
        private final int shard;
        private final Map<String, Commit> open = new ConcurrentHashMap<>();

        /** By run, the nouns of each commit that it has asked for, and whose decision is not being written yet. */
        private final Map<String, Set<String>> asked = new HashMap<>();

        private OfShard(int shard) {
            this.shard = shard;
        }

        public void received(ShardCommand command) {
            if (command instanceof ShardCommand.Transact transact
                    && transact.move() instanceof TransactionMove.Commit(var events)) {
                asked.computeIfAbsent(transact.run(), _ -> new HashSet<>())
                        .addAll(pairs(events.stream().map(EntityVersion::noun)));
            }
        }

        public void writing(List<ShardEvent> events) {
            for (var event : events) {
                if (event instanceof ShardEvent.FlowMoved(var name, TransactionRow.Decision decision)
                        && !open.containsKey(name)) {
                    begin(decision, Objects.requireNonNullElse(asked.remove(decision.run()), Set.of(ANY)));
                }
            }
        }

        private void begin(TransactionRow.Decision decision, Set<String> nouns) {
            synchronized (OpenCommits.this) {
                open.put(decision.name(), new Commit(nouns, System.nanoTime()));
                nouns.forEach(noun -> begun.merge(noun, 1L, Long::sum));
            }
        }

        public void written(ShardRecord record) {
            if (open.isEmpty()) {
                return;
            }
            for (var event : record.events()) {
                if (event instanceof ShardEvent.FlowMoved(var name, var row) && row == null) {
                    open.remove(name);
                }
            }
        }

        public void stopped() {
            synchronized (OpenCommits.this) {
                shards.remove(shard, this);
            }
        }
    }
}
