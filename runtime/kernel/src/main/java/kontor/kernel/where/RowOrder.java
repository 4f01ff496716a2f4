package kontor.kernel.where;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.sdk.KontorException;
import kontor.sdk.words.Sort;
import org.jspecify.annotations.Nullable;

/** The order of a noun's rows, for stores that sort in memory: by the sort fields, missing values first, then by id. */
public final class RowOrder {
    private final List<Sort<?>> sorts;
    private final List<@Nullable Shape> shapes = new ArrayList<>();
    private final List<BiFunction<String, EntityState, JsonNode>> values = new ArrayList<>();

    /** Creates the order for a list of sort fields; an empty list orders by id alone. */
    public RowOrder(NounModel noun, List<Sort<?>> sorts) {
        this.sorts = sorts;
        sorts.forEach(sort -> shapes.add(Filters.shape(noun, sort.field())));
        sorts.forEach(sort -> values.add(Matching.compared(noun, sort.field())));
    }

    /** A row's place in the order: the values of the sort fields, and its id. */
    public record Place(List<JsonNode> keys, String id) {
        /** Returns the place as a JSON array, which {@link #parse} reads. */
        public String json() {
            var array = (ArrayNode) Json.of(keys);
            return Json.text(array.add(id));
        }

        /** Reads {@link #json}; returns empty if the text is not a place with this number of keys. */
        public static Optional<Place> parse(String json, int count) {
            var keys = new ArrayList<JsonNode>();
            try {
                Json.parseOwn(json).forEach(keys::add);
            } catch (KontorException e) {
                return Optional.empty();
            }
            return keys.size() == count + 1 && keys.getLast().isTextual()
                    ? Optional.of(
                            new Place(keys.subList(0, count), keys.getLast().textValue()))
                    : Optional.empty();
        }
    }

    /** Returns the place of an entity. */
    public Place place(String id, EntityState entity) {
        var keys = new ArrayList<JsonNode>();
        values.forEach(value -> keys.add(value.apply(id, entity)));
        return new Place(keys, id);
    }

    /**
     * Reads {@link Place#json}; returns empty if the text is not a place in this order.
     *
     * @deprecated use {@link Place#parse}
     */
    @Deprecated
    public Optional<Place> parse(String json) {
        return Place.parse(json, sorts.size());
    }

    /** Returns the comparator of places. */
    public Comparator<Place> comparator() {
        return (a, b) -> {
            for (int i = 0; i < sorts.size(); i++) {
                int order = compare(shapes.get(i), a.keys().get(i), b.keys().get(i));
                if (order != 0) {
                    return sorts.get(i).descending() ? -order : order;
                }
            }
            return compareIds(a.id(), b.id());
        };
    }

    // A field may hold any JSON. Booleans come before numbers, and numbers before text; all other values tie, and come
    // first.
    private static int compare(@Nullable Shape shape, JsonNode a, JsonNode b) {
        int rank = Integer.compare(rank(a), rank(b));
        if (rank != 0 || rank(a) == 0) {
            return rank;
        }
        return a.isBoolean() ? Boolean.compare(a.booleanValue(), b.booleanValue()) : Matching.order(shape, a, b);
    }

    private static int rank(JsonNode node) {
        if (node.isBoolean()) {
            return 1;
        }
        return node.isNumber() ? 2 : node.isTextual() ? 3 : 0;
    }

    /** Compares ids as stores do: by code point. */
    public static int compareIds(String a, String b) {
        return Matching.compareCodePoints(a, b);
    }
}
