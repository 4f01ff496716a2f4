package kontor.store.cassandra.cql;

import com.datastax.oss.driver.api.core.cql.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import kontor.kernel.backend.Parallel;
import kontor.sdk.spi.Code;

/**
 * A range of a partition's rows that can be read however many of them were deleted.
 *
 * <p>Cassandra aborts a read that encounters more than 100,000 tombstones, and paging does not help, because a page
 * counts only live rows. An aborted slice is split into narrower ones: by its first clustering column or, if all its
 * rows have the same value there, by the next. A slice with few tombstones costs one request.
 */
public final class Slice {
    private final Cql cql;
    private final String select;
    private final List<Object> values;
    private final List<KeyRange> ranges;

    private Slice(Cql cql, String select, List<Object> values, List<KeyRange> ranges) {
        this.cql = cql;
        this.select = select;
        this.values = values;
        this.ranges = ranges;
    }

    /**
     * Returns the slice of a query's rows within a range.
     *
     * @param select a query that ends with its conditions, which name one partition
     * @param values the values of those conditions
     * @param ranges the wanted range of the next clustering column, then all possible values of the columns after it
     */
    public static Slice of(Cql cql, String select, List<Object> values, KeyRange... ranges) {
        return new Slice(cql, select, values, List.of(ranges));
    }

    /** Reads all rows, from a table whose clustering order is ascending. */
    public CompletionStage<List<Row>> all() {
        return first(Integer.MAX_VALUE, false, " LIMIT ?");
    }

    /** Reads the rows with the lowest keys, lowest first. */
    public CompletionStage<List<Row>> lowest(int limit) {
        return first(limit, false, " ORDER BY " + ranges.getFirst().column() + " ASC LIMIT ?");
    }

    /** Reads the rows with the highest keys, highest first. */
    public CompletionStage<List<Row>> highest(int limit) {
        return first(limit, true, " ORDER BY " + ranges.getFirst().column() + " DESC LIMIT ?");
    }

    /**
     * Reads the first rows.
     *
     * @param descending whether the query returns the highest keys first
     * @param ending the CQL after the conditions; its only bind marker is the limit
     */
    public CompletionStage<List<Row>> first(int limit, boolean descending, String ending) {
        var range = ranges.getFirst();
        if (limit <= 0 || range.isEmpty()) {
            return CompletableFuture.completedStage(List.of());
        }
        var bound = valuesWith(range);
        bound.add(limit);
        return cql.all(select + range.condition() + ending, bound.toArray()).exceptionallyCompose(failure -> {
            List<Slice> parts = Code.TOO_MANY_TOMBSTONES.is(Cql.failure(failure).code()) ? parts() : List.of();
            if (parts.isEmpty()) {
                return CompletableFuture.failedStage(failure);
            }
            var rows = new ArrayList<Row>();
            return Parallel.each(
                            descending ? parts.reversed() : parts,
                            1,
                            part -> part.first(limit - rows.size(), descending, ending)
                                    .thenAccept(rows::addAll))
                    .thenApply(_ -> rows);
        });
    }

    private List<Slice> parts() {
        var range = ranges.getFirst();
        var rest = ranges.subList(1, ranges.size());
        var parts = range.parts();
        if (parts.isEmpty() && !rest.isEmpty()) {
            return new Slice(cql, select + range.condition(), valuesWith(range), rest).parts();
        }
        return parts.stream()
                .map(part -> new Slice(
                        cql,
                        select,
                        values,
                        Stream.concat(Stream.of(part), rest.stream()).toList()))
                .toList();
    }

    private List<Object> valuesWith(KeyRange range) {
        var all = new ArrayList<>(values);
        all.addAll(range.values());
        return all;
    }
}
