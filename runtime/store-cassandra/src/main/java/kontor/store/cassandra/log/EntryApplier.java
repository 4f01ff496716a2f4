package kontor.store.cassandra.log;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatementBuilder;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.data.CqlVector;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.cql.SharedWrites;
import kontor.store.cassandra.log.CqlChange.Cell;
import kontor.store.cassandra.log.CqlChange.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Applies the changes of log entries to the tables. Each change has the timestamp of its place in the entry. The entries
 * of different shards share requests and mutations ({@link SharedWrites}).
 *
 * <p>A column that a change omits is left unchanged. There is one statement for each table and kind of change, with all
 * columns seen so far, so a noun with many optional fields does not need one for each combination.
 */
public final class EntryApplier {
    private final Cql cql;
    private final Set<String> shardTables;
    private final SharedWrites ofEntities;
    private final SharedWrites ofShards;
    private final ConcurrentHashMap<StatementKey, Template> templates = new ConcurrentHashMap<>();

    /** Identifies the changes that one statement can apply. */
    private record StatementKey(String table, Kind kind, List<String> key) {
        static StatementKey of(CqlChange change) {
            return new StatementKey(change.table(), change.kind(), names(change.key()));
        }
    }

    /** A statement that sets these columns, and the indexes of its bind markers, from 0. */
    private record Template(String text, List<String> columns, Map<String, Integer> indexes, int timestampIndex) {
        static Template of(StatementKey key, Stream<String> columns) {
            var sorted = columns.distinct().sorted().toList();
            return new Template(statement(key, sorted), sorted, places(key, sorted), stamp(key, sorted));
        }

        boolean sets(List<Cell> cells) {
            return cells.stream().allMatch(cell -> indexes.containsKey(cell.column()));
        }
    }

    /** The changes of {@code shardTables} are applied after all others. */
    public EntryApplier(Cql cql, Set<String> shardTables) {
        this(cql, shardTables, SharedWrites.MAX_PARTITIONS);
    }

    /** Creates an applier whose requests have at most this many partitions. */
    public EntryApplier(Cql cql, Set<String> shardTables, int partitions) {
        this.cql = cql;
        this.shardTables = shardTables;
        this.ofEntities = new SharedWrites(cql, partitions);
        this.ofShards = new SharedWrites(cql, partitions);
    }

    /** Applies an entry, and completes when a quorum has its changes. Fails as {@link Cql} does. */
    public CompletionStage<Void> apply(LogEntry entry) {
        return applyOnce(entry).exceptionallyCompose(failure -> {
            // The statement may name a column that has been dropped since it was prepared.
            if (Cql.failure(failure).getCause() instanceof InvalidQueryException) {
                templates.clear();
                return applyOnce(entry);
            }
            return CompletableFuture.failedStage(Cql.failure(failure));
        });
    }

    // Entities first: a reader that sees that a run has ended must find the run's writes.
    private CompletionStage<Void> applyOnce(LogEntry entry) {
        return bind(entry, false)
                .thenCompose(ofEntities::write)
                .thenCompose(_ -> bind(entry, true))
                .thenCompose(ofShards::write);
    }

    private CompletionStage<List<BoundStatement>> bind(LogEntry entry, boolean ofShard) {
        var bound = new ArrayList<CompletableFuture<BoundStatement>>();
        long next = entry.writeTimestamp();
        for (var change : entry.changes()) {
            long timestamp = next++;
            if (shardTables.contains(change.table()) == ofShard) {
                var template = template(change);
                bound.add(cql.prepared(template.text())
                        .thenApply(prepared -> bound(prepared, template, change, timestamp))
                        .toCompletableFuture());
            }
        }
        return CompletableFuture.allOf(bound.toArray(CompletableFuture[]::new))
                .thenApply(_ -> bound.stream().map(CompletableFuture::join).toList());
    }

    // --- statements

    private Template template(CqlChange change) {
        var key = StatementKey.of(change);
        var known = templates.get(key);
        return known != null && known.sets(change.cells())
                ? known
                : templates.merge(
                        key,
                        Template.of(key, names(change.cells()).stream()),
                        (before, more) ->
                                Template.of(key, Stream.concat(before.columns().stream(), more.columns().stream())));
    }

    private static String statement(StatementKey statementKey, List<String> cells) {
        var table = statementKey.table();
        var where = statementKey.key().stream()
                .map(name -> Cql.quoted(name) + " = ?")
                .collect(Collectors.joining(" AND "));
        return switch (statementKey.kind()) {
            case INSERT -> {
                var names = new ArrayList<>(statementKey.key());
                names.addAll(cells);
                yield "INSERT INTO " + table + " ("
                        + names.stream().map(Cql::quoted).collect(Collectors.joining(", ")) + ") VALUES ("
                        + String.join(", ", java.util.Collections.nCopies(names.size(), "?")) + ") USING TIMESTAMP ?";
            }
            case UPDATE ->
                "UPDATE " + table + " USING TIMESTAMP ? SET "
                        + cells.stream().map(name -> Cql.quoted(name) + " = ?").collect(Collectors.joining(", "))
                        + " WHERE " + where;
            case DELETE -> "DELETE FROM " + table + " USING TIMESTAMP ? WHERE " + where;
        };
    }

    private static Map<String, Integer> places(StatementKey statementKey, List<String> cells) {
        var indexes = new HashMap<String, Integer>();
        var names = new ArrayList<String>();
        switch (statementKey.kind()) {
            case INSERT -> {
                names.addAll(statementKey.key());
                names.addAll(cells);
            }
            case UPDATE, DELETE -> {
                names.addAll(cells);
                names.addAll(statementKey.key());
            }
        }
        int first = statementKey.kind() == Kind.INSERT ? 0 : 1;
        names.forEach(name -> indexes.put(name, first + indexes.size()));
        return indexes;
    }

    private static int stamp(StatementKey statementKey, List<String> cells) {
        return statementKey.kind() == Kind.INSERT ? statementKey.key().size() + cells.size() : 0;
    }

    private static List<String> names(List<Cell> cells) {
        return cells.stream().map(Cell::column).toList();
    }

    // --- values

    private static BoundStatement bound(
            PreparedStatement prepared, Template template, CqlChange change, long timestamp) {
        var builder = prepared.boundStatementBuilder().setLong(template.timestampIndex(), timestamp);
        for (var cell : change.key()) {
            builder = set(builder, template.indexes().getOrDefault(cell.column(), -1), cell.value());
        }
        for (var cell : change.cells()) {
            builder = set(builder, template.indexes().getOrDefault(cell.column(), -1), cell.value());
        }
        return builder.build();
    }

    private static BoundStatementBuilder set(BoundStatementBuilder builder, int index, @Nullable Object value) {
        return switch (value) {
            case null -> builder.setToNull(index);
            case String text -> builder.setString(index, text);
            case Integer number -> builder.setInt(index, number);
            case Long number -> builder.setLong(index, number);
            case Double number -> builder.setDouble(index, number);
            case Boolean truth -> builder.setBoolean(index, truth);
            case BigDecimal number -> builder.setBigDecimal(index, number);
            case Instant time -> builder.setInstant(index, time);
            case byte[] bytes -> builder.setByteBuffer(index, ByteBuffer.wrap(bytes));
            case List<?> vector ->
                builder.setVector(
                        index,
                        CqlVector.newInstance(
                                vector.stream().map(Float.class::cast).toList()),
                        Float.class);
            default -> throw new KontorException(Code.STORE_FAILED, "no column takes a value of " + value.getClass());
        };
    }
}
