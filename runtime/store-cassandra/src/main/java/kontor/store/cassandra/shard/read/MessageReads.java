package kontor.store.cassandra.shard.read;

import com.datastax.oss.driver.api.core.cql.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import kontor.kernel.backend.Parallel;
import kontor.kernel.message.Message;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.port.PageItems;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.Page;
import kontor.kernel.port.Store.RunBrief;
import kontor.kernel.where.Matching;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.shard.MessagePlans.Location;
import kontor.store.cassandra.shard.Position;
import kontor.store.cassandra.shard.ShardSlices;
import kontor.store.cassandra.shard.ShardTables;
import kontor.store.cassandra.shard.StoredRun;
import org.jspecify.annotations.Nullable;

/** Reads the message log, on any node. */
public final class MessageReads {
    /**
     * Nodes write in parallel, so messages do not become visible in the order of their positions. A follower of the log
     * gets a message only when it is older than this, so that it skips none.
     */
    private static final Duration SETTLE_TIME = Duration.ofMillis(500);

    private static final int ARRIVED_PAGE = 200;
    private static final String BY_IDENTITY =
            "SELECT position, type FROM " + ShardTables.IDENTITY + " WHERE id = ? AND source = ?";
    private static final String BY_ID = "SELECT position, type FROM " + ShardTables.IDENTITY + " WHERE id = ?";
    private static final String BODY = "SELECT position, body FROM " + ShardTables.MESSAGE
            + " WHERE type = ? AND bucket = ? AND slot = ? AND position = ?";
    private static final String RUNS =
            "SELECT run, n FROM " + ShardTables.RUNS + " WHERE bucket = ? AND slot = ? AND position = ?";

    private final Cql cql;
    private final BucketedLists lists;

    /** A message and its position. */
    private record PositionedMessage(long position, Message message) {}

    public MessageReads(Cql cql) {
        this.cql = cql;
        this.lists = new BucketedLists(cql);
    }

    // --- single messages

    public CompletionStage<Optional<LoggedMessage>> message(String source, String id) {
        return cql.first(BY_IDENTITY, id, source).thenCompose(row -> logged(row.map(MessageReads::location)));
    }

    public CompletionStage<Optional<LoggedMessage>> message(String id) {
        return cql.all(BY_ID, id)
                .thenCompose(rows -> logged(
                        rows.stream().map(MessageReads::location).min(Comparator.comparingLong(Location::position))));
    }

    private static Location location(Row row) {
        return new Location(row.getLong("position"), ShardTables.string(row, "type"));
    }

    private static PositionedMessage found(Row row) {
        return new PositionedMessage(row.getLong("position"), Wire.read(ShardTables.bytes(row, "body"), Message.class));
    }

    private CompletionStage<Optional<LoggedMessage>> logged(Optional<Location> location) {
        return location.isEmpty()
                ? CompletableFuture.completedStage(Optional.empty())
                : found(location.get())
                        .thenCompose(found -> found.isEmpty()
                                ? CompletableFuture.completedStage(Optional.empty())
                                : logged(found.get()).thenApply(Optional::of));
    }

    private CompletionStage<Optional<PositionedMessage>> found(Location location) {
        return cql.first(
                        BODY,
                        location.type(),
                        Position.bucket(location.position()),
                        ShardTables.typePartition(Position.shard(location.position())),
                        location.position())
                .thenApply(row -> row.map(MessageReads::found));
    }

    /** Returns the message at a location, or empty if it has been pruned. */
    CompletionStage<Optional<Message>> at(Location location) {
        return found(location).thenApply(found -> found.map(PositionedMessage::message));
    }

    private CompletionStage<LoggedMessage> logged(PositionedMessage found) {
        return runs(found.position())
                .thenCompose(ids -> Parallel.all(ids, id -> cql.first(StoredRun.BY_ID, id)))
                .thenApply(rows -> new LoggedMessage(
                        found.position(),
                        found.message(),
                        rows.stream()
                                .flatMap(Optional::stream)
                                .map(row -> StoredRun.of(row).run())
                                .map(run -> new RunBrief(run.id(), run.rule(), run.state(), run.result(), run.error()))
                                .toList()));
    }

    /** Returns the ids of the runs of the message at a position, in order. */
    CompletionStage<List<String>> runs(long position) {
        return cql.all(RUNS, Position.bucket(position), ShardTables.feedPartition(Position.shard(position)), position)
                .thenApply(rows -> rows.stream()
                        .sorted(Comparator.comparingInt(row -> row.getInt("n")))
                        .map(row -> ShardTables.string(row, "run"))
                        .toList());
    }

    private CompletionStage<List<LoggedMessage>> logged(Collection<PositionedMessage> found) {
        return Parallel.all(found, this::logged);
    }

    // A message may be pruned between the read of the list and the read of its body.
    private CompletionStage<List<PositionedMessage>> bodies(List<Location> locations) {
        return Parallel.all(locations, this::found)
                .thenApply(found -> found.stream().flatMap(Optional::stream).toList());
    }

    // --- lists

    public CompletionStage<Page<LoggedMessage>> messages(
            @Nullable String type, @Nullable Instant since, int limit, @Nullable String cursor) {
        var page = PageItems.ofMessages(limit);
        return ListCursors.of(cursor)
                .thenCompose(before -> older(type, since, before.position(), page))
                .thenApply(_ -> {
                    var items = page.items();
                    return new Page<>(
                            items,
                            page.isFull() && !items.isEmpty()
                                    ? ListCursors.of(items.getLast().position(), 0)
                                    : null);
                });
    }

    private CompletionStage<Void> older(
            @Nullable String type, @Nullable Instant since, long before, PageItems<LoggedMessage> page) {
        if (page.isFull()) {
            return CompletableFuture.completedStage(null);
        }
        long from = since == null ? 0 : Position.first(since);
        int pageSize = page.room();
        return (type == null ? olderOfAll(before, from, pageSize) : olderOfType(type, before, from, pageSize))
                .thenCompose(read -> {
                    var found = read.stream()
                            .flatMap(one -> one.found().stream())
                            .filter(one ->
                                    since == null || !one.message().accepted().isBefore(since))
                            .toList();
                    return logged(found).thenCompose(messages -> {
                        boolean all = messages.stream().allMatch(page::add);
                        return !all || read.size() < pageSize
                                ? CompletableFuture.completedStage(null)
                                : older(type, since, read.getLast().position(), page);
                    });
                });
    }

    /** A position in a list and its message, which is absent if it has just been pruned. */
    private record ListItem(long position, Optional<PositionedMessage> found) {}

    private CompletionStage<List<ListItem>> olderOfAll(long before, long from, int limit) {
        var search = new BucketedLists.Search<>(
                ShardTables.MESSAGES,
                true,
                Position.bucket(from),
                Position.bucket(before),
                (partition, max) ->
                        ShardSlices.feed(cql, partition, from, before - 1).highest(max),
                MessageReads::location,
                Comparator.comparingLong(Location::position).reversed());
        return lists.read(search, limit)
                .thenCompose(locations -> Parallel.all(
                        locations,
                        location -> found(location).thenApply(found -> new ListItem(location.position(), found))));
    }

    private CompletionStage<List<ListItem>> olderOfType(String type, long before, long from, int limit) {
        return lists.read(
                new BucketedLists.Search<ListItem>(
                        ShardTables.type(type),
                        true,
                        Position.bucket(from),
                        Position.bucket(before),
                        (partition, max) -> ShardSlices.ofType(cql, type, partition, from, before - 1)
                                .highest(max),
                        row -> new ListItem(row.getLong("position"), Optional.of(found(row))),
                        Comparator.comparingLong(ListItem::position).reversed()),
                limit);
    }

    public CompletionStage<List<Message>> arrived(String type, Map<String, String> equals, Instant since, int limit) {
        var wanted = equals.entrySet().stream()
                .map(entry -> Map.entry(entry.getKey(), Json.parseOwn(entry.getValue())))
                .toList();
        Predicate<Message> matches = message -> !message.accepted().isBefore(since)
                && wanted.stream()
                        .allMatch(entry ->
                                Matching.equal(null, Matching.at(message.data(), entry.getKey()), entry.getValue()));
        return arrived(type, matches, Position.first(since) - 1, limit, new ArrayList<>());
    }

    private CompletionStage<List<Message>> arrived(
            String type, Predicate<Message> matches, long after, int limit, List<Message> found) {
        return ofTypeAfter(type, after).thenCompose(read -> {
            read.stream()
                    .map(PositionedMessage::message)
                    .filter(matches)
                    .limit(limit - found.size())
                    .forEach(found::add);
            return read.size() < ARRIVED_PAGE || found.size() >= limit
                    ? CompletableFuture.completedStage(found)
                    : arrived(type, matches, read.getLast().position(), limit, found);
        });
    }

    public CompletionStage<Page<Message>> arrivedSince(String type, Instant since, @Nullable String cursor) {
        return ofTypeAfter(type, cursor == null ? Position.first(since) - 1 : Long.parseLong(cursor))
                .thenApply(read -> new Page<>(
                        read.stream()
                                .map(PositionedMessage::message)
                                .filter(message -> !message.accepted().isBefore(since))
                                .toList(),
                        read.size() < ARRIVED_PAGE
                                ? null
                                : Long.toString(read.getLast().position())));
    }

    private CompletionStage<List<PositionedMessage>> ofTypeAfter(String type, long after) {
        var search = new BucketedLists.Search<>(
                ShardTables.type(type),
                false,
                Position.bucket(Math.max(0, after)),
                Position.bucket(Long.MAX_VALUE),
                (partition, max) -> ShardSlices.ofType(cql, type, partition, after + 1, Long.MAX_VALUE)
                        .lowest(max),
                MessageReads::found,
                Comparator.comparingLong(PositionedMessage::position));
        return lists.read(search, ARRIVED_PAGE);
    }

    // --- following the log

    public CompletionStage<List<LoggedMessage>> messagesAfter(long position, int limit) {
        return newer(position, limit).thenCompose(read -> {
            if (read.isEmpty()) {
                return CompletableFuture.completedStage(List.of());
            }
            long last = read.getLast().position();
            long settles = Position.time(last) + SETTLE_TIME.toMillis() - System.currentTimeMillis();
            return settles <= 0
                    ? logged(read, PageItems.ofMessages(limit))
                    : pause(Math.min(settles, SETTLE_TIME.toMillis()))
                            .thenCompose(_ -> newer(position, limit))
                            .thenCompose(again -> logged(
                                    again.stream()
                                            .filter(one -> one.position() <= last)
                                            .toList(),
                                    PageItems.ofMessages(limit)));
        });
    }

    // Reads the messages at these locations until the page is full.
    private CompletionStage<List<LoggedMessage>> logged(List<Location> locations, PageItems<LoggedMessage> page) {
        if (locations.isEmpty() || page.isFull()) {
            return CompletableFuture.completedStage(page.items());
        }
        int some = Math.min(locations.size(), page.room());
        return bodies(locations.subList(0, some)).thenCompose(this::logged).thenCompose(messages -> {
            var all = messages.stream().allMatch(page::add);
            return logged(all ? locations.subList(some, locations.size()) : List.of(), page);
        });
    }

    private static CompletionStage<Void> pause(long millis) {
        return new CompletableFuture<Void>().completeOnTimeout(null, millis, TimeUnit.MILLISECONDS);
    }

    private CompletionStage<List<Location>> newer(long after, int limit) {
        return lists.read(
                new BucketedLists.Search<>(
                        ShardTables.MESSAGES,
                        false,
                        Position.bucket(Math.max(0, after)),
                        Position.bucket(Long.MAX_VALUE),
                        (partition, max) -> ShardSlices.feed(cql, partition, after + 1, Long.MAX_VALUE)
                                .lowest(max),
                        MessageReads::location,
                        Comparator.comparingLong(Location::position)),
                limit);
    }

    public CompletionStage<Long> lastPosition() {
        var search = new BucketedLists.Search<>(
                ShardTables.MESSAGES,
                true,
                0,
                Position.bucket(Long.MAX_VALUE),
                (partition, max) ->
                        ShardSlices.feed(cql, partition, 0, Long.MAX_VALUE).highest(max),
                MessageReads::location,
                Comparator.comparingLong(Location::position).reversed());
        return lists.read(search, 1)
                .thenApply(found -> found.isEmpty() ? 0L : found.getFirst().position());
    }
}
