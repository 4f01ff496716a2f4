package kontor.kernel.entity;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import kontor.kernel.model.Json;
import org.jetbrains.annotations.ApiStatus;

/**
 * An entity as of the commit of a transaction. The step's answer is a list of these.
 *
 * @param noun the noun's name in the release that took the step
 * @param changed whether the transaction has written this version
 * @param state JSON null if the transaction has deleted the entity
 */
@ApiStatus.Internal
public record CommittedEntity(String noun, String id, long version, boolean changed, JsonNode state) {
    /** Reads the answer of a step. It leaves out the entities that have been erased from it. */
    public static List<CommittedEntity> in(JsonNode answer) {
        return answer.valueStream()
                .filter(JsonNode::isObject)
                .map(CommittedEntity::of)
                .toList();
    }

    /** Reads one element of an answer. */
    public static CommittedEntity of(JsonNode json) {
        return new CommittedEntity(
                json.get("noun").asText(),
                json.get("id").asText(),
                json.get("version").asLong(),
                json.get("changed").asBoolean(),
                json.get("state"));
    }

    public JsonNode json() {
        return Json.object()
                .put("noun", noun)
                .put("id", id)
                .put("version", version)
                .put("changed", changed)
                .set("state", state);
    }
}
