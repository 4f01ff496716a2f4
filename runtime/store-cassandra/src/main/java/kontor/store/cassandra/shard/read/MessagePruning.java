package kontor.store.cassandra.shard.read;

import com.datastax.oss.driver.api.core.cql.Row;
import java.time.Instant;
import java.util.ArrayDeque;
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
import kontor.kernel.backend.OldMessages;
import kontor.kernel.backend.Parallel;
import kontor.kernel.message.Message;
import kontor.kernel.port.PrunePlan;
import kontor.sdk.spi.Code;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.log.ShardLogs;
import kontor.store.cassandra.shard.MessagePlans.Location;
import kontor.store.cassandra.shard.Position;
import kontor.store.cassandra.shard.PruneRequest;
import kontor.store.cassandra.shard.PruneRequest.Candidate;
import kontor.store.cassandra.shard.ShardSlices;
import kontor.store.cassandra.shard.ShardTables;
import kontor.store.cassandra.shard.ShardTables.Partition;
import kontor.store.cassandra.shard.read.EmptyRanges.Range;

/**
 * Finds old messages and deletes them. Each node prunes the shards that it owns, through their logs, because only the
 * owner knows which runs are open.
 */
final class MessagePruning {
    private static final int PAGE = 200;
    // The estimated size of the changes that delete one message and its runs.
    private static final int PRUNED_BYTES = 1_000;
    private static final String UNLIST =
            "DELETE FROM " + ShardTables.HAS + " WHERE what = ? AND bucket = ? AND slot = ?";
    private static final String LISTS = "SELECT DISTINCT what FROM " + ShardTables.HAS;

    private final Cql cql;
    private final ShardLogs logs;
    private final BucketedLists lists;
    private final MessageReads messages;
    private final Map<Partition, EmptyRanges> emptyRanges = new ConcurrentHashMap<>();

    MessagePruning(Cql cql, ShardLogs logs) {
        this.cql = cql;
        this.logs = logs;
        this.lists = new BucketedLists(cql);
        this.messages = new MessageReads(cql);
    }

    /** One pass over the list of all messages, a partition at a time. */
    final class Pass implements OldMessages<Candidate> {
        private final PrunePlan plan;
        private final long end;
        private final ArrayDeque<Scan> scans = new ArrayDeque<>();
        private final CompletionStage<Void> listed;

        Pass(PrunePlan plan) {
            this.plan = plan;
            this.end = Position.first(plan.before());
            this.listed = Parallel.catching(() -> lists.upTo(ShardTables.MESSAGES, Position.bucket(end)))
                    .thenAccept(partitions -> {
                        emptyRanges.keySet().retainAll(Set.copyOf(partitions));
                        partitions.forEach(partition -> scans.add(new Scan(partition, plan)));
                    });
        }

        @Override
        public CompletionStage<Batch<Candidate>> next(int limit) {
            return listed.thenCompose(_ -> {
                var scan = scans.peekFirst();
                if (scan == null) {
                    return CompletableFuture.completedStage(new Batch<>(List.of(), true));
                }
                if (!scan.ranges.isEmpty()) {
                    return scan.next(Math.min(limit, PAGE))
                            .thenCompose(found -> offers(owned(found)))
                            .thenCompose(plan::approve)
                            .thenApply(approved -> new Batch<>(approved, false));
                }
                scans.removeFirst();
                // Nothing is added to a past bucket: it ended hours ago.
                return scan.staying <= 0 && !scan.empty.hasHeld() && scan.partition.bucket() < Position.bucket(end)
                        ? unlistIfEmpty(scan.partition).thenApply(_ -> new Batch<>(List.of(), false))
                        : CompletableFuture.completedStage(new Batch<>(List.of(), false));
            });
        }

        @Override
        public CompletionStage<Long> delete(List<Candidate> candidates) {
            var deleted = new AtomicLong();
            return write(candidates, plan.before(), deleted).thenApply(_ -> {
                scans.getFirst().staying -= deleted.get();
                return deleted.get();
            });
        }

        @Override
        public CompletionStage<?> finish() {
            return unlistPruned(end);
        }
    }

    /** Reads those ranges of a partition that may have messages. */
    private final class Scan {
        final Partition partition;
        final ArrayDeque<Range> ranges;
        final EmptyRanges empty;
        private final PrunePlan plan;
        /** The number of messages that were read and not deleted. */
        long staying;

        /** Where the empty end of the previous page began, if the next page continues it. */
        private long emptyFrom = Long.MAX_VALUE;

        Scan(Partition partition, PrunePlan plan) {
            this.plan = plan;
            this.partition = partition;
            this.empty = emptyRanges.compute(
                    partition,
                    (_, known) ->
                            known != null && known.isValidFor(plan) ? known : new EmptyRanges(partition.bucket()));
            this.ranges = new ArrayDeque<>(empty.remaining(Position.first(plan.before())));
        }

        CompletionStage<List<Location>> next(int limit) {
            var range = ranges.removeFirst();
            return ShardSlices.feed(cql, partition, range.from(), range.to())
                    .lowest(limit)
                    .thenApply(rows -> {
                        var locations = rows.stream()
                                .map(row -> new Location(row.getLong("position"), ShardTables.string(row, "type")))
                                .filter(location -> !empty.skipIfHeld(location.type(), location.position(), plan))
                                .toList();
                        staying += locations.size();
                        long next = Math.min(emptyFrom, range.from());
                        for (var location : locations) {
                            empty.markEmpty(next, location.position());
                            next = location.position() + 1;
                        }
                        long unread = (rows.size() < limit
                                        ? range.to()
                                        : rows.getLast().getLong("position"))
                                + 1;
                        empty.markEmpty(next, unread);
                        emptyFrom = rows.size() < limit ? Long.MAX_VALUE : next;
                        if (rows.size() == limit) {
                            ranges.addFirst(new Range(unread, range.to()));
                        }
                        return locations;
                    });
        }
    }

    private List<Location> owned(List<Location> locations) {
        var owned = logs.owned();
        return locations.stream()
                .filter(location -> owned.contains(Position.shard(location.position())))
                .toList();
    }

    private CompletionStage<Map<Candidate, PrunePlan.Old>> offers(List<Location> locations) {
        return Parallel.all(locations, this::offer)
                .thenApply(found -> found.stream()
                        .flatMap(Optional::stream)
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    private CompletionStage<Optional<Map.Entry<Candidate, PrunePlan.Old>>> offer(Location location) {
        return messages.at(location)
                .thenCombine(
                        messages.runs(location.position()),
                        (message, runs) -> message.map(one -> Map.entry(
                                candidate(location, one, runs),
                                new PrunePlan.Old(one.type(), one.source(), one.id(), one.accepted()))));
    }

    private static Candidate candidate(Location location, Message message, List<String> runs) {
        return new Candidate(location.position(), location.type(), message.source(), message.id(), runs);
    }

    private CompletionStage<Void> write(List<Candidate> candidates, Instant before, AtomicLong deleted) {
        var shards = new TreeMap<Integer, List<Candidate>>();
        candidates.forEach(one -> shards.computeIfAbsent(Position.shard(one.position()), _ -> new ArrayList<>())
                .add(one));
        return Parallel.all(shards.entrySet(), entry -> write(entry.getKey(), entry.getValue(), before, deleted))
                .thenAccept(_ -> {});
    }

    private CompletionStage<Void> write(int shard, List<Candidate> candidates, Instant before, AtomicLong deleted) {
        // The request counts its messages before the log has accepted it.
        var planned = new AtomicLong();
        return logs.writeAsOwner(
                        shard,
                        new PruneRequest(shard, List.copyOf(candidates), before, planned),
                        (long) PRUNED_BYTES * candidates.size())
                .thenRun(() -> deleted.addAndGet(planned.get()))
                .exceptionallyCompose(
                        failure -> Code.FENCED.is(Cql.failure(failure).code())
                                // The shard has moved to another node, which will prune it.
                                ? CompletableFuture.completedStage(null)
                                : CompletableFuture.failedStage(failure));
    }

    // Reads the whole partition again: the empty ranges only save work, and must never hide a message from the lists.
    private CompletionStage<Void> unlistIfEmpty(Partition partition) {
        emptyRanges.remove(partition);
        return ShardSlices.feed(cql, partition, 0, Long.MAX_VALUE)
                .highest(1)
                .thenCompose(rows -> rows.isEmpty()
                        ? unlist(ShardTables.MESSAGES, partition)
                        : CompletableFuture.completedStage(null));
    }

    private CompletionStage<Void> unlist(String list, Partition partition) {
        return cql.run(UNLIST, list, partition.bucket(), partition.slot());
    }

    // Removes fully pruned partitions from the lists of types, rules and states, so that they need not read the
    // tombstones.
    private CompletionStage<Void> unlistPruned(long end) {
        long last = Position.bucket(end) - 1;
        return lists.upTo(ShardTables.MESSAGES, last)
                .thenCompose(left -> cql.all(LISTS)
                        .thenCompose(
                                rows -> Parallel.each(listNames(rows), 1, list -> unlistPruned(list, last, left))));
    }

    private CompletionStage<Void> unlistPruned(String list, long last, List<Partition> left) {
        var remaining = left.stream()
                .map(one -> ShardTables.isType(list)
                        ? new Partition(one.bucket(), ShardTables.typePartition(one.slot()))
                        : one)
                .collect(Collectors.toSet());
        return lists.upTo(list, last)
                .thenCompose(noted -> Parallel.each(
                        noted.stream().filter(one -> !remaining.contains(one)).toList(),
                        ShardTables.FEED_PARTITIONS,
                        one -> unlist(list, one)));
    }

    private static List<String> listNames(List<Row> rows) {
        return rows.stream()
                .map(row -> ShardTables.string(row, "what"))
                .filter(list -> !list.equals(ShardTables.MESSAGES))
                .toList();
    }
}
