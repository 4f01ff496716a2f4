package kontor.ingress.routes;

import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Gatherer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Equivalence;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.personal.Layout;
import kontor.kernel.policy.RowScope;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Queries;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.Page;
import kontor.kernel.port.Store.Scored;
import kontor.kernel.where.Breakdown;
import kontor.kernel.where.Breakdown.Subtotal;
import kontor.kernel.where.Filter;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Condition.Operator;
import kontor.sdk.words.Sort;
import org.jspecify.annotations.Nullable;

/**
 * The rows of one noun as one caller sees them. Every route that admits callers under a policy reads through this class, which applies their
 * {@link RowScope} to each query and to each result. All calls block.
 */
public final class VisibleRows {
    /** The longest list of ids that every store reads by key. */
    private static final int IDS_A_READ = 1_000;

    private final Queries store;
    private final EntityVersions versions;
    private final RowScope scope;
    private final NounModel stored;
    private final @Nullable Layout personal;

    /** {@code personal} locates the personal fields of the noun, if it has any. */
    public VisibleRows(Queries store, RowScope scope, @Nullable Layout personal) {
        this.store = store;
        this.versions = new EntityVersions(store);
        this.scope = scope;
        this.stored = scope.stored();
        this.personal = personal;
    }

    public RowScope scope() {
        return scope;
    }

    /** Returns the noun without its hidden fields, for parsing the caller's conditions and sort orders. */
    public NounModel noun() {
        return scope.noun();
    }

    public Page<EntityRow> rows(Filter where, List<Sort<?>> sorts, int limit, @Nullable String cursor) {
        var page = Futures.await(store.rows(
                stored.name(),
                scope.restrict(where, sorts.stream().map(Sort::field)),
                withSafeCursors(sorts),
                limit,
                cursor));
        return scope.isWhole()
                ? page
                : new Page<>(page.items().stream().flatMap(this::shown).toList(), page.cursor());
    }

    // The cursor of a condition on a personal field may name a row that did not match. That of a sort by such a field
    // names the last match, and after the id the field does not change the order.
    private List<Sort<?>> withSafeCursors(List<Sort<?>> sorts) {
        var field = personal == null
                ? null
                : scope.decidingFields().filter(personal::covers).findFirst().orElse(null);
        return field == null
                ? sorts
                : Stream.<Sort<?>>concat(sorts.stream(), Stream.of(new Sort<>("id", false), new Sort<>(field, false)))
                        .toList();
    }

    // A store may read a row again after it has selected it, and then it may have another owner.
    private Stream<EntityRow> shown(EntityRow row) {
        var entity = scope.show(row.id(), row.entity());
        return entity.exists() ? Stream.of(new EntityRow(row.id(), entity)) : Stream.empty();
    }

    /** Passes on the visible rows among those with some ids, with one page in memory at a time. */
    public void forEachOf(Set<String> ids, Consumer<EntityRow> consumer) {
        for (var some : ids.stream().gather(Gatherers.windowFixed(IDS_A_READ)).toList()) {
            var where = scope.restrict(new Filter.Compare("id", Operator.IN, Json.of(some)), Stream.empty());
            Page.<EntityRow>all(
                            cursor -> Futures.await(store.rows(stored.name(), where, List.of(), some.size(), cursor)))
                    .flatMap(this::shown)
                    .forEach(consumer);
        }
    }

    /** Returns the first ids of the rows that match with null in their hidden fields. */
    public List<String> ids(Filter where, int limit) {
        return Futures.await(store.ids(stored.name(), scope.restrictAsShown(where), null, limit));
    }

    /** Does not block. */
    public CompletionStage<Long> count(Filter where) {
        return store.count(stored.name(), scope.restrict(where, Stream.empty()));
    }

    /** Adds up those rows that show all the {@code needed} fields, in a new total. Any other key is null where a row hides it. */
    public <T extends Consumer<Subtotal>> T total(
            Filter where, List<String> needed, Breakdown what, Supplier<T> empty) {
        return total(sections(where, needed, what), what, empty);
    }

    /** Counts the visible rows that {@link #total} leaves out, because they hide a field that it needs. */
    public long leftOut(Filter where, List<String> needed, Breakdown what) {
        var showing = shown(needed, what)
                .flatMap(field -> Stream.ofNullable(scope.showing(field)))
                .toList();
        if (showing.isEmpty()) {
            return 0;
        }
        var hiding =
                new Filter.All(List.of(scope.restrict(where, Stream.empty()), new Filter.Not(new Filter.All(showing))));
        return total(List.of(new Section(hiding, List.of())), new Breakdown(List.of(), List.of()), RowCount::new).rows;
    }

    private static final class RowCount implements Consumer<Subtotal> {
        long rows;

        @Override
        public void accept(Subtotal part) {
            rows += part.rows();
        }
    }

    private static Stream<String> shown(List<String> needed, Breakdown what) {
        return Stream.concat(needed.stream(), what.measures().stream().map(Breakdown.Measure::field));
    }

    private <T extends Consumer<Subtotal>> T total(List<Section> sections, Breakdown what, Supplier<T> empty) {
        try {
            var total = empty.get();
            sections.forEach(one -> Futures.await(
                    store.subtotals(stored.name(), one.rows(), what, part -> total.accept(one.show(part)))));
            return total;
        } catch (KontorException e) {
            if (!Code.SCAN_TOO_LARGE.is(e.code()) && !Code.READ_TOO_SLOW.is(e.code())) {
                throw e;
            }
            // The store's limits are for one read.
            var total = empty.get();
            sections.forEach(one -> Futures.await(
                    Queries.subtotalsOfPages(store, stored, one.rows(), what, part -> total.accept(one.show(part)))));
            return total;
        }
    }

    /** Rows that hide the keys at the same positions. */
    private record Section(Filter rows, List<Integer> hidden) {
        Stream<Section> split(int key, Filter showing) {
            return Stream.of(
                    new Section(new Filter.All(List.of(rows, showing)), hidden),
                    new Section(
                            new Filter.All(List.of(rows, new Filter.Not(showing))),
                            Stream.concat(hidden.stream(), Stream.of(key)).toList()));
        }

        Subtotal show(Subtotal part) {
            var keys = new ArrayList<>(part.keys());
            hidden.forEach(key -> keys.set(key, NullNode.getInstance()));
            return new Subtotal(keys, part.rows(), part.measures());
        }
    }

    private List<Section> sections(Filter where, List<String> needed, Breakdown what) {
        var sections = Stream.of(new Section(scope.restrict(where, shown(needed, what)), List.of()));
        for (int i = 0; i < what.keys().size(); i++) {
            int key = i;
            var field = what.keys().get(key).field();
            if (!needed.contains(field) && scope.showing(field) instanceof Filter showing) {
                sections = sections.flatMap(one -> one.split(key, showing));
            }
        }
        return sections.toList();
    }

    public List<Scored> nearest(float[] vector, Filter where, int limit) {
        return Futures.await(store.nearest(stored.name(), vector, scope.restrict(where, scope.searchedFields()), limit))
                .stream()
                .flatMap(one -> shown(one.row()).map(row -> new Scored(row, one.score())))
                .toList();
    }

    /** Returns an entity, also a deleted one; {@link EntityState#NONE} if there has never been one, or if it is foreign. */
    public EntityState entity(String id) {
        return scope.read(store, id);
    }

    /** Returns an entity at a version, if it is visible both now and as it was then. */
    public Optional<EntityState> at(String id, long version) {
        return at(id, now -> now.version() == version, () -> versions.at(stored, id, version));
    }

    /** Like {@link #at(String, long)}, for an instant. */
    public Optional<EntityState> at(String id, Instant instant) {
        return at(
                id,
                now -> !scope.isWhole() && !instant.isBefore(Objects.requireNonNull(now.updatedAt())),
                () -> versions.at(stored, id, instant));
    }

    private Optional<EntityState> at(
            String id, Predicate<EntityState> isMeant, Supplier<Optional<EntityState>> earlier) {
        var now = current(id);
        if (now.exists() && isMeant.test(now)) {
            return Optional.of(scope.show(id, now)).filter(EntityState::exists);
        }
        var past = scope.past();
        return past.of(id, now).isEmpty()
                ? Optional.empty()
                : earlier.get().map(then -> past.showEarlier(id, then)).filter(EntityState::exists);
    }

    private EntityState current(String id) {
        return Futures.await(store.entity(stored.name(), id)).orElse(EntityState.NONE);
    }

    /**
     * Returns the values of a version as they were written; null if they are those of its state. A policy cannot name a field that is
     * gone, so a caller under one gets none.
     */
    public @Nullable ObjectNode asWritten(String id, EntityState version) {
        if (!scope.isWhole() || version.state() == null) {
            return null;
        }
        var written = versions.asWritten(stored, id, version.version());
        return Equivalence.test(written, version.state()) ? null : written;
    }

    /** Returns a page of the events after a version, for the caller with the name {@code by}. */
    public List<EntityEvent> history(
            String id, long after, int limit, @Nullable String by, HistoryCheckpoints checkpoints) {
        return scope.isWhole()
                ? Futures.await(store.history(stored.name(), id, after, limit))
                : visibleEvents(id, after, by, checkpoints).limit(limit).toList();
    }

    /** Passes on all events after a version, with one page in memory at a time. */
    public void forEachEvent(
            String id,
            long after,
            @Nullable String by,
            HistoryCheckpoints checkpoints,
            Consumer<EntityEvent> consumer) {
        if (scope.isWhole()) {
            versions.forEachEvent(stored, id, after, consumer);
        } else {
            visibleEvents(id, after, by, checkpoints).forEach(consumer);
        }
    }

    private Stream<EntityEvent> visibleEvents(
            String id, long after, @Nullable String by, HistoryCheckpoints checkpoints) {
        var now = current(id);
        if (after >= now.version()) {
            return Stream.empty();
        }
        var history = new VisibleHistory(scope, id, now, by);
        var events = scope.past().of(id, now).isEmpty()
                ? Futures.await(store.history(stored.name(), id, now.version() - 1, 1)).stream()
                : checkpoints.events(stored, id, now, after);
        return events.gather(Gatherer.<EntityEvent, EntityEvent>ofSequential((_, event, downstream) ->
                        history.next(event).map(downstream::push).orElse(true)))
                .filter(event -> event.version() > after);
    }
}
