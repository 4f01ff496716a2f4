package kontor.store.embedded.query;

import com.fasterxml.jackson.databind.JsonNode;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.backend.ListRows;
import kontor.kernel.backend.Paging;
import kontor.kernel.backend.Sink;
import kontor.kernel.backend.SubjectIndex;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.RunBrief;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.EachState;
import kontor.kernel.where.Filter;
import kontor.kernel.where.RowOrder.Place;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Sort;
import kontor.store.embedded.schema.JsonColumns;
import kontor.store.embedded.schema.NounCatalog;
import kontor.store.embedded.schema.PackedColumns;
import kontor.store.embedded.schema.RowMappers;
import kontor.store.embedded.schema.SqliteSchema;
import kontor.store.embedded.schema.TimeColumns;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.table.ScheduleTable;
import kontor.store.embedded.table.TableLag;
import kontor.store.sql.PageSearch;
import kontor.store.sql.RowQuery;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/** Scans messages, runs and rows in SQLite. A run's position is its row number. */
public final class SqliteLists implements ListRows {
    public static final String MESSAGES =
            "SELECT " + RowMappers.MESSAGE + ", m.position, m.first_run, m.runs, m.event FROM k_message m WHERE ";
    /** A long scan is several statements, because each keeps the write-ahead log from being restarted. */
    private static final int PER_STATEMENT = 500;

    private final NounCatalog nouns;
    private final TableLag lag;
    private final ReaderPool readers;
    private final ReaderPool listReaders;

    /** The reads that may be slow go to {@code listReaders}. */
    public SqliteLists(NounCatalog nouns, TableLag lag, ReaderPool readers, ReaderPool listReaders) {
        this.nouns = nouns;
        this.lag = lag;
        this.readers = readers;
        this.listReaders = listReaders;
    }

    // --- messages

    @Override
    public CompletionStage<Optional<LoggedMessage>> message(@Nullable String source, String id) {
        if (source == null) {
            return readers.read(db ->
                    db.first(MESSAGES + "m.id = ? ORDER BY m.position LIMIT 1", row -> logged(db, row, true), id));
        }
        ReaderPool.Query<Optional<LoggedMessage>> query =
                db -> db.first(MESSAGES + "m.id = ? AND m.source = ?", row -> logged(db, row, true), id, source);
        // Most ids are new and need not wait for the tables. A message that exists is read again, because its runs may
        // have changed.
        return lag.touches(id)
                ? readers.readBriefly(query)
                : readers.readWithoutWaiting(query)
                        .thenCompose(found ->
                                found.isEmpty() ? CompletableFuture.completedStage(found) : readers.readBriefly(query));
    }

    static LoggedMessage logged(SqlConnection db, ResultSet message, boolean withRuns) throws SQLException {
        long first = message.getLong(13);
        long count = withRuns ? message.getLong(14) : 0;
        var runs = count == 0
                ? List.<RunBrief>of()
                : db.list(
                        "SELECT r.id, r.rule, r.state, r.error, " + RowMappers.RESULT
                                + " FROM k_run r JOIN k_message m ON m.position = r.message"
                                + " WHERE r.run BETWEEN ? AND ? ORDER BY r.run",
                        row -> new RunBrief(
                                row.getString(1),
                                row.getString(2),
                                RowMappers.state(row.getString(3)),
                                PackedColumns.result(row, 5),
                                JsonColumns.refused(row.getString(4))),
                        first,
                        first + count - 1);
        return new LoggedMessage(message.getLong(12), message(db, message), runs);
    }

    /** Reads a row of {@link #MESSAGES}. */
    public static Message message(SqlConnection db, ResultSet row) throws SQLException {
        long number = row.getLong(15);
        if (number == 0) {
            return RowMappers.message(row, 1);
        }
        var id = row.getString(1);
        var event = EntityQueries.event(db, number)
                .orElseThrow(() -> new KontorException(
                        Code.STORE_DAMAGED,
                        "the event that holds the data of the message " + id
                                + " is missing. Run ./kontor verify, and restore a backup"));
        return RowMappers.message(row, 1, event);
    }

    @Override
    public CompletionStage<Void> messages(MessageScan scan, Sink<Long, LoggedMessage> sink) {
        return (scan.withRuns() ? listReaders : readers).scan(false, db -> {
            long floor = scan.since() == null ? 0 : firstPositionSince(db, scan.since()) - 1;
            var last = new long[] {scan.from()};
            for (int left = sink.most(); left > 0; left -= PER_STATEMENT) {
                var sql = messages(scan.beyond(last[0]), floor, Math.min(left, PER_STATEMENT));
                int taken = db.readWhile(sql, row -> {
                    var logged = logged(db, row, scan.withRuns());
                    last[0] = logged.position();
                    return sink.add(logged.position(), logged);
                });
                if (taken < PER_STATEMENT) {
                    return;
                }
            }
        });
    }

    private static Sql messages(MessageScan scan, long floor, int limit) {
        return Sql.of(
                MESSAGES + "m.position > ",
                Sql.value(Math.max(floor, scan.after())),
                " AND m.position < ",
                Sql.value(scan.before()),
                Sql.and("m.accepted >= ", TimeColumns.of(scan.since())),
                Sql.and("m.type = ", scan.type()),
                scan.newestFirst() ? " ORDER BY m.position DESC LIMIT " : " ORDER BY m.position LIMIT ",
                Sql.value(limit));
    }

    // No message before this position was accepted at or after the instant.
    static long firstPositionSince(SqlConnection db, Instant since) throws SQLException {
        long blocks = db.number("SELECT coalesce(max(block), -1) + 1 FROM k_block");
        return db.first(
                                "SELECT min(block) FROM k_block WHERE latest >= ?",
                                row -> row.getObject(1) == null ? blocks : row.getLong(1),
                                TimeColumns.clampedNanos(since))
                        .orElse(blocks)
                * SqliteSchema.BLOCK_SIZE;
    }

    @Override
    public CompletionStage<Long> lastPosition() {
        return readers.read(db -> db.number("SELECT max(position) FROM k_message"));
    }

    @Override
    public SubjectIndex<SQLException> subjects() {
        return new SubjectIndex<>() {
            @Override
            public CompletionStage<Void> walk(Walk<SQLException> walk) {
                return listReaders.scan(false, db -> walk.in(new SqliteSubjects(db)));
            }

            @Override
            public <T> CompletionStage<T> search(Search<T, SQLException> search) {
                return readers.readBriefly(db -> search.in(new SqliteSubjects(db)));
            }
        };
    }

    // --- runs

    @Override
    public CompletionStage<Void> runs(
            @Nullable RunState state, @Nullable String rule, Mark before, Sink<Mark, RunRecord> sink) {
        var sql = Sql.of(
                "SELECT " + RowMappers.RUN + ", r.run FROM k_run r " + index(state, rule),
                " JOIN k_message m ON m.position = r.message WHERE r.run < ",
                Sql.value(before.position()),
                state == null ? "" : " AND " + isIn(state),
                Sql.and("r.rule = ", rule),
                " ORDER BY r.run DESC LIMIT ",
                Sql.value(sink.most()));
        return listReaders.scan(
                false,
                db -> db.readWhile(
                        sql,
                        row -> sink.add(new Mark(row.getLong(RowMappers.RUN_COLUMNS + 1), 0), RowMappers.run(row, 1))));
    }

    private static String index(@Nullable RunState state, @Nullable String rule) {
        return rule == null ? index(state) : index(state).replace("k_run_state", "k_run_rule_state");
    }

    // The index is named, because SQLite would rather scan all runs in order than sort a few.
    static String index(@Nullable RunState state) {
        return switch (state) {
            case null -> "";
            case COMPLETED -> "";
            case RUNNING -> "INDEXED BY k_run_awake";
            case REFUSED -> "INDEXED BY k_run_refused";
            default -> "INDEXED BY k_run_state";
        };
    }

    // Repeats the condition of the partial index, because SQLite does not infer it from the state.
    static String isIn(RunState state) {
        var is = "r.state = '" + state.word() + "'";
        return switch (state) {
            case COMPLETED, REFUSED -> is;
            case RUNNING -> is + " AND r.state IN " + SqliteSchema.AWAKE;
            default -> is + " AND " + SqliteSchema.NOTABLE;
        };
    }

    @Override
    public CompletionStage<Long> countRuns(RunState state, @Nullable String rule, long enough) {
        var sql = Sql.of(
                "SELECT count(*) FROM (SELECT 1 FROM k_run r " + index(state, rule) + " WHERE " + isIn(state),
                Sql.and("r.rule = ", rule),
                " LIMIT ",
                Sql.value(enough),
                ")");
        return listReaders.read(db ->
                db.listDynamic(sql.text(), row -> row.getLong(1), sql.values()).getFirst());
    }

    @Override
    public CompletionStage<Map<String, RunState>> states(Set<String> runs) {
        return readers.read(db -> {
            var states = new HashMap<String, RunState>();
            db.forEachRow(
                    "SELECT id, state FROM k_run WHERE id IN (SELECT value FROM json_each(?))",
                    row -> states.put(row.getString(1), RowMappers.state(row.getString(2))),
                    List.of(Json.text(Json.of(runs))));
            return states;
        });
    }

    @Override
    public CompletionStage<Optional<EachState>> openEach(String run) {
        return readers.read(db -> db.first(
                "SELECT e.state FROM k_each e JOIN k_run r ON r.run = e.run WHERE r.id = ?",
                row -> JsonColumns.each(row.getString(1)),
                run));
    }

    @Override
    public CompletionStage<Map<String, StoredSchedule>> schedules() {
        return readers.readInTransaction(ScheduleTable::all);
    }

    // --- rows

    @Override
    public CompletionStage<Void> rows(
            String noun, Filter where, List<Sort<?>> sort, @Nullable Place after, Paging<Place, EntityRow> page) {
        var table = nouns.get(noun);
        return listReaders.scan(true, db -> {
            var meter = new QueryMeter(db, nouns.wasteful(), table, where, sort);
            var found = PageSearch.page(
                    new SqliteIndexedTable(db, table),
                    where,
                    sort,
                    after,
                    page.most(),
                    sql -> db.listDynamic(
                            sql.text(), row -> Map.entry(row.getLong(1), place(row, sort.size())), sql.values()));
            meter.listed(found.size());
            for (int from = 0; from < found.size(); ) {
                var some = found.subList(from, Math.min(found.size(), from + page.room()));
                var rows = EntityQueries.rows(
                        db, table, some.stream().map(Map.Entry::getKey).toList());
                // Each row exists, because both reads are in one transaction.
                if (!some.stream()
                        .allMatch(one -> page.add(one.getValue(), Objects.requireNonNull(rows.get(one.getKey()))))) {
                    return;
                }
                from += some.size();
            }
        });
    }

    private static Place place(ResultSet row, int sorts) throws SQLException {
        var keys = new ArrayList<@Nullable Object>();
        for (int i = 0; i < sorts; i++) {
            keys.add(row.getObject(3 + i));
        }
        return RowQuery.place(keys, row.getString(2));
    }

    @Override
    public CompletionStage<List<String>> ids(String noun, Filter where, @Nullable String after, int limit) {
        var table = nouns.get(noun);
        return readers.readInTransaction(db -> {
            var meter = new QueryMeter(db, nouns.wasteful(), table, where, List.of());
            var ids = PageSearch.byId(
                    new SqliteIndexedTable(db, table),
                    where,
                    after,
                    limit,
                    sql -> db.listDynamic(sql.text(), row -> row.getString(2), sql.values()));
            meter.listed(ids.size());
            return ids;
        });
    }

    @Override
    public CompletionStage<Void> storedRows(String noun, @Nullable String after, Sink<String, JsonNode> sink) {
        return listReaders.scan(true, db -> RawRows.scan(db, noun, after, sink));
    }
}
