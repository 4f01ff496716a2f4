package kontor.store.cassandra;

import com.datastax.oss.driver.api.core.cql.Row;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import kontor.kernel.message.Message;
import kontor.store.cassandra.MessagePlans.Place;
import kontor.store.cassandra.Pruned.Old;
import kontor.store.cassandra.ShardTables.Partition;

/**
 * Finds old messages and lets them go. Each node does so for the shards that it owns, through their logs: what is open is known
 * there.
 */
final class Pruning {
    private static final int AT_ONCE = 200;
    // The estimated size of the changes that delete one message and its runs.
    private static final int PRUNED_BYTES = 1_000;
    private static final String NOTHING =
            "DELETE FROM " + ShardTables.HAS + " WHERE what = ? AND bucket = ? AND slot = ?";
    private static final String NOTES = "SELECT DISTINCT what FROM " + ShardTables.HAS;

    private final Cql cql;
    private final Owners logs;
    private final Lists lists;
    private final MessageReads messages;
    private final Map<Partition, Swept> swept = new ConcurrentHashMap<>();

    Pruning(Cql cql, Owners logs) {
        this.cql = cql;
        this.logs = logs;
        this.lists = new Lists(cql);
        this.messages = new MessageReads(cql);
    }

    /** Deletes messages whose runs ended before an instant, with those runs; answers how many messages. */
    CompletionStage<Long> prune(Instant before) {
        var gone = new AtomicLong();
        long end = Position.first(before);
        return lists.upTo(ShardTables.MESSAGES, Position.bucket(end))
                .thenCompose(partitions -> {
                    swept.keySet().retainAll(Set.copyOf(partitions));
                    return Together.each(
                            partitions,
                            1,
                            partition -> new Pass(partition, before).run().thenAccept(gone::addAndGet));
                })
                .thenCompose(_ -> forget(end))
                .thenApply(_ -> gone.get());
    }

    /** One pass over a partition of the list of all messages. */
    private final class Pass {
        private final Partition partition;
        private final Instant before;
        private final Swept known;
        private final AtomicLong seen = new AtomicLong();
        private final AtomicLong gone = new AtomicLong();

        Pass(Partition partition, Instant before) {
            this.partition = partition;
            this.before = before;
            this.known = swept.computeIfAbsent(partition, _ -> new Swept(partition.bucket()));
        }

        /** Answers how many messages it has deleted. */
        CompletionStage<Long> run() {
            long end = Position.first(before);
            return Together.each(known.left(end), 1, stretch -> rows(stretch.from(), stretch.to()))
                    // Nobody adds to a bucket that is over: its end is hours away from now.
                    .thenCompose(_ -> gone.get() >= seen.get() && partition.bucket() < Position.bucket(end)
                            ? unlistIfEmpty(partition)
                            : CompletableFuture.completedStage(null))
                    .thenApply(_ -> gone.get());
        }

        private CompletionStage<Void> rows(long from, long to) {
            return ShardSlices.feed(cql, partition, from, to).lowest(AT_ONCE).thenCompose(rows -> {
                var places = rows.stream()
                        .map(row -> new Place(row.getLong("position"), ShardTables.string(row, "type")))
                        .toList();
                seen.addAndGet(places.size());
                long next = from;
                for (var place : places) {
                    known.nothing(next, place.position());
                    next = place.position() + 1;
                }
                if (places.size() < AT_ONCE) {
                    known.nothing(next, to + 1);
                    return delete(places);
                }
                return delete(places).thenCompose(_ -> rows(places.getLast().position() + 1, to));
            });
        }

        private CompletionStage<Void> delete(List<Place> places) {
            var owned = logs.owned();
            var ours = places.stream()
                    .filter(place -> owned.contains(Position.shard(place.position())))
                    .toList();
            return Together.all(ours, Pruning.this::old)
                    .thenCompose(found ->
                            write(found.stream().flatMap(Optional::stream).toList(), before, gone));
        }
    }

    private CompletionStage<Optional<Old>> old(Place place) {
        return messages.at(place)
                .thenCombine(
                        messages.runs(place.position()), (message, runs) -> message.map(one -> old(place, one, runs)));
    }

    private static Old old(Place place, Message message, List<String> runs) {
        return new Old(place.position(), place.type(), message.source(), message.id(), runs);
    }

    private CompletionStage<Void> write(List<Old> old, Instant before, AtomicLong gone) {
        var shards = new TreeMap<Integer, List<Old>>();
        old.forEach(one -> shards.computeIfAbsent(Position.shard(one.position()), _ -> new ArrayList<>())
                .add(one));
        return Together.all(shards.entrySet(), entry -> write(entry.getKey(), entry.getValue(), before, gone))
                .thenAccept(_ -> {});
    }

    private CompletionStage<Void> write(int shard, List<Old> old, Instant before, AtomicLong gone) {
        return logs.writeAsOwner(
                        shard, new Pruned(shard, List.copyOf(old), before, gone), (long) PRUNED_BYTES * old.size())
                .exceptionallyCompose(failure -> Cql.failure(failure).code().equals(ShardLog.FENCED)
                        // The shard has gone to another node meanwhile, which prunes it too.
                        ? CompletableFuture.completedStage(null)
                        : CompletableFuture.failedStage(failure));
    }

    // Reads all of it once more: what is remembered only saves work, and never hides a message from the lists.
    private CompletionStage<Void> unlistIfEmpty(Partition partition) {
        swept.remove(partition);
        return ShardSlices.feed(cql, partition, 0, Long.MAX_VALUE)
                .highest(1)
                .thenCompose(rows -> rows.isEmpty()
                        ? unlist(ShardTables.MESSAGES, partition)
                        : CompletableFuture.completedStage(null));
    }

    private CompletionStage<Void> unlist(String what, Partition partition) {
        return cql.run(NOTHING, what, partition.bucket(), partition.slot());
    }

    // Lists of types, rules and states need not read the tombstones of partitions whose messages are all gone.
    private CompletionStage<Void> forget(long end) {
        long last = Position.bucket(end) - 1;
        return lists.upTo(ShardTables.MESSAGES, last)
                .thenCompose(left -> cql.all(NOTES)
                        .thenCompose(rows -> Together.each(what(rows), 1, what -> forget(what, last, left))));
    }

    private CompletionStage<Void> forget(String what, long last, List<Partition> left) {
        var kept = left.stream()
                .map(one ->
                        ShardTables.isType(what) ? new Partition(one.bucket(), ShardTables.ofType(one.slot())) : one)
                .collect(Collectors.toSet());
        return lists.upTo(what, last)
                .thenCompose(noted -> Together.each(
                        noted.stream().filter(one -> !kept.contains(one)).toList(),
                        ShardTables.OF_FEED,
                        one -> unlist(what, one)));
    }

    private static List<String> what(List<Row> rows) {
        return rows.stream()
                .map(row -> ShardTables.string(row, "what"))
                .filter(what -> !what.equals(ShardTables.MESSAGES))
                .toList();
    }
}
