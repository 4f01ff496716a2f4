package kontor.store.embedded.schema;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import kontor.kernel.backend.Columns;
import kontor.kernel.backend.EntityRows.Gap;
import kontor.kernel.backend.Nouns;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape.FieldShape;
import kontor.store.advice.Indexing;
import kontor.store.advice.WastefulQueries;
import kontor.store.embedded.sqlite.SqlConnection;

/** The tables of the nouns. They are migrated to the nouns' current records when the store is opened. */
public final class NounCatalog extends Nouns<SqliteNounTable> {
    private volatile Map<Gap, Set<String>> unfilled =
            Map.of(Gap.VALUES, new ConcurrentSkipListSet<>(), Gap.CLAIMS, new ConcurrentSkipListSet<>());

    private final WastefulQueries wasteful = new WastefulQueries(Indexing.SORTED);

    private NounCatalog() {
        super(SqliteNounTable::noun);
    }

    /** Finds or creates the tables. New fields get columns; the columns and tables of removed fields and nouns are retained. */
    public static NounCatalog prepare(SqlConnection db, Collection<NounModel> models) throws SQLException {
        var nouns = new NounCatalog();
        var tables = new ArrayList<SqliteNounTable>();
        for (var model : models) {
            tables.add(nouns.table(db, model));
        }
        nouns.use(tables);
        return nouns;
    }

    /** Switches to the tables of another catalog. */
    public void use(NounCatalog next) {
        use(next.inOrder());
        unfilled = next.unfilled;
    }

    /** Returns the nouns that have this gap. */
    public Set<String> unfilled(Gap gap) {
        return Objects.requireNonNull(unfilled.get(gap));
    }

    /** Records that a table's gap is filled. */
    public void filled(SqlConnection db, SqliteNounTable table, Gap gap) throws SQLException {
        switch (gap) {
            case VALUES -> SqliteSchema.putMeta(db, "stale " + table.number(), "no");
            case CLAIMS -> UniqueFields.markClaimed(db, table);
        }
        unfilled(gap).remove(table.noun().name());
    }

    /** Returns the names under which nouns have tables, whichever nouns the store was opened with. */
    public static List<String> storedNames(SqlConnection db) throws SQLException {
        return db.list("SELECT name FROM k_noun ORDER BY name", row -> row.getString(1));
    }

    /** Returns a stored noun's table without its fields, whichever nouns the store was opened with. */
    public static Optional<SqliteNounTable> bare(SqlConnection db, String noun) throws SQLException {
        return db.first(
                "SELECT noun, relation FROM k_noun WHERE name = ?",
                row -> new SqliteNounTable(row.getInt(1), Nouns.bare(noun), noun, row.getString(2), List.of()),
                noun);
    }

    private SqliteNounTable table(SqlConnection db, NounModel model) throws SQLException {
        var key = Columns.key(model.names(), model.name(), storedNames(db));
        var found = db.first(
                "SELECT noun, relation FROM k_noun WHERE name = ?",
                row -> Map.entry(row.getInt(1), row.getString(2)),
                key);
        int number = found.isPresent()
                ? found.get().getKey()
                : (int) db.number("SELECT coalesce(max(noun), 0) + 1 FROM k_noun");
        var relation = found.isPresent() ? found.get().getValue() : relation(db, model.name());
        if (found.isEmpty()) {
            db.update("INSERT INTO k_noun(noun, name, relation) VALUES(?, ?, ?)", number, model.name(), relation);
        }
        var added = new ArrayList<String>();
        var columns = columns(db, number, model, found.isEmpty(), takenNames(db, relation), added);
        if (found.isEmpty()) {
            create(db, relation, added);
        } else {
            for (var definition : added) {
                db.exec("ALTER TABLE " + NounColumn.quoted(relation) + " ADD COLUMN " + definition);
            }
        }
        var table = new SqliteNounTable(number, model, key, relation, columns);
        new NounIndexes(table).migrate(db);
        if (SqliteSchema.getMeta(db, "stale " + number).equals("yes")) {
            unfilled(Gap.VALUES).add(model.name());
        }
        if (UniqueFields.prepare(db, table)) {
            unfilled(Gap.CLAIMS).add(model.name());
        }
        return table;
    }

    // Names are case-insensitive in SQLite but not in Kontor, and some prefixes are reserved.
    private static String relation(SqlConnection db, String name) throws SQLException {
        var lower = name.toLowerCase(Locale.ROOT);
        var base = lower.startsWith("k_") || lower.startsWith("sqlite") ? "n_" + name : name;
        var candidate = base;
        for (int i = 2;
                db.number("SELECT count(*) FROM sqlite_schema WHERE lower(name) = lower(?)", candidate) > 0;
                i++) {
            candidate = base + "_" + i;
        }
        return candidate;
    }

    // With all columns at once: SQLite parses the whole schema again after each ALTER TABLE.
    private static void create(SqlConnection db, String relation, List<String> definitions) throws SQLException {
        var table = NounColumn.quoted(relation);
        db.exec("CREATE TABLE " + table + "(_row INTEGER PRIMARY KEY, id TEXT NOT NULL, _version INTEGER NOT NULL,"
                + " _head INTEGER NOT NULL, _created INTEGER, _updated INTEGER NOT NULL, _deleted INTEGER NOT NULL,"
                + " _hash TEXT NOT NULL"
                + definitions.stream().map(definition -> ", " + definition).collect(Collectors.joining()) + ")");
        db.exec("CREATE UNIQUE INDEX " + NounColumn.quoted("k_id " + relation) + " ON " + table + "(id)");
        db.exec("CREATE INDEX " + NounColumn.quoted("k_created " + relation) + " ON " + table
                + "(_created) WHERE _deleted = 0");
    }

    /** Returns the columns of a noun's fields, and adds the definitions of those that its table lacks to {@code added}. */
    private List<NounColumn> columns(
            SqlConnection db, int number, NounModel model, boolean isNewTable, Set<String> taken, List<String> added)
            throws SQLException {
        var stored = new Columns(
                db.list(
                        "SELECT field, kind, name FROM k_column WHERE noun = ?",
                        row -> new Columns.Stored(row.getString(1), row.getString(2), row.getString(3)),
                        number),
                isNewTable);
        var result = new ArrayList<NounColumn>();
        for (var field : model.fields()) {
            var kind = NounColumn.kind(field.shape());
            var plan = stored.plan(field, kind.name());
            var kept = plan.kept();
            if (kept != null) {
                result.add(new NounColumn(field.name(), field.shape(), kind, kept, field.indexed()));
            } else {
                result.add(add(field, taken, added));
                putColumn(
                        db,
                        number,
                        plan.key(),
                        kind.name() + plan.suffix(),
                        result.getLast().name());
            }
            if (plan.needsFilling()) {
                SqliteSchema.putMeta(db, "stale " + number, "yes");
            }
        }
        return result;
    }

    private static void putColumn(SqlConnection db, int noun, String field, String kind, String column)
            throws SQLException {
        db.update(
                "INSERT OR REPLACE INTO k_column(noun, field, kind, name) VALUES(?, ?, ?, ?)",
                noun,
                field,
                kind,
                column);
    }

    private static Set<String> takenNames(SqlConnection db, String relation) throws SQLException {
        var taken = new HashSet<>(
                db.list("SELECT lower(name) FROM pragma_table_info(?)", row -> row.getString(1), relation));
        // SQLite's own names for a row's number.
        taken.addAll(List.of("rowid", "oid", "_rowid_"));
        taken.addAll(List.of(SqliteNounTable.SYSTEM_COLUMNS.split(", ")));
        return taken;
    }

    private static NounColumn add(FieldShape field, Set<String> taken, List<String> added) {
        var kind = NounColumn.kind(field.shape());
        var name = Columns.freeName(field.name(), free -> taken.add(free.toLowerCase(Locale.ROOT)));
        var column = new NounColumn(field.name(), field.shape(), kind, name, field.indexed());
        added.add(column.quoted() + " " + kind.type());
        if (kind == NounColumn.Kind.KEYED) {
            added.add(column.comparable());
        }
        return column;
    }

    public WastefulQueries wasteful() {
        return wasteful;
    }
}
