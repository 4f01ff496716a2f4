package kontor.store.postgres;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import kontor.kernel.backend.Columns;
import kontor.kernel.backend.EntityRows.Gap;
import kontor.kernel.backend.Nouns;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape.FieldShape;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.advice.Indexing;
import kontor.store.advice.WastefulQueries;
import org.jspecify.annotations.Nullable;

/** The tables of the nouns in use, and what the store has recorded about all that it has ever had. */
final class Catalog extends Nouns<NounTable> {
    private static final Duration LOCK_PATIENCE = Duration.ofMinutes(2);
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final Duration RUNNING_PATIENCE = Duration.ofSeconds(1);

    private final WastefulQueries wasteful = new WastefulQueries(Indexing.SORTED);
    private final Database database;
    private final boolean mayChange;
    private final SubjectUpkeep subjects;
    private volatile @Nullable IndexBuild build;

    Catalog(Database database, boolean mayChange) {
        super(NounTable::noun);
        this.database = database;
        this.mayChange = mayChange;
        this.subjects = new SubjectUpkeep(database);
    }

    SubjectUpkeep subjects() {
        return subjects;
    }

    boolean mayChange() {
        return mayChange;
    }

    /** Creates the tables, columns and indexes that these nouns lack, and switches to them. Blocks. */
    void migrate(Collection<NounModel> models) {
        boolean isRunning = !inOrder().isEmpty();
        stopIndexing();
        use(models.isEmpty() ? List.of() : database.despiteStalls(session -> migratePatiently(session, models)));
        if (mayChange && !models.isEmpty()) {
            index(isRunning);
            subjects.wake();
        }
    }

    // A node that starts waits for its indexes. One that is running does no work while it switches releases, so it must
    // not.
    private void index(boolean isRunning) {
        var indexes = database.read(session -> new Indexes(session, inOrder()));
        if (database.read(indexes::next).isPresent()) {
            var started = new IndexBuild(database, indexes);
            build = started;
            var awaited = started.start();
            (isRunning ? awaited.completeOnTimeout(false, RUNNING_PATIENCE.toMillis(), TimeUnit.MILLISECONDS) : awaited)
                    .join();
        }
    }

    /** Leaves the indexes that are still missing to other nodes, or to the next start. */
    void stopIndexing() {
        var current = build;
        if (current != null) {
            current.close();
        }
    }

    // A change that waits for a long report makes all writes wait behind it, so it steps back and tries again.
    private List<NounTable> migratePatiently(Session session, Collection<NounModel> models) throws SQLException {
        // Another node's migration may take its time. The pool resets this.
        session.connection().setNetworkTimeout(Runnable::run, 0);
        long start = System.nanoTime();
        while (true) {
            try {
                return Database.transaction(session, _ -> migrate(session, models));
            } catch (SQLException e) {
                if (!Failures.isLocked(e) || System.nanoTime() - start > LOCK_PATIENCE.toNanos()) {
                    throw e;
                }
                Writers.endFrozen(session);
                LockSupport.parkNanos(PAUSE.toNanos());
                while (Indexes.underWay(session) == Indexes.Activity.WORKING) {
                    LockSupport.parkNanos(PAUSE.toNanos());
                    start = System.nanoTime();
                }
            }
        }
    }

    private List<NounTable> migrate(Session session, Collection<NounModel> models) throws SQLException {
        session.update("SET LOCAL statement_timeout = 0; SET LOCAL lock_timeout = 0");
        Tables.lock(session);
        session.update("SET LOCAL lock_timeout = '500ms'");
        var tables = new ArrayList<NounTable>();
        for (var model : models) {
            tables.add(new Migration(session, model, mayChange).run());
        }
        return tables;
    }

    // --- gaps

    /** Returns the nouns in use that have a gap. Another node may have filled it, so the store is asked. Blocks. */
    Set<String> unfilled(Gap gap) {
        if (!mayChange || inOrder().isEmpty()) {
            return Set.of();
        }
        var numbers = database.read(session -> session.query(
                "SELECT noun, name FROM {schema}.noun_column WHERE "
                        + (gap == Gap.VALUES ? "NOT filled" : "claims = 'BEGUN'"),
                row -> Map.entry(row.getInt(1), row.getString(2))));
        return inOrder().stream()
                .filter(table -> table.columns().stream()
                        .anyMatch(column -> numbers.contains(Map.entry(table.number(), column.name()))))
                .map(table -> table.noun().name())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    void filled(NounTable table, Gap gap) {
        database.transaction(session -> gap == Gap.VALUES
                ? session.update(
                        "UPDATE {schema}.noun_column SET filled = true WHERE noun = ? AND name = ANY(?::text[])",
                        table.number(),
                        names(table))
                : session.update(
                        "UPDATE {schema}.noun_column SET claims = 'DONE'"
                                + " WHERE noun = ? AND claims = 'BEGUN' AND field = ANY(?::text[])",
                        table.number(),
                        uniqueFields(table)));
    }

    private static String[] names(NounTable table) {
        return table.columns().stream().map(FieldColumn::name).toArray(String[]::new);
    }

    static String[] uniqueFields(NounTable table) {
        return table.noun().fields().stream()
                .filter(FieldShape::unique)
                .map(field -> table.storedField(field.name()))
                .toArray(String[]::new);
    }

    Map<String, Instant> columnsAdded(Session session, Instant after) throws SQLException {
        var added = new TreeMap<String, Instant>();
        for (var table : inOrder()) {
            session.first(
                            "SELECT extract(epoch FROM added) FROM {schema}.noun_column WHERE noun = ?"
                                    + " AND name = ANY(?::text[]) AND extract(epoch FROM added) > ? ORDER BY added",
                            row -> Times.instant(row.getBigDecimal(1)),
                            table.number(),
                            names(table),
                            Times.of(after))
                    .ifPresent(at -> added.put(table.noun().name(), at));
        }
        return added;
    }

    // --- all stored nouns, whichever are in use

    static List<String> storedNames(Session session) throws SQLException {
        return session.query("SELECT name FROM {schema}.noun ORDER BY name", row -> Session.text(row, 1));
    }

    /** Returns a stored noun's table without its fields. */
    static Optional<NounTable> stored(Session session, String noun) throws SQLException {
        return session.first(
                "SELECT noun, relation FROM {schema}.noun WHERE name = ?",
                row -> new NounTable(row.getInt(1), Nouns.bare(noun), noun, row.getString(2), List.of()),
                noun);
    }

    static NounTable require(Session session, String noun) throws SQLException {
        return stored(session, noun)
                .orElseThrow(() -> new KontorException(Code.NOUN_NOT_IN_STORE, "the store has no noun '" + noun + "'"));
    }

    static List<Columns.Stored> columns(Session session, int noun) throws SQLException {
        return session.query(
                "SELECT field, kind, name FROM {schema}.noun_column WHERE noun = ? ORDER BY field",
                row -> new Columns.Stored(Session.text(row, 1), row.getString(2), row.getString(3)),
                noun);
    }

    WastefulQueries wasteful() {
        return wasteful;
    }
}
