package kontor.ingress.routes.entities;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.BiFunction;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.Page;
import kontor.kernel.where.Matching;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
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
        if (cursor == null || cursor.length() < LONG_CURSOR || !(decoded(cursor) instanceof ArrayNode keys)) {
            return cursor;
        }
        var at = Json.object().put("at", page.items().getLast().entity().version());
        for (int i = 0; i < sorts.size(); i++) {
            if (keys.get(i).isTextual() && keys.get(i).textValue().length() > LONG_TEXT) {
                keys.set(i, at);
            }
        }
        return PREFIX + encoded(keys);
    }

    /** Returns the store's cursor for a client's. Refused (KON-3422) if it belongs to another list. */
    @Nullable
    String expand(@Nullable String given) {
        if (given == null || !given.startsWith(PREFIX)) {
            return given;
        }
        if (!(decoded(given.substring(PREFIX.length())) instanceof ArrayNode keys) || keys.size() != sorts.size() + 1) {
            throw refused();
        }
        var id = keys.get(sorts.size()).asText();
        for (int i = 0; i < sorts.size(); i++) {
            if (keys.get(i).isObject()) {
                var entity = versions.apply(id, keys.get(i).path("at").asLong());
                if (!entity.exists()) {
                    throw refused();
                }
                keys.set(i, Matching.value(entity, id, sorts.get(i).field()));
            }
        }
        return encoded(keys);
    }

    private static String encoded(JsonNode keys) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Json.bytes(keys));
    }

    private static @Nullable JsonNode decoded(String cursor) {
        try {
            return Json.parseOwn(new String(Base64.getUrlDecoder().decode(cursor), StandardCharsets.UTF_8));
        } catch (IllegalArgumentException | KontorException e) {
            return null;
        }
    }

    private static KontorException refused() {
        return new KontorException(
                Code.FOREIGN_CURSOR,
                "the cursor does not belong to this list; pass the 'cursor' of the previous page, with the same sort");
    }
}
