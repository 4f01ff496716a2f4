package kontor.store.cassandra.entity;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.metadata.schema.ColumnMetadata;
import com.datastax.oss.driver.api.core.metadata.schema.TableMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cassandra.cql.Cql;

/**
 * The vector columns of a noun's table: one for each length, created with its index when the first vector of that
 * length is stored. Vectors are normalised and compared by dot product, which then equals their cosine. A cosine index
 * is avoided: it would let a zero vector into the commit log, and then never start again.
 */
public final class VectorColumns {
    /** The maximum number of vector lengths of a noun. Each length belongs to another model. */
    static final int MAX_LENGTHS = 8;

    private static final Pattern NAME = Pattern.compile("_v([0-9]+)");

    private final Cql cql;
    private final Map<String, CompletableFuture<Void>> created = new ConcurrentHashMap<>();

    public VectorColumns(Cql cql) {
        this.cql = cql;
    }

    public static String name(int length) {
        return "_v" + length;
    }

    /** Returns the lengths for which the noun's table has columns. */
    public List<Integer> lengths(NounTable table) {
        return metadata(table)
                .map(found -> found.getColumns().values().stream()
                        .map(ColumnMetadata::getName)
                        .map(name -> NAME.matcher(name.asInternal()))
                        .filter(java.util.regex.Matcher::matches)
                        .map(name -> Integer.valueOf(name.group(1)))
                        .toList())
                .orElse(List.of());
    }

    /** Returns whether the column for a length has its index, built or not. The two are created one after the other. */
    public boolean hasIndex(NounTable table, int length) {
        return metadata(table)
                .flatMap(found -> found.getIndex(NounTables.indexName(table.relation(), name(length))))
                .isPresent();
    }

    private Optional<TableMetadata> metadata(NounTable table) {
        return cql.session()
                .getKeyspace()
                .flatMap(keyspace -> cql.session().getMetadata().getKeyspace(keyspace))
                .flatMap(keyspace -> keyspace.getTable(CqlIdentifier.fromInternal(table.relation())));
    }

    /**
     * Creates the column and index for a length if they are missing. Refused with KON-3017 if there are too many
     * lengths.
     */
    public CompletionStage<Void> ensure(NounTable table, int length) {
        var known = lengths(table);
        if (hasIndex(table, length)) {
            return CompletableFuture.completedStage(null);
        }
        if (known.size() >= MAX_LENGTHS && !known.contains(length)) {
            return CompletableFuture.failedStage(new KontorException(
                    Code.TOO_MANY_EMBEDDING_LENGTHS,
                    table.noun().name() + " has vectors of " + MAX_LENGTHS + " lengths already (" + known + "); one of "
                            + length
                            + " numbers would be another. Drop the columns _v… of models that are not used any more from "
                            + table.relation() + ", or embed with one of them"));
        }
        var place = table.relation() + " " + length;
        var done = created.computeIfAbsent(place, _ -> create(table, length).toCompletableFuture());
        done.whenComplete((_, failure) -> {
            if (failure != null) {
                created.remove(place, done);
            }
        });
        return done;
    }

    private CompletionStage<Void> create(NounTable table, int length) {
        var relation = Cql.quoted(table.relation());
        var column = Cql.quoted(name(length));
        var changes = List.of(
                "ALTER TABLE " + relation + " ADD IF NOT EXISTS " + column + " vector<float, " + length + ">",
                "CREATE INDEX IF NOT EXISTS " + NounTables.indexName(table.relation(), name(length)) + " ON " + relation
                        + "(" + column + ") USING 'sai' WITH OPTIONS = {'similarity_function': 'dot_product'}");
        return new SchemaLock(cql).withLock(() -> cql.define(changes));
    }
}
