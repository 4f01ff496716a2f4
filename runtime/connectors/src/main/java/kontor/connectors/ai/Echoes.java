package kontor.connectors.ai;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ChatMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kontor.connectors.ai.AiSettings.Served;
import kontor.kernel.model.Json;

/**
 * The reasoning that a provider wants back, unchanged, with the results of the calls that it led to. The library drops
 * most of it, such as Anthropic's thinking blocks that have only a signature. So it is recorded with the turn, as
 * members of the provider's own message, and put into the request that the library has written.
 */
final class Echoes {
    /** The attribute from which the library itself writes the reasoning item of OpenAI's Responses. */
    static final String ENCRYPTED = "encrypted_reasoning";

    private static final String MEMBERS = "members";

    private Echoes() {}

    /** Returns the members of Anthropic's message that must come back. */
    static ObjectNode ofMessage(JsonNode message) {
        var thinks = message.path("content")
                .valueStream()
                .anyMatch(block -> block.path("type").asText().endsWith("thinking"));
        return thinks ? Json.object().set("content", message.get("content")) : Json.object();
    }

    /** Returns those of a chat completion's message, or of Ollama's. Gemini signs its calls in {@code extra_content}. */
    static ObjectNode ofCompletion(JsonNode message) {
        var members = Json.object();
        for (var name : List.of("reasoning_content", "reasoning_details", "thinking")) {
            if (message.hasNonNull(name)) {
                members.set(name, message.get(name));
            }
        }
        var isSigned = message.path("tool_calls").valueStream().anyMatch(call -> call.has("extra_content"));
        return isSigned ? members.set("tool_calls", message.get("tool_calls")) : members;
    }

    /** Returns the echo that a turn records. */
    static ObjectNode recorded(ObjectNode members, Served served) {
        return Json.object().put("of", source(served)).set(MEMBERS, members);
    }

    private static String source(Served served) {
        return served.provider() + "/" + served.name();
    }

    /** Returns a recorded echo as attributes of a message; none if the configuration has changed the model since. */
    static Map<String, Object> attributes(JsonNode echo, Served served) {
        var attributes = new HashMap<String, Object>();
        if (echo.path("of").asText().equals(source(served)) && echo.get(MEMBERS) instanceof ObjectNode members) {
            if (members.has(ENCRYPTED)) {
                attributes.put(ENCRYPTED, members.get(ENCRYPTED).asText());
            } else {
                attributes.put(MEMBERS, members);
            }
        }
        return attributes;
    }

    /** Adds the echoes of the model's messages to their counterparts in the body of a request. */
    static void restore(List<ChatMessage> messages, JsonNode body) {
        var said = messages.stream()
                .filter(AiMessage.class::isInstance)
                .map(AiMessage.class::cast)
                .iterator();
        for (var written : body.path("messages")) {
            if (written.path("role").asText().equals("assistant")
                    && said.next().attributes().get(MEMBERS) instanceof ObjectNode members) {
                ((ObjectNode) written).setAll(members);
            }
        }
    }
}
