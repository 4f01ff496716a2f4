package kontor.node.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.Nullable;

/**
 * The payload of every message that a drawn rule listens to.
 *
 * @param member its subject, a person
 * @param name a personal value of that person
 * @param key a key for flow control, which several persons share
 * @param tag identifies the message in its effects
 * @param note a text that is not marked as personal, into which a rule may copy the name
 */
public record Job(String member, @Nullable String name, String key, String tag, String note) {
    /** Reads a payload in the names of any release. A text that was erased is empty. */
    static Job of(JsonNode data) {
        return new Job(
                data.path("member").asText(""),
                data.path(data.has("fullName") ? "fullName" : "name").textValue(),
                data.path("key").asText(""),
                data.path("tag").asText(""),
                data.path("note").asText(""));
    }
}
