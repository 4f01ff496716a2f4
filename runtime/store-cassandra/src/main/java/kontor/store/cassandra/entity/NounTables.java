package kontor.store.cassandra.entity;

import com.datastax.oss.driver.api.core.cql.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kontor.kernel.message.Ids;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape.FieldShape;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.StoredNames;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.cql.Parallel;
import org.jspecify.annotations.Nullable;

/**
 * The tables of the nouns, and the schema changes that the current records need. New fields get columns; the columns of
 * removed fields are retained. A field whose type has changed gets a new column, which is empty until a rebuild.
 */
public final class NounTables {
    private static final Pattern SIMPLE = Pattern.compile("[A-Z][A-Za-z0-9]{0,30}");
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z][A-Za-z0-9_]*");
    private static final Pattern CAPITAL = Pattern.compile("([A-Z])");
    private static final int MAX_PREFIX = 24;
    private static final int HASH_LENGTH = 8;

    private final Map<String, NounTable> byName = new ConcurrentHashMap<>();
    private volatile List<NounTable> current = List.of();
    private final List<String> statements = new ArrayList<>();
    private final List<Column> columns = new ArrayList<>();

    /** A row of {@code k_column}: how a field was stored when its column was created. */
    public record Column(
            String noun,
            String field,
            String kind,
            String name,
            @Nullable String key,
            boolean ready) {}

    private NounTables() {}

    /** Reads the columns of all nouns from {@code k_column}. */
    public static CompletionStage<List<Column>> read(Cql cql) {
        return cql.all("SELECT noun, field, kind, name, key, ready FROM k_column")
                .thenApply(rows -> rows.stream()
                        .filter(row -> !row.isNull(2))
                        .map(NounTables::column)
                        .toList());
    }

    private static Column column(Row row) {
        return new Column(
                row.getString(0),
                row.getString(1),
                row.getString(2),
                row.getString(3),
                row.getString(4),
                row.getBoolean(5));
    }

    /**
     * Returns the tables of these nouns, after creating or altering them where necessary.
     *
     * @param models the nouns
     * @param mayCreate whether the schema may be changed; if not, a necessary change fails with KON-3016
     */
    public static CompletionStage<NounTables> open(Cql cql, Collection<NounModel> models, boolean mayCreate) {
        return read(cql).thenCompose(known -> {
            var tables = of(models, known);
            if (tables.statements.isEmpty() && tables.columns.isEmpty()) {
                return CompletableFuture.completedStage(tables);
            }
            if (!mayCreate) {
                return CompletableFuture.failedStage(new KontorException(
                        Code.SCHEMA_OUTDATED,
                        "the tables of the nouns are not as this version needs them (" + tables.statements.size()
                                + " statements, the first: "
                                + (tables.statements.isEmpty() ? "a note" : tables.statements.getFirst())
                                + "). Run ./kontor schema with the same vocabularies, then start the node again"));
            }
            return new SchemaLock(cql).withLock(() -> createMissing(cql, models));
        });
    }

    // Reads the columns again: another node may have created the tables while this one waited for the lock.
    private static CompletionStage<NounTables> createMissing(Cql cql, Collection<NounModel> models) {
        return read(cql).thenCompose(known -> {
            var tables = of(models, known);
            return Parallel.each(tables.statements, 1, cql::define)
                    .thenCompose(_ -> tables.recordColumns(cql))
                    .thenApply(_ -> tables);
        });
    }

    /**
     * Returns the tables of these nouns, with the schema changes that they need.
     *
     * @param models the nouns
     * @param known the result of {@link #read}
     */
    public static NounTables of(Collection<NounModel> models, List<Column> known) {
        var tables = new NounTables();
        var names = known.stream().map(Column::noun).collect(Collectors.toSet());
        var built = new ArrayList<NounTable>();
        for (var model : models) {
            var stored = StoredNames.key(model.names(), model.name(), names);
            var existing = new HashMap<String, Column>();
            known.stream()
                    .filter(column -> column.noun().equals(stored))
                    .forEach(column -> existing.put(column.field(), column));
            built.add(tables.table(model, stored, existing));
        }
        tables.use(built);
        return tables;
    }

    /** Switches to these tables. Earlier names stay resolvable for the writes in progress. */
    public void use(List<NounTable> next) {
        next.forEach(table -> table.noun().names().forEach(name -> byName.put(name, table)));
        current = List.copyOf(next);
    }

    /** Returns the statements to run, in order, before the tables can be used; none if the schema is up to date. */
    List<String> statements() {
        return statements;
    }

    /** Records the new columns in {@code k_column}. Called after the statements have run. */
    CompletionStage<Void> recordColumns(Cql cql) {
        return Parallel.each(
                columns,
                8,
                column -> cql.run(
                        "INSERT INTO k_column(noun, field, kind, name, key, ready) VALUES(?, ?, ?, ?, ?, ?)",
                        column.noun(),
                        column.field(),
                        column.kind(),
                        column.name(),
                        column.key(),
                        column.ready()));
    }

    /** Returns the nouns whose rows must be rebuilt from their events. */
    public Set<String> stale() {
        return current.stream()
                .filter(table -> !table.fields().stream().allMatch(FieldColumn::ready))
                .map(table -> table.noun().name())
                .collect(Collectors.toSet());
    }

    /** Returns whether a noun still needs a rebuild; another node may have done it in the meantime. */
    public CompletionStage<Boolean> isStale(Cql cql, String noun) {
        var table = get(noun);
        return read(cql).thenApply(known -> {
            boolean still = known.stream()
                    .filter(column -> column.noun().equals(table.storedName())
                            && table.fields().stream()
                                    .anyMatch(field -> field.storedName().equals(column.field())))
                    .anyMatch(column -> !column.ready());
            if (!still) {
                table.markReady();
            }
            return still;
        });
    }

    /** Returns a noun's table. Refused with KON-3404 if there is no such noun. */
    public NounTable get(String noun) {
        var table = byName.get(noun);
        if (table == null) {
            throw new KontorException(
                    Code.NOUN_NOT_IN_STORE,
                    "the store has no noun '" + noun + "'; it was opened with " + byName.keySet());
        }
        return table;
    }

    /** Returns all tables, ordered by the names of their nouns. */
    public List<NounTable> inOrder() {
        return current.stream()
                .sorted(Comparator.comparing(table -> table.noun().name()))
                .toList();
    }

    /** Records that a noun no longer needs a rebuild. */
    public CompletionStage<Void> markRebuilt(Cql cql, NounTable table) {
        return Parallel.each(
                        table.fields(),
                        8,
                        field -> cql.run(
                                "UPDATE k_column SET ready = true WHERE noun = ? AND field = ?",
                                table.storedName(),
                                field.storedName()))
                .thenAccept(_ -> table.markReady());
    }

    // --- schema changes

    private NounTable table(NounModel model, String stored, Map<String, Column> existing) {
        var relation = relation(stored);
        var fresh = existing.isEmpty();
        var taken = new HashSet<String>();
        existing.values().forEach(column -> taken.add(column.name()));
        taken.add(NounTable.ID);
        var fields = new ArrayList<FieldColumn>();
        var added = new ArrayList<FieldColumn>();
        for (var shape : model.fields()) {
            var field = field(shape, existing, taken);
            var before = existing.get(field.storedName());
            fields.add(field);
            if (before == null || !before.equals(column(stored, field))) {
                added.add(field);
                columns.add(column(stored, field));
            }
        }
        if (fresh) {
            create(relation, fields);
        } else {
            alter(relation, added);
        }
        index(relation, fresh ? fields : added, fresh);
        if (model.fields().isEmpty() && fresh) {
            columns.add(new Column(model.name(), "", FieldColumn.Kind.TEXT.name(), "", null, true));
        }
        return new NounTable(model, stored, fields);
    }

    private static FieldColumn field(FieldShape shape, Map<String, Column> existing, Set<String> taken) {
        var stored = StoredNames.key(shape.names(), shape.name(), existing.keySet());
        var suffix = StoredNames.suffix(shape, existing.keySet());
        var before = existing.get(stored);
        var kind = FieldColumn.Kind.of(shape.shape());
        var key = shape.indexed() ? FieldKey.of(shape.shape()) : null;
        if (before == null) {
            // A new field has no values yet, so only its default can be missing.
            return new FieldColumn(
                    shape.name(),
                    shape.shape(),
                    kind,
                    freeName(shape.name() + suffix, taken),
                    key,
                    existing.isEmpty() || suffix.isEmpty(),
                    stored,
                    suffix);
        }
        boolean same = before.kind().equals(kind.name() + suffix);
        boolean keyed = key == null || key.usesFieldColumn() || key.name().equals(before.key());
        return new FieldColumn(
                shape.name(),
                shape.shape(),
                kind,
                same ? before.name() : freeName(shape.name() + suffix, taken),
                key,
                same && keyed && before.ready(),
                stored,
                suffix);
    }

    private static String freeName(String field, Set<String> taken) {
        // An index needs a column with a plain name. Names that begin with _ are reserved for the store.
        var base = PLAIN.matcher(field).matches() ? field : "f_" + Ids.hash(field);
        var name = base;
        for (int i = 2; !taken.add(name); i++) {
            name = base + "_" + i;
        }
        return name;
    }

    private static Column column(String noun, FieldColumn field) {
        var key = field.key();
        return new Column(
                noun,
                field.storedName(),
                field.kind().name() + field.suffix(),
                field.column(),
                key == null ? null : key.name(),
                field.ready());
    }

    private void create(String relation, List<FieldColumn> fields) {
        var sql = new StringBuilder("CREATE TABLE IF NOT EXISTS " + Cql.quoted(relation) + "(\"" + NounTable.SLOT
                + "\" int, id text, \"" + NounTable.VERSION + "\" bigint, \"" + NounTable.BORN + "\" bigint, \""
                + NounTable.CREATED + "\" text, \"" + NounTable.CREATED_KEY + "\" bigint, \"" + NounTable.UPDATED
                + "\" text, \"" + NounTable.HASH + "\" text, \"" + NounTable.GONE + "\" text, \""
                + NounTable.EMBEDDED_VERSION
                + "\" bigint, \"" + NounTable.LENGTH + "\" int");
        typed(fields)
                .forEach((column, type) ->
                        sql.append(", ").append(column).append(' ').append(type));
        statements.add(
                sql.append(", PRIMARY KEY ((\"" + NounTable.SLOT + "\"), id))").toString());
    }

    private void alter(String relation, List<FieldColumn> added) {
        typed(added)
                .forEach((column, type) -> statements.add(
                        "ALTER TABLE " + Cql.quoted(relation) + " ADD IF NOT EXISTS " + column + " " + type));
    }

    private static Map<String, String> typed(List<FieldColumn> fields) {
        var types = new java.util.LinkedHashMap<String, String>();
        for (var field : fields) {
            types.put(Cql.quoted(field.column()), field.kind().type());
            var key = field.key();
            if (key != null && !key.usesFieldColumn()) {
                types.put(Cql.quoted(field.keyColumn()), key.type());
            }
        }
        return types;
    }

    private void index(String relation, List<FieldColumn> fields, boolean fresh) {
        if (fresh) {
            statements.add(index(relation, NounTable.CREATED_KEY));
        }
        for (var field : fields) {
            if (field.key() != null) {
                statements.add(index(relation, field.keyColumn()));
            }
        }
    }

    private static String index(String relation, String column) {
        return "CREATE INDEX IF NOT EXISTS " + indexName(relation, column) + " ON " + Cql.quoted(relation) + "("
                + Cql.quoted(column) + ") USING 'sai'";
    }

    /** Returns the name of an index, which is unique in the keyspace. */
    static String indexName(String relation, String column) {
        return "i_" + Ids.hash(relation, column);
    }

    /**
     * Returns the name of a noun's table. Two nouns never share one, although Cassandra's folders are case-insensitive.
     */
    public static String relation(String noun) {
        if (SIMPLE.matcher(noun).matches()) {
            var snake = CAPITAL.matcher(noun).replaceAll("_$1").toLowerCase(Locale.ROOT);
            if (snake.length() <= 40) {
                return "n" + snake;
            }
        }
        var letters = noun.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "_");
        var hash = java.util.HexFormat.of().formatHex(Ids.digest(noun)).substring(0, HASH_LENGTH);
        return "n_" + letters.substring(0, Math.min(MAX_PREFIX, letters.length())) + "_" + hash;
    }
}
