package kontor.store.cassandra.entity;

import com.datastax.oss.driver.api.core.cql.Row;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.backend.Columns;
import kontor.kernel.backend.Nouns;
import kontor.kernel.backend.Parallel;
import kontor.kernel.message.Ids;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape.FieldShape;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.advice.WastefulQueries;
import kontor.store.cassandra.cql.Cql;
import org.jspecify.annotations.Nullable;

/**
 * The tables of the nouns, and the schema changes that the current records need. New fields get columns; the columns of
 * removed fields are retained. A field whose type has changed gets a new column, which is empty until a rebuild.
 */
public final class NounTables extends Nouns<NounTable> {
    private static final Pattern SIMPLE = Pattern.compile("[A-Z][A-Za-z0-9]{0,30}");
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z][A-Za-z0-9_]*");
    private static final Pattern CAPITAL = Pattern.compile("([A-Z])");
    private static final int MAX_PREFIX = 24;
    private static final int HASH_LENGTH = 8;

    private final WastefulQueries wasteful = new WastefulQueries(new KeyIndexing());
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

    private NounTables() {
        super(NounTable::noun);
    }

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
            return cql.define(tables.statements)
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
            var stored = Columns.key(model.names(), model.name(), names);
            var existing = new HashMap<String, Column>();
            known.stream()
                    .filter(column -> column.noun().equals(stored))
                    .forEach(column -> existing.put(column.field(), column));
            built.add(tables.table(model, stored, existing));
        }
        tables.use(built);
        return tables;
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
                column -> nextTimestamp(cql, column.noun(), column.field())
                        .thenCompose(timestamp -> cql.run(
                                "INSERT INTO k_column(noun, field, kind, name, key, ready) VALUES(?, ?, ?, ?, ?, ?)"
                                        + " USING TIMESTAMP ?",
                                column.noun(),
                                column.field(),
                                column.kind(),
                                column.name(),
                                column.key(),
                                column.ready(),
                                timestamp)));
    }

    // The row's last writer may have had a clock that is ahead. A new column whose note were lost would never be
    // filled.
    private static CompletionStage<Long> nextTimestamp(Cql cql, String noun, String field) {
        return cql.all("SELECT writetime(ready) FROM k_column WHERE noun = ? AND field = ?", noun, field)
                .thenApply(rows -> Math.max(
                        ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()),
                        rows.isEmpty() ? 0 : rows.getFirst().getLong(0) + 1));
    }

    /** Returns the nouns whose rows must be rebuilt from their events. */
    public Set<String> stale() {
        return inOrder().stream()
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

    /** Records that a noun no longer needs a rebuild. */
    public CompletionStage<Void> markRebuilt(Cql cql, NounTable table) {
        return Parallel.each(
                        table.fields(),
                        8,
                        field -> nextTimestamp(cql, table.storedName(), field.storedName())
                                .thenCompose(timestamp -> cql.run(
                                        "UPDATE k_column USING TIMESTAMP ? SET ready = true WHERE noun = ? AND field = ?",
                                        timestamp,
                                        table.storedName(),
                                        field.storedName())))
                .thenAccept(_ -> table.markReady());
    }

    /** Returns, by noun, when it first got a column after an instant that a node with an earlier release may leave unfilled. */
    public CompletionStage<Map<String, Instant>> columnsAdded(Cql cql, Instant after) {
        return cql.all("SELECT noun, field, writetime(kind) FROM k_column").thenApply(rows -> {
            var added = new TreeMap<String, Instant>();
            for (var table : inOrder()) {
                rows.stream()
                        .filter(row -> mayBeUnfilled(table, row))
                        .map(row -> Instant.EPOCH.plus(row.getLong(2), ChronoUnit.MICROS))
                        .filter(after::isBefore)
                        .min(Comparator.naturalOrder())
                        .ifPresent(at -> added.put(table.noun().name(), at));
            }
            return added;
        });
    }

    private static boolean mayBeUnfilled(NounTable table, Row column) {
        return table.storedName().equals(column.getString(0))
                && table.fields().stream()
                        .anyMatch(field -> (field.isDerived()
                                        || Objects.requireNonNull(table.noun().field(field.name()))
                                                .required())
                                && field.storedName().equals(column.getString(1)));
    }

    // --- schema changes

    private NounTable table(NounModel model, String stored, Map<String, Column> existing) {
        var relation = relation(stored);
        var fresh = existing.isEmpty();
        var taken = new HashSet<String>();
        existing.values().forEach(column -> taken.add(column.name()));
        taken.add(NounTable.ID);
        var known = new Columns(
                existing.values().stream()
                        .map(one -> new Columns.Stored(one.field(), one.kind(), one.name()))
                        .toList(),
                fresh);
        var fields = new ArrayList<FieldColumn>();
        var added = new ArrayList<FieldColumn>();
        var inPlace = new ArrayList<FieldColumn>();
        for (var shape : model.fields()) {
            boolean isInIndex = model.indexedBy().stream().anyMatch(names -> names.contains(shape.name()));
            // Cassandra intersects the indexes of single fields. Nodes of earlier versions write built-in nouns
            // without the key columns of these.
            boolean hasKey = shape.indexed() || (isInIndex && !model.shape().isBuiltIn());
            var field = field(shape, hasKey, known, existing, taken);
            var before = existing.get(field.storedName());
            if (before == null || !before.equals(column(stored, field))) {
                added.add(field);
                columns.add(column(stored, field));
            }
            if (isInIndex && !hasKey && FieldKey.inPlace(shape.shape()) instanceof FieldKey key) {
                field = field.withKey(key);
                if (noteIndex(stored, field, existing)) {
                    inPlace.add(field);
                }
            }
            fields.add(field);
        }
        if (fresh) {
            create(relation, fields);
        } else {
            alter(relation, added);
        }
        index(relation, Stream.concat(added.stream(), inPlace.stream()).toList(), fresh);
        if (model.fields().isEmpty() && fresh) {
            columns.add(new Column(model.name(), "", FieldColumn.Kind.TEXT.name(), "", null, true));
        }
        return new NounTable(model, stored, fields);
    }

    /**
     * Records an index of a field's own column, and returns whether it is new. It has a row of its own, because a node of an earlier version
     * would take a key in the field's row for an outdated schema.
     */
    private boolean noteIndex(String noun, FieldColumn field, Map<String, Column> existing) {
        var note =
                new Column(noun, "index of " + field.storedName(), field.kind().name(), field.column(), null, true);
        return !note.equals(existing.get(note.field())) && columns.add(note);
    }

    private static FieldColumn field(
            FieldShape shape, boolean isIndexed, Columns known, Map<String, Column> existing, Set<String> taken) {
        var kind = FieldColumn.Kind.of(shape.shape());
        var key = isIndexed ? FieldKey.of(shape.shape()) : null;
        var plan = known.plan(shape, kind.name());
        var before = existing.get(plan.key());
        // A column that is kept may still be filling, or lack the keys of a new index.
        boolean complete = before == null
                || (before.ready()
                        && (key == null || key.usesFieldColumn() || key.name().equals(before.key())));
        var column = plan.kept() == null ? freeName(shape.name() + plan.suffix(), taken) : plan.kept();
        return new FieldColumn(
                shape.name(),
                shape.shape(),
                kind,
                column,
                key,
                complete && !plan.needsFilling(),
                plan.key(),
                plan.suffix());
    }

    private static String freeName(String field, Set<String> taken) {
        // An index needs a column with a plain name. Names that begin with _ are reserved for the store.
        return Columns.freeName(PLAIN.matcher(field).matches() ? field : "f_" + Ids.hash(field), taken::add);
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

    public WastefulQueries wasteful() {
        return wasteful;
    }
}
