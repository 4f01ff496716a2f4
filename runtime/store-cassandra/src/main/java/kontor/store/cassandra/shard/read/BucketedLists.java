package kontor.store.cassandra.shard.read;

import com.datastax.oss.driver.api.core.cql.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import kontor.kernel.backend.Parallel;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.shard.ShardTables;
import kontor.store.cassandra.shard.ShardTables.Partition;

/**
 * Reads lists that are divided into time buckets, each spread over several partitions. Goes bucket by bucket, reads
 * only the partitions that {@code k_has} lists, and requests no more rows from each than are needed.
 */
final class BucketedLists {
    private static final String OLDER = "SELECT bucket, slot FROM " + ShardTables.HAS
            + " WHERE what = ? AND bucket <= ? AND bucket >= ? ORDER BY bucket DESC, slot ASC LIMIT ?";
    private static final String NEWER = "SELECT bucket, slot FROM " + ShardTables.HAS
            + " WHERE what = ? AND bucket >= ? AND bucket <= ? ORDER BY bucket ASC, slot DESC LIMIT ?";
    /** More partitions than a bucket has, so that the first page holds at least one complete bucket. */
    private static final int FIRST_PAGE = ShardTables.FEED_PARTITIONS + 1;

    private static final int LATER_PAGES = 64;

    private final Cql cql;

    BucketedLists(Cql cql) {
        this.cql = cql;
    }

    /**
     * A read of a list.
     *
     * @param <T> the type of the list's items
     * @param list the list's name in {@code k_has}
     * @param newestFirst whether the newest items come first
     * @param first the first bucket, inclusive
     * @param last the last bucket, inclusive
     * @param rows reads the first rows of a partition, up to a limit
     * @param item converts a row to an item
     * @param order the order of the list
     */
    record Search<T>(
            String list,
            boolean newestFirst,
            long first,
            long last,
            PartitionReader rows,
            Function<Row, T> item,
            Comparator<T> order) {}

    /** Reads the first rows of a partition. */
    interface PartitionReader {
        CompletionStage<List<Row>> read(Partition partition, int limit);
    }

    /** Returns the first items of a list, up to the limit. */
    <T> CompletionStage<List<T>> read(Search<T> search, int limit) {
        return limit <= 0
                ? CompletableFuture.completedStage(List.of())
                : read(
                        search,
                        search.newestFirst() ? search.last() : search.first(),
                        FIRST_PAGE,
                        limit,
                        new ArrayList<>());
    }

    private <T> CompletionStage<List<T>> read(
            Search<T> search, long from, int maxPartitions, int limit, List<T> found) {
        return partitions(search, from, maxPartitions).thenCompose(all -> {
            var complete = all.size() < maxPartitions;
            // The last bucket may continue on the next page.
            var whole = complete
                    ? all
                    : all.stream()
                            .filter(one -> one.bucket() != all.getLast().bucket())
                            .toList();
            // The first bucket usually has enough items, and then the others are not read.
            var first = whole.stream()
                    .takeWhile(one -> one.bucket() == whole.getFirst().bucket())
                    .toList();
            return take(search, first, limit, found)
                    .thenCompose(_ -> take(search, whole.subList(first.size(), whole.size()), limit, found))
                    .thenCompose(_ -> complete || found.size() >= limit
                            ? CompletableFuture.completedStage(found)
                            : read(search, all.getLast().bucket(), LATER_PAGES, limit, found));
        });
    }

    // Adds items from these partitions until the limit is reached.
    private static <T> CompletionStage<Void> take(
            Search<T> search, List<Partition> partitions, int limit, List<T> found) {
        int wanted = limit - found.size();
        return wanted <= 0 || partitions.isEmpty()
                ? CompletableFuture.completedStage(null)
                : Parallel.all(partitions, partition -> search.rows().read(partition, wanted))
                        .thenAccept(rows -> rows.stream()
                                .flatMap(List::stream)
                                .map(search.item())
                                .sorted(search.order())
                                .limit(wanted)
                                .forEach(found::add));
    }

    private CompletionStage<List<Partition>> partitions(Search<?> search, long from, int maxPartitions) {
        var response = search.newestFirst()
                ? cql.all(OLDER, search.list(), from, search.first(), maxPartitions)
                : cql.all(NEWER, search.list(), from, search.last(), maxPartitions);
        return response.thenApply(rows -> rows.stream()
                .map(row -> new Partition(row.getLong("bucket"), row.getInt("slot")))
                .toList());
    }

    /** Returns all partitions of a list up to a bucket, oldest first. */
    CompletionStage<List<Partition>> upTo(String list, long last) {
        return partitions(
                new Search<>(list, false, 0, last, (_, _) -> none(), row -> row, (_, _) -> 0), 0, Integer.MAX_VALUE);
    }

    private static CompletionStage<List<Row>> none() {
        return CompletableFuture.completedStage(List.of());
    }
}
