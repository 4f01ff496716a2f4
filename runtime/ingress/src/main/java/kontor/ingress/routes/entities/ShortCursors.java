package kontor.ingress.routes.entities;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import kontor.kernel.backend.Cursors;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.Page;
import kontor.kernel.where.Matching;
import kontor.kernel.where.RowOrder.Place;
import kontor.sdk.KontorException;
import kontor.sdk.words.Sort;
import org.jspecify.annotations.Nullable;

/**
 * Shortens cursors so that they fit into a URL. A store's cursor is a JSON list in Base64: the last row's sort values
 * and its id. A long text is replaced by the row's version, from which it can be read again: {@code [{"at":3},"a-1"]}.
 */
final class ShortCursors {
    private static final String PREFIX = "~";
    private static final int LONG_CURSOR = 800;
    private static final int LONG_TEXT = 100;

    private final List<Sort<?>> sorts;
    private final BiFunction<String, Long, EntityState> versions;

    /**
     * Creates the cursors of one list.
     *
     * @param sorts the list's sort order
     * @param versions returns an entity by its id and version
     */
    ShortCursors(List<Sort<?>> sorts, BiFunction<String, Long, EntityState> versions) {
        this.sorts = sorts;
        this.versions = versions;
    }

    /** Returns the cursor that the client gets with a page. */
    @Nullable
    String shorten(Page<EntityRow> page) {
        var cursor = page.cursor();
        if (cursor == null || cursor.length() < LONG_CURSOR) {
            return cursor;
        }
        Place place;
        try {
            place = Cursors.place(cursor, sorts.size());
        } catch (KontorException e) {
            // The cursor of a sort by personal values has another form.
            return cursor;
        }
        var last = page.items().getLast();
        var keys = IntStream.range(0, sorts.size())
                .mapToObj(i -> shortened(place.keys().get(i), last, sorts.get(i)));
        return PREFIX + Cursors.of(new Place(keys.toList(), place.id()));
    }

    // A store puts a letter for the type before a text inside a record or a map.
    private static JsonNode shortened(JsonNode key, EntityRow row, Sort<?> sort) {
        var text = Matching.value(row.entity(), row.id(), sort.field()).asText();
        if (!key.isTextual() || text.length() <= LONG_TEXT || !key.textValue().endsWith(text)) {
            return key;
        }
        var at = Json.object().put("at", row.entity().version());
        var before = key.textValue().substring(0, key.textValue().length() - text.length());
        return before.isEmpty() ? at : at.put("before", before);
    }

    /** Returns the store's cursor for a client's. Refused (KON-3422) if it belongs to another list. */
    @Nullable
    String expand(@Nullable String given) {
        if (given == null || !given.startsWith(PREFIX)) {
            return given;
        }
        var place = Cursors.place(given.substring(PREFIX.length()), sorts.size());
        var keys = new ArrayList<>(place.keys());
        for (int i = 0; i < sorts.size(); i++) {
            if (keys.get(i).isObject()) {
                var entity = versions.apply(place.id(), keys.get(i).path("at").asLong());
                if (!entity.exists()) {
                    throw Cursors.foreign();
                }
                var value = Matching.value(entity, place.id(), sorts.get(i).field());
                keys.set(
                        i,
                        keys.get(i).has("before")
                                ? Json.of(keys.get(i).get("before").asText() + value.asText())
                                : value);
            }
        }
        return Cursors.of(new Place(keys, place.id()));
    }
}
