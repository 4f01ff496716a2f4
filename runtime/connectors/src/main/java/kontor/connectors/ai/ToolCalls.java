package kontor.connectors.ai;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.langchain4j.data.message.AiMessage;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** Reads the calls in a provider's answer, each as {@code {"id", "tool", "arguments"}}. The kernel judges them. */
final class ToolCalls {
    private ToolCalls() {}

    /** Reads them from OpenAI's Responses. */
    static ArrayNode of(AiMessage message) {
        var calls = Json.list();
        message.toolExecutionRequests().forEach(one -> calls.add(call(one.id(), one.name(), Json.of(one.arguments()))));
        return calls;
    }

    /** Reads them from Anthropic's message. The library would round its decimal numbers. */
    static ArrayNode ofMessage(JsonNode message) {
        var calls = Json.list();
        for (var block : message.path("content")) {
            if (block.path("type").asText().equals("tool_use")) {
                calls.add(call(block.path("id").textValue(), block.path("name").asText(), block.path("input")));
            }
        }
        return calls;
    }

    /** Reads them from a chat completion's message, or Ollama's. The library drops calls without a {@code type}. */
    static ArrayNode ofCompletion(JsonNode message) {
        var calls = Json.list();
        for (var one : message.path("tool_calls")) {
            calls.add(
                    call(one.path("id").textValue(), one.at("/function/name").asText(), one.at("/function/arguments")));
        }
        return calls;
    }

    private static ObjectNode call(@Nullable String id, @Nullable String tool, JsonNode arguments) {
        return Json.object().put("id", id).put("tool", tool).set("arguments", parsed(arguments));
    }

    private static JsonNode parsed(JsonNode arguments) {
        if (arguments.isContainerNode()) {
            return arguments;
        }
        try {
            return arguments.asText("").isBlank() ? Json.object() : Json.parse(arguments.asText());
        } catch (KontorException malformed) {
            return arguments;
        }
    }

    /** Gives an id to the calls of a turn that have none, so that their results can name them. */
    static ArrayNode identified(ArrayNode calls, int turn) {
        var identified = calls.deepCopy();
        for (int i = 0; i < identified.size(); i++) {
            if (identified.get(i).path("id").asText("").isBlank()) {
                ((ObjectNode) identified.get(i)).put("id", "call_" + turn + "_" + i);
            }
        }
        return identified;
    }
}
