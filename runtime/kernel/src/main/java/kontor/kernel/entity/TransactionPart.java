package kontor.kernel.entity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import kontor.kernel.entity.EntityCommand.FieldChange;
import kontor.kernel.model.Json;
import org.jetbrains.annotations.ApiStatus;

/**
 * One condition or change of a transaction, as its step records it. The step's request is a list of these.
 *
 * @param noun the noun's name in the release that took the step
 * @param value a filter, an entity, a list of changes, or null for a deletion
 */
@ApiStatus.Internal
public record TransactionPart(Kind kind, String noun, String id, JsonNode value) {
    /** The methods of {@code tx}. */
    public enum Kind {
        REQUIRE,
        CREATE,
        UPDATE,
        /** Its value is an entity or a list of changes. */
        UPSERT,
        DELETE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Reads the request of a step. An erased request has no parts. */
    public static List<TransactionPart> in(JsonNode request) {
        return request.valueStream()
                .map(part -> new TransactionPart(
                        Kind.valueOf(part.get("kind").asText().toUpperCase(Locale.ROOT)),
                        part.get("noun").asText(),
                        part.get("id").asText(),
                        part.get("value")))
                .toList();
    }

    /** Returns the request of a step. */
    public static JsonNode json(List<TransactionPart> parts) {
        var request = Json.list();
        parts.forEach(part -> request.addObject()
                .put("kind", part.kind.word())
                .put("noun", part.noun)
                .put("id", part.id)
                .set("value", part.value));
        return request;
    }

    public EntityCommand command() {
        return switch (kind) {
            case REQUIRE -> new EntityCommand.Require(value);
            case CREATE -> new EntityCommand.Create((ObjectNode) value);
            case UPDATE -> new EntityCommand.Update(FieldChange.in(value), false);
            case UPSERT ->
                value instanceof ObjectNode state
                        ? new EntityCommand.Put(state)
                        : new EntityCommand.Update(FieldChange.in(value), true);
            case DELETE -> new EntityCommand.Delete();
        };
    }
}
