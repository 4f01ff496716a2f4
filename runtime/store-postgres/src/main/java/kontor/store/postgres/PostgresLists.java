package kontor.store.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import kontor.kernel.backend.Coalescer;
import kontor.kernel.backend.Cursors;
import kontor.kernel.backend.ListRows;
import kontor.kernel.backend.ListRows.Mark;
import kontor.kernel.backend.ListRows.MessageScan;
import kontor.kernel.backend.Paging;
import kontor.kernel.backend.Sink;
import kontor.kernel.backend.Slot;
import kontor.kernel.backend.SubjectIndex;
import kontor.kernel.model.Shape;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.EachState;
import kontor.kernel.where.Filter;
import kontor.kernel.where.RowOrder.Place;
import kontor.sdk.words.Sort;
import kontor.store.sql.PageSearch;
import kontor.store.sql.RowQuery;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/** Scans messages, runs and rows. */
final class PostgresLists implements ListRows {
    private final Catalog nouns;
    private final Reads reads;
    private final Reads slowReads;
    private final Coalescer<MessageReads.Identity, Optional<LoggedMessage>> messages;

    /** The reads that may be slow go to {@code slowReads}. */
    PostgresLists(Catalog nouns, Reads reads, Reads slowReads) {
        this.nouns = nouns;
        this.reads = reads;
        this.slowReads = slowReads;
        this.messages = Gatherer.of(wanted -> reads.now(session -> MessageReads.logged(session, wanted)));
    }

    // --- messages

    @Override
    public CompletionStage<Optional<LoggedMessage>> message(@Nullable String source, String id) {
        return source == null
                ? reads.plain(session -> MessageReads.first(session, id))
                : messages.ask(new MessageReads.Identity(source, id));
    }

    @Override
    public CompletionStage<Void> messages(MessageScan scan, Sink<Long, LoggedMessage> sink) {
        var those = scan.withRuns() ? slowReads : reads;
        if (scan.newestFirst() || scan.type() != null) {
            return those.scan(session -> MessageReads.scan(session, scan, Long.MAX_VALUE, sink));
        }
        return settledPosition(scan.from())
                .thenCompose(last -> last <= scan.from()
                        ? CompletableFuture.allOf()
                        : those.scan(session -> MessageReads.scan(session, scan, last + 1, sink)));
    }

    private CompletionStage<Long> settledPosition(long known) {
        return reads.plain(session -> Writers.settledPosition(
                session, known, reads.database().settings().timeout()));
    }

    @Override
    public CompletionStage<Boolean> isCompleteUpTo(long position) {
        return settledPosition(0).thenApply(_ -> true);
    }

    @Override
    public CompletionStage<Long> lastPosition() {
        return settledPosition(0)
                .thenCompose(last -> reads.plain(session -> session.indexed(
                                Sql.of(
                                        "SELECT max(position) FROM {schema}.message WHERE position <= ",
                                        Sql.value(last)),
                                row -> row.getLong(1))
                        .getFirst()));
    }

    @Override
    public @Nullable SubjectIndex<SQLException> subjects() {
        return nouns.subjects().isUsable() ? new Subjects() : null;
    }

    private final class Subjects implements SubjectIndex<SQLException> {
        @Override
        public CompletionStage<Void> walk(Walk<SQLException> walk) {
            return slowReads.scan(session -> walk.in(new PostgresSubjects(session)));
        }

        @Override
        public <T> CompletionStage<T> search(Search<T, SQLException> search) {
            return reads.snapshot(Database.Plans.GENERIC, session -> search.in(new PostgresSubjects(session)));
        }
    }

    // --- runs

    @Override
    public CompletionStage<Void> runs(
            @Nullable RunState state, @Nullable String rule, Mark before, Sink<Mark, RunRecord> sink) {
        return slowReads.scan(session -> RunReads.scan(session, RunReads.matching(state, rule), before, sink));
    }

    @Override
    public CompletionStage<Long> countRuns(RunState state, @Nullable String rule, long enough) {
        var sql = Sql.of(
                "SELECT count(*) FROM (SELECT 1", RunReads.matching(state, rule), " LIMIT ", Sql.value(enough), ") r");
        return slowReads.snapshot(
                session -> session.query(sql, row -> row.getLong(1)).getFirst());
    }

    @Override
    public CompletionStage<Map<String, RunState>> states(Set<String> runs) {
        return reads.plain(session -> RunReads.states(session, runs));
    }

    @Override
    public CompletionStage<Optional<EachState>> openEach(String run) {
        return reads.plain(session -> session.first(
                "SELECT body FROM {schema}.slot WHERE kind = 'EACH' AND name = ? ORDER BY step",
                row -> Bodies.read(row, 1, Slot.Each.class).each().state(),
                run));
    }

    @Override
    public CompletionStage<Map<String, StoredSchedule>> schedules() {
        return reads.plain(session -> session.byKey(
                Sql.of("SELECT name, body FROM {schema}.slot WHERE kind = 'SCHEDULE'"),
                row -> Map.entry(
                        Session.text(row, 1),
                        Bodies.read(row, 2, Slot.Schedule.class).schedule())));
    }

    // --- rows

    @Override
    public CompletionStage<Void> rows(
            String noun, Filter where, List<Sort<?>> sort, @Nullable Place after, Paging<Place, EntityRow> page) {
        var table = nouns.get(noun);
        var meter = new QueryMeter(nouns.wasteful(), table, where, sort);
        return slowReads.scan(meter, session -> {
            var places = places(session, table, where, sort, after, page.most());
            meter.found(places.size());
            for (int from = 0; from < places.size(); ) {
                var some = places.subList(from, Math.min(places.size(), from + page.room()));
                var rows = table.entities(session, some.stream().map(Place::id).toList());
                if (!some.stream()
                        .allMatch(place -> page.add(
                                place, new EntityRow(place.id(), Objects.requireNonNull(rows.get(place.id())))))) {
                    return;
                }
                from += some.size();
            }
        });
    }

    private static List<Place> places(
            Session session, NounTable table, Filter where, List<Sort<?>> sort, @Nullable Place after, int limit)
            throws SQLException {
        try {
            return PageSearch.page(
                    new PostgresIndexedTable(session, table),
                    where,
                    sort,
                    after,
                    limit,
                    sql -> session.query(sql, row -> place(row, sort.size())));
        } catch (SQLException e) {
            if (after != null && Failures.isMistyped(e)) {
                throw Cursors.foreign();
            }
            throw e;
        }
    }

    private static Place place(ResultSet row, int sorts) throws SQLException {
        var keys = new ArrayList<@Nullable Object>();
        for (int i = 0; i < sorts; i++) {
            keys.add(row.getString(3 + i) == null ? null : Session.text(row, 3 + i));
        }
        return RowQuery.place(keys, Session.text(row, 2));
    }

    @Override
    public CompletionStage<List<String>> ids(String noun, Filter where, @Nullable String after, int limit) {
        var table = nouns.get(noun);
        var meter = new QueryMeter(nouns.wasteful(), table, where, List.of());
        return reads.snapshot(meter, session -> {
            var ids = PageSearch.byId(
                    new PostgresIndexedTable(session, table),
                    where,
                    after,
                    limit,
                    sql -> session.query(sql, row -> Session.text(row, 2)));
            meter.found(ids.size());
            return ids;
        });
    }

    @Override
    public CompletionStage<Void> storedRows(String noun, @Nullable String after, Sink<String, JsonNode> sink) {
        return slowReads.scan(session -> {
            var bare = Catalog.require(session, noun);
            var columns = Catalog.columns(session, bare.number()).stream()
                    .map(one -> new FieldColumn(
                            one.key(), one.key(), new Shape.Any(), FieldColumn.Kind.ofRecorded(one.kind()), one.name()))
                    .toList();
            var table = new NounTable(bare.number(), bare.noun(), noun, bare.name(), columns);
            session.stream(
                    Sql.of(
                            "SELECT id",
                            columns.stream().map(one -> ", " + one.quoted()).collect(Collectors.joining()),
                            " FROM " + table.relation() + " WHERE _deleted = 0",
                            Sql.and("id > ", after),
                            " ORDER BY id LIMIT " + sink.most()),
                    sink.room(),
                    row -> sink.add(Session.text(row, 1), table.state(row, 2)));
        });
    }
}
