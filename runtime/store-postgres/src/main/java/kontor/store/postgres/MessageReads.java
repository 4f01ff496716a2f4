package kontor.store.postgres;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import kontor.kernel.backend.ListRows;
import kontor.kernel.backend.Sink;
import kontor.kernel.backend.SubjectRows;
import kontor.kernel.message.Message;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.RunBrief;
import kontor.store.sql.Sql;

/** Reads the message log. */
final class MessageReads {
    static final String SELECT = "SELECT m.position, " + PackedBodies.EITHER + ", m.runs FROM ";
    private static final String BY_IDENTITY =
            ", LATERAL (SELECT * FROM {schema}.message WHERE id = u.id AND source = u.source LIMIT 1) m";
    /** Jumps from each type to the next in an index, where DISTINCT would read all messages. */
    static final String TYPES = """
            WITH RECURSIVE types(type) AS (SELECT min(type) FROM {schema}.message UNION ALL
              SELECT (SELECT min(type) FROM {schema}.message WHERE type > t.type) FROM types t WHERE t.type IS NOT NULL)
            """;

    /**
     * Finds the row {@code t} at the position of {@code u} while sorting is off. Other indexes hold the position too, and look as cheap
     * while a table is believed empty, but none has this order. With an equality, the planner would drop the order.
     */
    static final String AT_POSITION = "t.position >= u.position AND t.position <= u.position ORDER BY t.position";

    private static final int MOST_FOR_A_FLOOR = 100_000;

    record Identity(String source, String id) {
        static Identity of(Message message) {
            return new Identity(message.source(), message.id());
        }
    }

    /** A message with the ids of its runs. */
    record Found(long position, Message message, List<String> runs) {}

    private MessageReads() {}

    static Found found(ResultSet row) throws SQLException {
        return new Found(row.getLong(1), PackedBodies.message(row, 2), runIds(row, 3));
    }

    static List<String> runIds(ResultSet row, int column) throws SQLException {
        return row.getString(column) == null ? List.of() : List.of(Bodies.read(row, column, String[].class));
    }

    private static Sql unnest(Collection<Identity> messages) {
        var rows = new Unnest("source text, id text");
        messages.forEach(one -> rows.add(one.source(), one.id()));
        return rows.sql();
    }

    static Map<Identity, Boolean> pending(Session session, Set<Identity> messages) throws SQLException {
        return session.byKey(
                Sql.of("SELECT u.source, u.id, pending FROM ", unnest(messages), BY_IDENTITY),
                row -> Map.entry(new Identity(Session.text(row, 1), Session.text(row, 2)), row.getBoolean(3)));
    }

    static Map<Identity, Found> byIdentity(Session session, Collection<Identity> messages) throws SQLException {
        return messages.isEmpty()
                ? Map.of()
                : session.byKey(Sql.of(SELECT, unnest(messages), BY_IDENTITY), row -> {
                    var found = found(row);
                    return Map.entry(Identity.of(found.message()), found);
                });
    }

    /** Returns each of the messages with its runs, in the same order. They are confirmed, since a duplicate is acknowledged from them. */
    static List<Optional<LoggedMessage>> logged(Session session, List<Identity> messages) throws SQLException {
        var found = session.marks().confirmed(session, writers -> {
            var read = withRuns(session, byIdentity(session, messages).values());
            writersOf(session, read).forEach(writers::accept);
            return read;
        });
        var logged = new HashMap<Identity, LoggedMessage>();
        found.forEach(one -> logged.put(Identity.of(one.message()), one));
        return messages.stream()
                .map(one -> Optional.ofNullable(logged.get(one)))
                .toList();
    }

    // Of the runs, only those that have ended give the sender an outcome.
    private static List<Long> writersOf(Session session, List<LoggedMessage> messages) throws SQLException {
        if (messages.isEmpty()) {
            return List.of();
        }
        var ended = messages.stream()
                .flatMap(one -> one.runs().stream())
                .filter(run -> run.state().ended())
                .map(RunBrief::id)
                .toList();
        var sql = Sql.of(
                "(SELECT " + CommitMark.WRITER + " FROM {schema}.message WHERE position = ANY(",
                Sql.value(messages.stream().mapToLong(LoggedMessage::position).toArray()),
                ") ORDER BY position) UNION ALL SELECT " + CommitMark.WRITER + " FROM {schema}.run WHERE id",
                Session.anyOf(ended));
        return session.ordered(sql, row -> row.getLong(1));
    }

    static Optional<LoggedMessage> first(Session session, String id) throws SQLException {
        // The sum keeps the planner from walking the log in its order.
        var found = session.indexed(
                Sql.of(SELECT + "{schema}.message m WHERE id = ", Sql.value(id), " ORDER BY m.position + 0 LIMIT 1"),
                MessageReads::found);
        return withRuns(session, found).stream().findFirst();
    }

    // A message whose runs have gone since it was read has been pruned.
    private static List<LoggedMessage> withRuns(Session session, Collection<Found> messages) throws SQLException {
        var runs = RunReads.byId(
                session, messages.stream().flatMap(one -> one.runs().stream()).toList());
        return messages.stream()
                .filter(one -> runs.keySet().containsAll(one.runs()))
                .map(one -> new LoggedMessage(
                        one.position(),
                        one.message(),
                        one.runs().stream()
                                .map(id -> Objects.requireNonNull(runs.get(id)))
                                .map(run -> new RunBrief(run.id(), run.rule(), run.state(), run.result(), run.error()))
                                .toList()))
                .toList();
    }

    static List<Message> pendingOf(Session session, int shard) throws SQLException {
        return session.indexed(
                Sql.of(
                        "SELECT " + PackedBodies.EITHER + " FROM {schema}.message WHERE pending AND shard = ",
                        Sql.value(shard),
                        " ORDER BY position + 0"),
                row -> PackedBodies.message(row, 1));
    }

    /** Passes on the messages of a scan that are below a position. */
    static void scan(Session session, ListRows.MessageScan scan, long below, Sink<Long, LoggedMessage> sink)
            throws SQLException {
        long floor = floor(session, scan);
        var rest = scan;
        for (int left = sink.most(); left > 0; ) {
            int limit = Math.min(left, sink.room());
            var found = session.query(page(rest, floor, below, limit), MessageReads::found);
            var messages = forScan(session, scan, found);
            if (!messages.stream().allMatch(one -> sink.add(one.position(), one)) || found.size() < limit) {
                return;
            }
            left -= limit;
            rest = rest.beyond(found.getLast().position());
        }
    }

    static List<LoggedMessage> forScan(Session session, SubjectRows.Scan scan, List<Found> found) throws SQLException {
        return scan.withRuns()
                ? withRuns(session, found)
                : found.stream()
                        .map(one -> new LoggedMessage(one.position(), one.message(), List.of()))
                        .toList();
    }

    // The sum keeps the planner to the indexes that are in the order of the scan.
    private static Sql page(ListRows.MessageScan scan, long floor, long below, int limit) {
        return Sql.of(
                SELECT + "{schema}.message m WHERE m.position > ",
                Sql.value(Math.max(floor, scan.after())),
                " AND m.position < ",
                Sql.value(Math.min(below, scan.before())),
                Sql.and("accepted + 0 >= ", scan.since() == null ? null : Times.of(scan.since())),
                Sql.and("type = ", scan.type()),
                scan.newestFirst() ? " ORDER BY m.position DESC LIMIT " : " ORDER BY m.position LIMIT ",
                Sql.value(limit));
    }

    // Positions do not follow the times of acceptance. Returns one below all wanted messages, or 0 if they are too many
    // to look at.
    static long floor(Session session, SubjectRows.Scan scan) throws SQLException {
        if (scan.since() == null || scan.after() > 0) {
            return 0;
        }
        var types = scan.type() == null
                ? Sql.of(TYPES)
                : Sql.of("WITH types(type) AS (SELECT ", Sql.value(scan.type()), "::text) ");
        var sql = Sql.of(
                types,
                "SELECT count(*), min(s.position) FROM (SELECT m.position FROM types t, LATERAL (SELECT position"
                        + " FROM {schema}.message WHERE type = t.type AND accepted >= ",
                Sql.value(Times.of(scan.since())),
                " ORDER BY accepted OFFSET 0) m LIMIT " + MOST_FOR_A_FLOOR + ") s");
        return session.query(sql, row -> switch (row.getInt(1)) {
                    case 0 -> Long.MAX_VALUE;
                    case MOST_FOR_A_FLOOR -> 0L;
                    default -> row.getLong(2) - 1;
                })
                .getFirst();
    }
}
