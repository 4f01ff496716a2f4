package kontor.store.cassandra.cql;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchType;
import com.datastax.oss.driver.api.core.cql.BatchableStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.backend.Coalescer.Call;
import org.jspecify.annotations.Nullable;

/**
 * Sends the writes of all shards together, at QUORUM. Statements with the same partition key are one mutation, whatever
 * their shards and tables, and small mutations share an unlogged batch. One caller's statements for a partition stay
 * together, up to a megabyte, so a reader sees all of them or none.
 */
public final class SharedWrites {
    /** Cassandra logs a warning for a batch of more partitions. */
    public static final int MAX_PARTITIONS = 10;

    // Cassandra accepts a mutation of up to half a commit log segment: 16 MiB by default.
    private static final int MUTATION_BYTES = 1024 * 1024;
    private static final int MUTATION_STATEMENTS = 1_000;
    // Cassandra logs a warning for a batch of several partitions that is larger.
    private static final int SHARED_BYTES = 5 * 1024;
    // Cassandra counts a timestamp and an expiry with each value.
    private static final int CELL_BYTES = 20;
    // A round can have thousands of requests, so a mutation looks for room only in the last few.
    private static final int OPEN_REQUESTS = 8;

    private final Cql cql;
    private final int partitions;
    private final Rounds<Part> rounds;

    /** One caller's statements for one partition. */
    private static final class Part {
        final @Nullable ByteBuffer partition;
        final List<BoundStatement> statements = new ArrayList<>();
        long bytes;

        Part(@Nullable ByteBuffer partition) {
            this.partition = partition;
        }
    }

    /** Parts that are sent together. */
    private static final class Load {
        final List<Call<Part, Part>> calls = new ArrayList<>();
        int partitions = 1;
        int statements;
        long bytes;

        void add(Call<Part, Part> call) {
            calls.add(call);
            statements += call.question().statements.size();
            bytes += call.question().bytes;
        }
    }

    /** A request has at most this many {@code partitions}. */
    public SharedWrites(Cql cql, int partitions) {
        this(cql, partitions, Rounds.PATIENCE);
    }

    SharedWrites(Cql cql, int partitions, Duration patience) {
        this.cql = cql;
        this.partitions = partitions;
        this.rounds = new Rounds<>(this::pack, this::request, patience);
    }

    /** Completes when a quorum has all of these statements, which must be idempotent. Fails as {@link Cql} does. */
    public CompletionStage<Void> write(List<BoundStatement> statements) {
        return statements.isEmpty() ? CompletableFuture.completedStage(null) : rounds.send(parts(statements));
    }

    private static List<Part> parts(List<BoundStatement> statements) {
        var parts = new ArrayList<Part>();
        var open = new LinkedHashMap<@Nullable ByteBuffer, Part>();
        for (var statement : statements) {
            var partition = statement.getRoutingKey();
            long bytes = bytes(statement);
            var part = open.get(partition);
            if (part == null || !isOneMutation(part.bytes + bytes, part.statements.size() + 1)) {
                part = new Part(partition);
                open.put(partition, part);
                parts.add(part);
            }
            part.statements.add(statement);
            part.bytes += bytes;
        }
        return parts;
    }

    private static long bytes(BoundStatement statement) {
        long sum = 0;
        for (int i = 0; i < statement.size(); i++) {
            if (statement.isSet(i)) {
                var value = statement.getBytesUnsafe(i);
                sum += CELL_BYTES + (value == null ? 0 : value.remaining());
            }
        }
        return sum;
    }

    private static boolean isOneMutation(long bytes, int statements) {
        return bytes <= MUTATION_BYTES && statements <= MUTATION_STATEMENTS;
    }

    private List<List<Call<Part, Part>>> pack(List<Call<Part, Part>> round) {
        var requests = new ArrayList<Load>();
        var open = new ArrayList<Load>();
        for (var mutation : mutations(round)) {
            var request = open.stream()
                    .filter(one -> one.bytes + mutation.bytes <= SHARED_BYTES && one.partitions < partitions)
                    .findFirst();
            if (request.isPresent()) {
                mutation.calls.forEach(request.get()::add);
                request.get().partitions++;
            } else {
                requests.add(mutation);
                open.add(mutation);
                if (open.size() > OPEN_REQUESTS) {
                    open.removeFirst();
                }
            }
        }
        return requests.stream().map(request -> request.calls).toList();
    }

    private static List<Load> mutations(List<Call<Part, Part>> round) {
        var mutations = new ArrayList<Load>();
        var open = new LinkedHashMap<@Nullable ByteBuffer, Load>();
        for (var call : round) {
            var part = call.question();
            var mutation = open.get(part.partition);
            if (mutation == null
                    || !isOneMutation(mutation.bytes + part.bytes, mutation.statements + part.statements.size())) {
                mutation = new Load();
                open.put(part.partition, mutation);
                mutations.add(mutation);
            }
            mutation.add(call);
        }
        return mutations;
    }

    private CompletionStage<Void> request(List<Part> parts) {
        var statements = new ArrayList<BatchableStatement<?>>();
        parts.forEach(part -> statements.addAll(part.statements));
        return cql.execute(BatchStatement.builder(BatchType.UNLOGGED)
                        .addStatements(statements)
                        .setConsistencyLevel(DefaultConsistencyLevel.QUORUM)
                        .setIdempotence(true)
                        .build())
                .thenAccept(_ -> {});
    }
}
