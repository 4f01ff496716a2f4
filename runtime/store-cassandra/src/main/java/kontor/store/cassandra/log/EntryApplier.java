package kontor.store.cassandra.log;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatementBuilder;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import com.datastax.oss.driver.api.core.data.CqlVector;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.log.CqlChange.Cell;
import kontor.store.cassandra.log.CqlChange.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Applies the changes of log entries to the tables. Each change has the timestamp of its place in the entry. The
 * changes of a partition are sent together, so a reader sees all of them or none. Partitions are written in parallel,
 * and small ones share a request.
 *
 * <p>A column that a change omits is left unchanged. There is one statement for each table and kind of change, with all
 * columns seen so far, so a noun with many optional fields does not need one for each combination.
 */
public final class EntryApplier {
    // A batch for one partition is one mutation. Cassandra accepts up to half a commit log segment: 16 MiB by default.
    private static final int BATCH_BYTES = 1024 * 1024;
    private static final int BATCH_CHANGES = 1_000;
    private static final int CELL_BYTES = 16;
    // Cassandra logs a warning for a multi-partition batch that is larger, or spans more than ten partitions.
    private static final int SHARED_BYTES = 4 * 1024;
    private static final int SHARED_PARTITIONS = 10;

    private final Cql cql;
    private final Set<String> shardTables;
    private final ConcurrentHashMap<StatementKey, Set<String>> columns = new ConcurrentHashMap<>();

    /** Identifies the changes that one statement can apply. */
    private record StatementKey(String table, Kind kind, List<String> key) {
        static StatementKey of(CqlChange change) {
            return new StatementKey(change.table(), change.kind(), names(change.key()));
        }
    }

    /** A statement, and the indexes of its bind markers, from 0. */
    private record Prepared(PreparedStatement statement, Map<String, Integer> indexes, int timestampIndex) {}

    /** The changes of {@code shardTables} are applied after all others. */
    public EntryApplier(Cql cql, Set<String> shardTables) {
        this.cql = cql;
        this.shardTables = shardTables;
    }

    /** Applies an entry, and completes when a quorum has its changes. Fails as {@link Cql} does. */
    public CompletionStage<Void> apply(LogEntry entry) {
        return applyOnce(entry).exceptionallyCompose(failure -> {
            // The statement may name a column that has been dropped since it was prepared.
            if (Cql.failure(failure).getCause() instanceof InvalidQueryException) {
                columns.clear();
                return applyOnce(entry);
            }
            return CompletableFuture.failedStage(Cql.failure(failure));
        });
    }

    // Entities first: a reader that sees that a run has ended must find the run's writes.
    private CompletionStage<Void> applyOnce(LogEntry entry) {
        return prepare(entry.changes())
                .thenCompose(prepared ->
                        send(batches(entry, prepared, false)).thenCompose(_ -> send(batches(entry, prepared, true))));
    }

    private CompletionStage<Void> send(List<Statement<?>> batches) {
        return all(batches.stream()
                .map(batch -> cql.execute(batch).thenAccept(_ -> {}))
                .toList());
    }

    private static CompletionStage<Void> all(List<CompletionStage<Void>> stages) {
        return CompletableFuture.allOf(
                stages.stream().map(CompletionStage::toCompletableFuture).toArray(CompletableFuture[]::new));
    }

    // --- statements

    private CompletionStage<Map<StatementKey, Prepared>> prepare(List<CqlChange> changes) {
        var needed = new LinkedHashMap<StatementKey, Set<String>>();
        for (var change : changes) {
            needed.computeIfAbsent(StatementKey.of(change), _ -> new LinkedHashSet<>())
                    .addAll(names(change.cells()));
        }
        var found = new ConcurrentHashMap<StatementKey, Prepared>();
        var stages = new ArrayList<CompletionStage<Void>>();
        needed.forEach((statementKey, cells) -> {
            var all = columns.merge(statementKey, Set.copyOf(cells), EntryApplier::union);
            var indexes = places(statementKey, all.stream().sorted().toList());
            stages.add(cql.prepared(
                            statement(statementKey, all.stream().sorted().toList()))
                    .thenAccept(statement ->
                            found.put(statementKey, new Prepared(statement, indexes, stamp(statementKey, all)))));
        });
        return all(stages).thenApply(_ -> found);
    }

    private static Set<String> union(Set<String> before, Set<String> more) {
        if (before.containsAll(more)) {
            return before;
        }
        var all = new LinkedHashSet<>(before);
        all.addAll(more);
        return Set.copyOf(all);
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

    private static int stamp(StatementKey statementKey, Set<String> cells) {
        return statementKey.kind() == Kind.INSERT ? statementKey.key().size() + cells.size() : 0;
    }

    private static List<String> names(List<Cell> cells) {
        return cells.stream().map(Cell::column).toList();
    }

    // --- values

    /** Statements that are sent together, and their size. */
    private static final class Batch {
        final List<BoundStatement> statements = new ArrayList<>();
        int partitions = 1;
        long bytes;

        void add(BoundStatement statement, long size) {
            statements.add(statement);
            bytes += size;
        }

        boolean fits(long more) {
            return bytes + more <= BATCH_BYTES && statements.size() < BATCH_CHANGES;
        }

        boolean fits(Batch other) {
            return bytes + other.bytes <= SHARED_BYTES && partitions < SHARED_PARTITIONS;
        }

        void add(Batch other) {
            statements.addAll(other.statements);
            bytes += other.bytes;
            partitions++;
        }

        Statement<?> statement() {
            return BatchStatement.newInstance(BatchType.UNLOGGED, statements.toArray(BoundStatement[]::new))
                    .setConsistencyLevel(DefaultConsistencyLevel.QUORUM)
                    .setIdempotent(true);
        }
    }

    private List<Statement<?>> batches(LogEntry entry, Map<StatementKey, Prepared> prepared, boolean ofShard) {
        var partitions = new LinkedHashMap<@Nullable ByteBuffer, ArrayList<Batch>>();
        long timestamp = entry.writeTimestamp();
        for (var change : entry.changes()) {
            long changeTimestamp = timestamp++;
            if (shardTables.contains(change.table()) != ofShard) {
                continue;
            }
            var statement = java.util.Objects.requireNonNull(prepared.get(StatementKey.of(change)), "prepared before");
            var bound = bound(statement, change, changeTimestamp);
            long size = bytes(change.key()) + bytes(change.cells());
            var batches = partitions.computeIfAbsent(bound.getRoutingKey(), _ -> new ArrayList<>());
            if (batches.isEmpty() || !batches.getLast().fits(size)) {
                batches.add(new Batch());
            }
            batches.getLast().add(bound, size);
        }
        return combine(partitions.values()).stream()
                .<Statement<?>>map(Batch::statement)
                .toList();
    }

    // A request costs more than the few hundred bytes that a partition usually gets, so several partitions share one.
    private static List<Batch> combine(Collection<ArrayList<Batch>> partitions) {
        var result = new ArrayList<Batch>();
        for (var batches : partitions) {
            for (var batch : batches) {
                if (!result.isEmpty() && result.getLast().fits(batch)) {
                    result.getLast().add(batch);
                } else {
                    result.add(batch);
                }
            }
        }
        return result;
    }

    private static BoundStatement bound(Prepared prepared, CqlChange change, long timestamp) {
        var builder = prepared.statement().boundStatementBuilder();
        builder = builder.setLong(prepared.timestampIndex(), timestamp);
        for (var cell : change.key()) {
            builder = set(builder, prepared.indexes().getOrDefault(cell.column(), -1), cell.value());
        }
        for (var cell : change.cells()) {
            builder = set(builder, prepared.indexes().getOrDefault(cell.column(), -1), cell.value());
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

    private static long bytes(List<Cell> cells) {
        long sum = 0;
        for (var cell : cells) {
            sum += CELL_BYTES
                    + switch (cell.value()) {
                        case String text -> text.length();
                        case byte[] bytes -> bytes.length;
                        case List<?> vector -> (long) Float.BYTES * vector.size();
                        case null, default -> 0L;
                    };
        }
        return sum;
    }
}
