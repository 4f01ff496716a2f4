package kontor.store.cassandra.cql;

import com.datastax.oss.driver.api.core.cql.Row;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Reads small partitions by their keys. Concurrent callers share requests, which begin after their calls. */
final class SharedReads {
    private static final int KEYS_PER_REQUEST = 50;

    private final Cql cql;
    private final String query;
    private final Rounds<Read> rounds = new Rounds<>(
            calls -> calls.stream()
                    .gather(Gatherers.windowFixed(KEYS_PER_REQUEST))
                    .toList(),
            this::request,
            Rounds.PATIENCE);

    private static final class Read {
        final Object key;
        List<Row> rows = List.of();

        Read(Object key) {
            this.key = key;
        }
    }

    /** The query selects the partition key first, and has one marker: that of {@code IN}. */
    SharedReads(Cql cql, String query) {
        this.cql = cql;
        this.query = query;
    }

    CompletionStage<List<Row>> read(Collection<?> keys) {
        if (keys.isEmpty()) {
            return CompletableFuture.completedStage(List.of());
        }
        var reads = keys.stream().map(Read::new).toList();
        return rounds.send(reads)
                .thenApply(
                        _ -> reads.stream().flatMap(read -> read.rows.stream()).toList());
    }

    private CompletionStage<Void> request(List<Read> reads) {
        return cql.all(query, reads.stream().map(read -> read.key).distinct().toList())
                .thenAccept(rows -> {
                    var byKey = rows.stream().collect(Collectors.groupingBy(row -> row.getObject(0)));
                    reads.forEach(read -> read.rows = byKey.getOrDefault(read.key, List.of()));
                });
    }
}
