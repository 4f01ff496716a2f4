package kontor.store.personal;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.personal.Layout;
import kontor.kernel.port.PageItems;
import kontor.kernel.port.Queries;
import kontor.kernel.port.Store.Aggregation;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.Figure;
import kontor.kernel.port.Store.Page;
import kontor.kernel.where.Breakdown;
import kontor.kernel.where.Breakdown.Subtotal;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.kernel.where.Matching;
import kontor.kernel.where.Tally;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Condition.Operator;
import kontor.sdk.words.Sort;
import kontor.store.advice.WastefulQueries;
import org.jspecify.annotations.Nullable;

/**
 * Queries on a noun with personal fields. The underlying store cannot compare those fields, so it applies a {@link PlainFilter}; the
 * rows that pass are decrypted and tested here. All calls block.
 */
final class PersonalRows {
    private static final int PAGE = 500;

    private final Queries store;
    private final NounModel noun;
    private final Layout layout;
    private final Seals seals;
    private final WastefulQueries wasteful;
    private long decrypted;

    PersonalRows(Queries store, NounModel noun, Layout layout, Seals seals, WastefulQueries wasteful) {
        this.store = store;
        this.noun = noun;
        this.layout = layout;
        this.seals = seals;
        this.wasteful = wasteful;
    }

    NounModel noun() {
        return noun;
    }

    Layout layout() {
        return layout;
    }

    boolean isPersonal(Filter filter) {
        return switch (filter) {
            case Filter.Compare compare -> layout.covers(compare.field());
            case Filter.All(var all) -> all.stream().anyMatch(this::isPersonal);
            case Filter.Any(var any) -> any.stream().anyMatch(this::isPersonal);
            case Filter.Not(var not) -> isPersonal(not);
        };
    }

    private Filter plainPart(Filter filter) {
        return new PlainFilter(store, noun, layout, seals.keys()).of(filter);
    }

    private Page<EntityRow> unsealed(Filter where, List<Sort<?>> sort, int limit, @Nullable String cursor) {
        var page = await(store.rows(noun.name(), where, sort, limit, cursor));
        decrypted += page.items().size();
        var unsealer = new Unsealer(seals);
        return new Page<>(
                page.items().stream().map(row -> unsealer.row(noun, row)).toList(), page.cursor());
    }

    private boolean matches(Filter where, EntityRow row) {
        return Matching.test(where, noun, row.id(), row.entity());
    }

    /** Passes the matching rows to a visitor, a page at a time in the order of their ids, for as long as it returns true. */
    void scan(Filter where, Predicate<List<EntityRow>> visitor) {
        var plain = plainPart(where);
        var test = Matching.prepare(where, noun);
        String cursor = null;
        do {
            var page = unsealed(plain, List.of(), PAGE, cursor);
            var continues = visitor.test(page.items().stream()
                    .filter(row -> test.test(row.id(), row.entity()))
                    .toList());
            cursor = continues ? page.cursor() : null;
        } while (cursor != null);
    }

    Page<EntityRow> rows(Filter where, List<Sort<?>> sort, int limit, @Nullable String cursor) {
        var page = page(where, sort, limit, cursor);
        report(where, sort, page.items().size());
        return page;
    }

    private Page<EntityRow> page(Filter where, List<Sort<?>> sort, int limit, @Nullable String cursor) {
        if (sort.stream().anyMatch(one -> layout.covers(one.field()))) {
            return sorted(where, sort, limit, cursor);
        }
        return isPersonal(where) ? filtered(where, sort, limit, cursor) : unsealed(where, sort, limit, cursor);
    }

    // The cursor is the underlying store's, so a page must end where one of its pages does. A page with too many
    // matches is read again with a smaller limit.
    private Page<EntityRow> filtered(Filter where, List<Sort<?>> sort, int limit, @Nullable String first) {
        var found = new ArrayList<EntityRow>();
        var plain = plainPart(where);
        var cursor = first;
        int size = PAGE;
        while (true) {
            var piece = unsealed(plain, sort, size, cursor);
            var page = PageItems.ofRows(limit);
            found.forEach(page::add);
            int fitting = 0;
            while (fitting < piece.items().size()
                    && (!matches(where, piece.items().get(fitting))
                            || page.add(piece.items().get(fitting)))) {
                fitting++;
            }
            if (fitting == 0 && page.isFull()) {
                return new Page<>(found, cursor);
            }
            size = page.isFull() ? fitting : PAGE;
            if (!page.isFull()) {
                found = new ArrayList<>(page.items());
                cursor = piece.cursor();
                if (cursor == null) {
                    return new Page<>(found, null);
                }
            }
        }
    }

    // The cursor holds the last row's version and id, because its values would put personal data into URLs and access
    // logs.
    private Page<EntityRow> sorted(Filter where, List<Sort<?>> sort, int limit, @Nullable String cursor) {
        var order = order(sort);
        var last = cursor == null ? null : rowAt(cursor, where);
        var first = new TreeSet<>(order);
        scan(where, rows -> {
            for (var row : rows) {
                if ((last == null || order.compare(row, last) > 0) && first.add(row) && first.size() > limit + 1) {
                    first.removeLast();
                }
            }
            return true;
        });
        var page = PageItems.ofRows(limit);
        var isLast = first.stream().allMatch(page::add) || page.items().isEmpty();
        var end = isLast ? null : page.items().getLast();
        return new Page<>(page.items(), end == null ? null : end.entity().version() + "." + end.id());
    }

    // A cursor at a row outside the list would let a caller compare its values with those of the rows that it may read.
    private EntityRow rowAt(String cursor, Filter where) {
        var parts = cursor.split("\\.", 2);
        var stored = parts.length < 2
                ? null
                : await(store.entity(noun.name(), parts[1])).orElse(null);
        var row = stored == null ? null : new Unsealer(seals).row(noun, new EntityRow(parts[1], stored));
        if (row == null || !parts[0].equals(Long.toString(row.entity().version())) || !matches(where, row)) {
            throw new KontorException(
                    Code.FOREIGN_CURSOR,
                    "the cursor does not belong to this list, or the row at which the last page ended has changed; begin without one");
        }
        return row;
    }

    private Comparator<EntityRow> order(List<Sort<?>> sorts) {
        Comparator<EntityRow> order = (_, _) -> 0;
        for (var sort : Stream.concat(sorts.stream(), Stream.of(new Sort<>("id", false)))
                .toList()) {
            var values = Matching.compared(noun, sort.field());
            Comparator<EntityRow> byField =
                    (a, b) -> compare(sort.field(), values.apply(a.id(), a.entity()), values.apply(b.id(), b.entity()));
            order = order.thenComparing(sort.descending() ? byField.reversed() : byField);
        }
        return order;
    }

    private int compare(String field, JsonNode a, JsonNode b) {
        if (a.getNodeType() != b.getNodeType() || !(a.isNumber() || a.isTextual())) {
            return Integer.compare(rank(a), rank(b));
        }
        return Matching.order(Filters.shape(noun, field), a, b);
    }

    private static int rank(JsonNode value) {
        return switch (value.getNodeType()) {
            case NULL -> 0;
            case BOOLEAN -> value.booleanValue() ? 2 : 1;
            case NUMBER -> 3;
            case STRING -> 4;
            default -> 5;
        };
    }

    private JsonNode value(EntityRow row, String field) {
        return Matching.stored(noun, row.entity(), row.id(), field);
    }

    List<String> ids(Filter where, @Nullable String after, int limit) {
        var rest = after == null
                ? where
                : new Filter.All(List.of(where, new Filter.Compare("id", Operator.GT, Json.of(after))));
        var ids = new ArrayList<String>();
        scan(rest, rows -> {
            rows.forEach(row -> ids.add(row.id()));
            return ids.size() < limit;
        });
        report(where, List.of(), ids.size());
        return ids.subList(0, Math.min(limit, ids.size()));
    }

    long count(Filter where) {
        return subtotals(where, new Breakdown(List.of(), List.of()), _ -> {});
    }

    boolean isPersonal(Aggregation aggregation) {
        return (aggregation.field() != null && layout.covers(aggregation.field()))
                || (aggregation.by() != null && layout.covers(aggregation.by()));
    }

    List<Figure> aggregate(Filter where, Aggregation aggregation, int limit) {
        var tally = new Tally(noun, aggregation);
        subtotals(where, tally.breakdown(), tally::include);
        return tally.figures(limit);
    }

    /** Passes on a subtotal for each matching row, and returns their number. */
    long subtotals(Filter where, Breakdown what, Consumer<Subtotal> parts) {
        var count = new AtomicLong();
        scan(where, rows -> {
            rows.forEach(row -> parts.accept(what.of(field -> value(row, field))));
            count.addAndGet(rows.size());
            return true;
        });
        report(where, List.of(), count.get());
        return count.get();
    }

    private void report(Filter where, List<Sort<?>> sort, long returned) {
        wasteful.watch(
                        noun,
                        where,
                        sort,
                        () -> "No index can help with a @Personal field, which is encrypted, unless it is @Unique"
                                + " and compared for equality; narrow the query by an indexed field")
                .ended(decrypted, returned);
    }
}
