package kontor.store.postgres;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import kontor.kernel.backend.Coalescer;
import kontor.kernel.backend.OldMessages;
import kontor.kernel.backend.PageCounts;
import kontor.kernel.backend.ShardRows;
import kontor.kernel.backend.ShardRows.StoredShard;
import kontor.kernel.backend.Slot;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Message;
import kontor.kernel.port.PrunePlan;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.ShardSnapshot.DelayedMessage;
import kontor.kernel.shard.ShardSnapshot.ListedRun;
import kontor.kernel.shard.ShardSnapshot.OpenPage;
import kontor.kernel.shard.ShardSnapshot.Outgoing;
import kontor.kernel.where.WaitAddress;
import kontor.store.sql.Sql;

/** Reads the rows of shards. */
record PostgresShardRows(Reads reads, Epochs epochs, Coalescer<String, List<String>> forms) implements ShardRows {
    private static final String SLOTS = "SELECT kind, body FROM {schema}.slot WHERE ";
    private static final String IN_ORDER = " ORDER BY position";

    PostgresShardRows(Reads reads, Epochs epochs) {
        this(reads, epochs, Gatherer.of(types -> reads.now(session -> formsOf(session, types))));
    }

    @Override
    public CompletionStage<StoredShard> read(int shard, Instant horizon) {
        return reads.snapshot(session -> {
            var slots = slots(session, shard, horizon);
            var due = session.indexed(
                    new Sql(
                            "SELECT " + RunReads.RUN
                                    + " FROM {schema}.run WHERE shard = ? AND due <= ? ORDER BY position + 0",
                            List.of(shard, Times.of(horizon))),
                    row -> ListedRun.of(PackedBodies.run(row, 1)));
            var ticked = slots.stream()
                    .map(slot ->
                            slot instanceof Slot.Schedule one ? one.schedule().run() : null)
                    .filter(Objects::nonNull)
                    .toList();
            return new StoredShard(
                    slots,
                    List.of(),
                    List.of(),
                    MessageReads.pendingOf(session, shard),
                    pages(session, shard),
                    RunReads.states(session, ticked),
                    due);
        });
    }

    private static List<Slot> slots(Session session, int shard, Instant horizon) throws SQLException {
        var slots = new ArrayList<Slot>();
        slots.addAll(session.query(
                "SELECT sequence, written_by FROM {schema}.shard WHERE shard = ? AND sequence > 0",
                row -> new Slot.Head(row.getLong(1), row.getLong(2)),
                shard));
        slots.addAll(session.query(
                "SELECT peer, taken, sent FROM {schema}.lane WHERE shard = ?",
                row -> new Slot.Lane(row.getInt(1), row.getLong(2), row.getLong(3)),
                shard));
        slots.addAll(session.query(
                "SELECT peer, sequence, body FROM {schema}.outbox WHERE shard = ?",
                row -> new Slot.Posted(
                        new Outgoing(row.getInt(1), row.getLong(2), Bodies.read(row, 3, Envelope.class))),
                shard));
        slots.addAll(session.query(
                SLOTS + "shard = ? AND (kind IN ('EACH', 'FLOW', 'SCHEDULE', 'WAIT') OR due <= ?)" + IN_ORDER,
                row -> outline(SlotKey.slot(row)),
                shard,
                Times.of(horizon)));
        return slots;
    }

    private static Slot outline(Slot slot) {
        return slot instanceof Slot.Delayed(var one)
                ? new Slot.Delayed(new DelayedMessage(Due.outline(one.message()), one.due()))
                : slot;
    }

    private static List<OpenPage> pages(Session session, int shard) throws SQLException {
        var open = session.query(
                "SELECT DISTINCT source, message FROM {schema}.run WHERE shard = ? AND is_row AND due IS NOT NULL",
                row -> new MessageReads.Identity(Session.text(row, 1), Session.text(row, 2)),
                shard);
        var messages = new ArrayList<>(MessageReads.byIdentity(session, open).values());
        messages.sort(Comparator.comparingLong(MessageReads.Found::position));
        var pages = new ArrayList<OpenPage>();
        for (var one : messages) {
            pages.add(PageCounts.of(RunReads.byId(session, one.runs()).values()).page(one.message()));
        }
        return pages;
    }

    @Override
    public CompletionStage<Optional<ActiveRun>> run(String id, int lastStep) {
        return reads.plain(session -> RunReads.active(session, id, lastStep));
    }

    @Override
    public CompletionStage<List<Due>> outlines(int shard, Instant after, Instant until) {
        return timers(shard, after, until, Due::outline);
    }

    @Override
    public CompletionStage<Optional<Message>> delayed(int shard, Instant due, String id) {
        return reads.plain(session ->
                SlotKey.read(session, Set.of(new SlotKey(shard, SlotKey.Kind.DELAYED, id, 0))).values().stream()
                        .map(slot -> ((Slot.Delayed) slot).delayed().message())
                        .findFirst());
    }

    @Override
    public CompletionStage<List<Due>> timers(int shard, Instant after, Instant until) {
        return timers(shard, after, until, message -> message);
    }

    private CompletionStage<List<Due>> timers(int shard, Instant after, Instant until, UnaryOperator<Message> kept) {
        var range =
                new Sql(" WHERE shard = ? AND due > ? AND due <= ?", List.of(shard, Times.of(after), Times.of(until)));
        return reads.plain(session -> session.indexed(
                Sql.of(
                        "SELECT due, id, NULL, position FROM {schema}.run",
                        range,
                        " UNION ALL SELECT due, NULL, body, position FROM {schema}.slot",
                        range,
                        IN_ORDER),
                row -> timer(row, kept)));
    }

    private static Due timer(ResultSet row, UnaryOperator<Message> kept) throws SQLException {
        var at = Times.instant(row.getBigDecimal(1));
        return row.getString(2) == null
                ? new Due(
                        at,
                        null,
                        kept.apply(Bodies.read(row, 3, Slot.Delayed.class)
                                .delayed()
                                .message()))
                : new Due(at, Session.text(row, 2), null);
    }

    // --- waits

    private static Waiting waiting(ResultSet row) throws SQLException {
        return Bodies.read(row, 1, Slot.Wait.class).waiting();
    }

    @Override
    public CompletionStage<List<Waiting>> waits(String type) {
        return reads.plain(session -> session.indexed(
                Sql.of("SELECT body FROM {schema}.slot WHERE type = ", Sql.value(type), IN_ORDER),
                PostgresShardRows::waiting));
    }

    // Every message asks for the forms of its type, so all types share one statement.
    @Override
    public CompletionStage<List<String>> waitForms(String type) {
        return forms.ask(type);
    }

    // Jumps from each form to the next in the index, where DISTINCT would read all waits.
    private static List<List<String>> formsOf(Session session, List<String> types) throws SQLException {
        var sql = new Sql("""
                WITH RECURSIVE forms(place, type, form, body) AS (
                  SELECT place, type, '' COLLATE "C", NULL::text FROM unnest(?::text[]) WITH ORDINALITY u(type, place) UNION ALL
                  SELECT f.place, f.type, n.form, n.body FROM forms f, LATERAL
                    (SELECT form, body FROM {schema}.slot WHERE type = f.type AND form > f.form ORDER BY form LIMIT 1) n)
                SELECT body, place FROM forms WHERE body IS NOT NULL""", List.<Object>of((Object) types.toArray(String[]::new)));
        var found = types.stream().<List<String>>map(_ -> new ArrayList<>()).toList();
        var _ = session.indexed(
                sql,
                row -> found.get(row.getInt(2) - 1)
                        .add(Objects.requireNonNull(waiting(row).address()).form()));
        return found;
    }

    @Override
    public CompletionStage<List<Waiting>> waitsAt(String type, Set<WaitAddress> addresses) {
        var keys = new Unnest("type text, form text, digest bigint");
        addresses.forEach(address -> keys.add(type, Bodies.digest(address.form()), address.digest()));
        return reads.plain(session -> session.indexed(
                Sql.of(
                        "SELECT body FROM ",
                        keys.sql(),
                        ", LATERAL (SELECT body FROM {schema}.slot WHERE type = u.type AND form = u.form"
                                + " AND digest = u.digest" + IN_ORDER + ") s"),
                PostgresShardRows::waiting));
    }

    // --- all shards

    @Override
    public CompletionStage<Map<String, Long>> openRuns() {
        return reads.plain(session -> session.byKey(
                Sql.of("SELECT rule, count(*) FROM {schema}.run WHERE due IS NOT NULL GROUP BY rule"),
                row -> Map.entry(Session.text(row, 1), row.getLong(2))));
    }

    @Override
    public CompletionStage<Map<Integer, Long>> sequences(int first, int last) {
        return reads.plain(session -> session.byKey(
                new Sql(
                        "SELECT shard, sequence FROM {schema}.shard WHERE shard BETWEEN ? AND ? AND sequence > 0",
                        List.of(first, last)),
                row -> Map.entry(row.getInt(1), row.getLong(2))));
    }

    @Override
    public OldMessages<?> oldMessages(Instant before) {
        return new MessagePruning(reads, epochs, () -> before);
    }

    @Override
    public CompletionStage<OldMessages<?>> oldMessages(PrunePlan plan) {
        return CompletableFuture.completedStage(new MessagePruning(reads, epochs, plan));
    }
}
