package kontor.kernel.policy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.model.Json;
import kontor.kernel.model.Meaning;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Queries;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.kernel.where.Matching;
import kontor.sdk.words.Condition.Operator;
import org.jspecify.annotations.Nullable;

/**
 * The rows and fields of one noun that one caller may read: a filter for the store, and a projection of what the store returns. A row shows
 * the fields of every grant that it falls under.
 */
public final class RowScope {
    private final NounModel stored;
    private final NounModel shown;

    /** Null if the caller may read everything. */
    private final @Nullable List<Part> parts;

    /** A grant, with the condition that it has for this caller. */
    record Part(Grant.Rows grant, Filter timeless, Supplier<Instant> clock) {
        Filter rows() {
            return grant.bounds().isEmpty() ? timeless : new Filter.All(List.of(timeless, grant.boundsAt(clock.get())));
        }

        /** Whether its rows belong to the caller. Only those stay visible after their deletion, which is how a public row is withdrawn. */
        boolean isOwn() {
            return grant.writes() || !grant.claimed().isEmpty();
        }
    }

    RowScope(NounModel noun, @Nullable List<Part> parts) {
        this.stored = noun;
        this.parts = parts;
        this.shown = parts == null ? noun : narrowed(noun, parts);
    }

    /** Returns the scope of a caller who has the permission to read the noun. */
    public static RowScope whole(NounModel noun) {
        return new RowScope(noun, null);
    }

    // A field that only some rows show is optional.
    private static NounModel narrowed(NounModel noun, List<Part> parts) {
        var fields = noun.shape().fields().stream()
                .filter(field ->
                        field.name().equals("id") || parts.stream().anyMatch(part -> part.grant.covers(field.name())))
                .map(field ->
                        parts.stream().allMatch(part -> part.grant.covers(field.name())) ? field : field.optional())
                .toList();
        var shape = new Shape.Struct(noun.shape().type(), fields, noun.shape().open());
        return new NounModel(noun.name(), noun.noun(), shape, noun.fact(), noun.business(), noun.names());
    }

    public boolean isWhole() {
        return parts == null;
    }

    /** Whether no grant gives it any rows. */
    public boolean isEmpty() {
        return parts != null && parts.isEmpty();
    }

    /** Whether rows can enter or leave it without a write. */
    public boolean dependsOnTime() {
        return parts != null
                && parts.stream().anyMatch(part -> !part.grant.bounds().isEmpty());
    }

    /** Returns the scope of the grants that include earlier versions. */
    public RowScope past() {
        return parts == null
                ? this
                : new RowScope(
                        stored,
                        parts.stream().filter(part -> part.grant.hasHistory()).toList());
    }

    /** Like {@link #show}, for an earlier version. Its grant must also have applied when it was written, so a draft before a start stays hidden. */
    public EntityState showEarlier(String id, EntityState then) {
        if (parts == null || !dependsOnTime() || !(then.updatedAt() instanceof Instant written)) {
            return show(id, then);
        }
        return new RowScope(
                        stored,
                        matching(parts, id, then).stream()
                                .map(part -> new Part(part.grant, part.timeless, () -> written))
                                .toList())
                .show(id, then);
    }

    /** Returns the scope of the grants under which a stored entity falls. */
    public RowScope of(String id, EntityState entity) {
        return parts == null ? this : new RowScope(stored, matching(parts, id, entity));
    }

    /** Returns the noun without its hidden fields. Conditions, sort orders and schemas that are made from it cannot name them. */
    public NounModel noun() {
        return shown;
    }

    /** Returns the noun with all its fields. */
    public NounModel stored() {
        return stored;
    }

    /**
     * Restricts a condition to the visible rows. A row that hides one of the condition's fields, or of the {@code further} ones, is left
     * out, because its presence or its position would reveal the value.
     */
    public Filter restrict(Filter asked, Stream<String> further) {
        if (parts == null) {
            return asked;
        }
        var showing = Stream.concat(asked.fields(), further)
                .map(field ->
                        parts.stream().filter(part -> part.grant.covers(field)).toList())
                .filter(some -> some.size() < parts.size())
                .distinct()
                .toList();
        var conditions = (showing.isEmpty() ? List.of(parts) : showing).stream().map(RowScope::anyOf);
        return new Filter.All(Stream.concat(conditions, Stream.of(asked)).toList());
    }

    /** Restricts a condition to the visible rows, and takes a field for null in those that hide it. */
    public Filter restrictAsShown(Filter asked) {
        return parts == null ? asked : new Filter.All(List.of(anyOf(parts), asked.replacing(this::asShown)));
    }

    private Filter asShown(Filter.Compare compare) {
        var showing = showing(compare.field());
        if (showing == null) {
            return compare;
        }
        return Matching.holdsForNull(compare)
                ? new Filter.Any(List.of(new Filter.Not(showing), compare))
                : new Filter.All(List.of(showing, compare));
    }

    /** Returns the condition under which a visible row shows a field, or null if all of them do. */
    public @Nullable Filter showing(String field) {
        return parts == null || parts.stream().allMatch(part -> part.grant.covers(field))
                ? null
                : anyOf(parts.stream().filter(part -> part.grant.covers(field)).toList());
    }

    static Filter anyOf(List<Part> parts) {
        if (parts.isEmpty()) {
            return new Filter.Compare("id", Operator.IN, Json.list());
        }
        return parts.size() == 1
                ? parts.getFirst().rows()
                : new Filter.Any(parts.stream().map(Part::rows).toList());
    }

    /** Returns the fields on which it depends whether a row is visible. */
    public Stream<String> decidingFields() {
        return parts == null ? Stream.empty() : parts.stream().flatMap(part -> part.grant.decidingFields());
    }

    /** Whether the caller sees all the fields that semantic search compares. */
    public boolean isSearchable() {
        return Meaning.any(stored) && searchedFields().allMatch(field -> shown.field(field) != null);
    }

    public Stream<String> searchedFields() {
        return stored.shape().fields().stream().filter(FieldShape::searchable).map(FieldShape::name);
    }

    /** Returns an entity as the caller may see it. One that is outside the scope looks as if it had never existed, also if it is deleted. */
    public EntityState show(String id, EntityState entity) {
        if (Tombstone.is(entity)) {
            return EntityState.NONE;
        }
        var state = entity.state();
        if (parts == null) {
            return entity;
        }
        var matching = matching(parts, id, entity);
        if (state == null || matching.isEmpty()) {
            return EntityState.NONE;
        }
        // The hash would let a caller test guesses of hidden values.
        return new EntityState(
                entity.version(),
                entity.createdAt(),
                entity.updatedAt(),
                entity.deleted(),
                projected(state, matching),
                "");
    }

    private List<Part> matching(List<Part> among, String id, EntityState entity) {
        return among.stream()
                .filter(part -> entity.state() != null
                        && (!entity.deleted() || part.isOwn())
                        && Matching.test(part.rows(), stored, id, entity))
                .toList();
    }

    private ObjectNode projected(ObjectNode state, List<Part> matching) {
        if (matching.stream().anyMatch(part -> part.grant.only() == null)) {
            return state;
        }
        var visible = Json.object();
        for (var field : shown.shape().fields()) {
            if (matching.stream().anyMatch(part -> part.grant.covers(field.name()))) {
                visible.set(field.name(), Matching.at(state, field.name()));
            }
        }
        return visible;
    }

    /** Reads an entity, and returns it like {@link #show}. Blocks. */
    public EntityState read(Queries store, String id) {
        return show(id, Futures.await(store.entity(stored.name(), id)).orElse(EntityState.NONE));
    }

    /** Returns a text that is the same for callers who see the same. */
    public String signature() {
        return parts == null
                ? "*"
                : parts.stream()
                        .map(part -> Json.text(Json.list()
                                .add(Filters.json(part.timeless))
                                .add(part.grant.bounds().toString())
                                .add(part.grant.hasHistory())
                                .add(Json.of(part.grant.only()))
                                .add(part.isOwn())))
                        .collect(Collectors.joining());
    }
}
