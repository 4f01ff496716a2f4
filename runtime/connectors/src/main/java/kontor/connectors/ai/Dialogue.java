package kontor.connectors.ai;

import com.fasterxml.jackson.databind.JsonNode;
import dev.langchain4j.agent.tool.ToolExecutionRequest;
import dev.langchain4j.agent.tool.ToolSpecification;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ChatMessage;
import dev.langchain4j.data.message.ToolExecutionResultMessage;
import dev.langchain4j.data.message.UserMessage;
import dev.langchain4j.model.chat.request.json.JsonObjectSchema;
import dev.langchain4j.model.chat.request.json.JsonRawSchema;
import java.util.ArrayList;
import java.util.List;
import kontor.connectors.ai.AiSettings.Served;
import kontor.kernel.model.Json;

/**
 * The parts of an agent's request that surround its question.
 *
 * @param instructions the rule's instructions
 * @param tools each as {@code {"name", "description", "parameters"}}
 * @param earlier the conversation before the question, as {@code {"question", "answer", "calls"}}
 * @param turns the turns since the question, as {@code {"said", "results"}} or {@code {"said", "problems"}}
 * @param withEchoes whether the model gets its own {@linkplain Echoes reasoning} back
 */
record Dialogue(String instructions, JsonNode tools, JsonNode earlier, JsonNode turns, boolean withEchoes) {
    // It follows the question, because a model would imitate it at the end of its own answers.
    private static final String CALLS = "\n\n[For this question you have already made these calls:]\n";

    static Dialogue of(JsonNode json) {
        return new Dialogue(
                json.path("instructions").asText(), json.path("tools"), json.path("earlier"), json.path("turns"), true);
    }

    boolean hasEchoes() {
        return withEchoes
                && turns.valueStream().anyMatch(turn -> turn.path("said").has("echo"));
    }

    Dialogue withoutEchoes() {
        return new Dialogue(instructions, tools, earlier, turns, false);
    }

    List<ToolSpecification> specifications() {
        return tools.valueStream().map(Dialogue::specification).toList();
    }

    private static ToolSpecification specification(JsonNode tool) {
        var schema = tool.path("parameters");
        var parameters = JsonObjectSchema.builder()
                .required(schema.path("required")
                        .valueStream()
                        .map(name -> ArgumentNames.portable(name.asText()))
                        .toList());
        schema.path("properties")
                .properties()
                .forEach(one -> parameters.addProperty(
                        ArgumentNames.portable(one.getKey()), JsonRawSchema.from(Json.text(one.getValue()))));
        return ToolSpecification.builder()
                .name(tool.path("name").asText())
                .description(tool.path("description").asText())
                .parameters(parameters.build())
                .build();
    }

    /** Returns the messages between the instructions and the question. */
    List<ChatMessage> before() {
        var messages = new ArrayList<ChatMessage>();
        for (var exchange : earlier) {
            var calls =
                    exchange.hasNonNull("calls") ? CALLS + exchange.get("calls").asText() : "";
            messages.add(UserMessage.from(ChatText.of(exchange.path("question")) + calls));
            messages.add(AiMessage.from(ChatText.of(exchange.path("answer"))));
        }
        return messages;
    }

    /** Returns the messages after the question. */
    List<ChatMessage> after(Served served) {
        var messages = new ArrayList<ChatMessage>();
        for (var turn : turns) {
            messages.add(said(turn.path("said"), served));
            turn.path("results").forEach(result -> messages.add(result(result)));
            if (turn.has("problems")) {
                messages.add(UserMessage.from(ChatText.correction(turn.get("problems"))));
            }
        }
        return messages;
    }

    private AiMessage said(JsonNode said, Served served) {
        var calls = said.path("calls").valueStream().map(Dialogue::call).toList();
        var message = AiMessage.builder()
                .text(
                        calls.isEmpty()
                                ? ChatText.of(said.path("value"))
                                : said.path("value").textValue())
                .toolExecutionRequests(calls);
        return (withEchoes ? message.attributes(Echoes.attributes(said.path("echo"), served)) : message).build();
    }

    // Providers refuse a history with a malformed call, even one of their own model.
    private static ToolExecutionRequest call(JsonNode call) {
        return ToolExecutionRequest.builder()
                .id(call.path("id").asText())
                .name(name(call))
                .arguments(
                        call.path("arguments").isObject()
                                ? Json.text(ArgumentNames.forModel(call.get("arguments")))
                                : "{}")
                .build();
    }

    private static String name(JsonNode call) {
        var name = call.path("tool").asText();
        return name.matches("[\\p{L}\\w-]{1,64}") ? name : "unknown";
    }

    private static ToolExecutionResultMessage result(JsonNode result) {
        var failed = result.has("error");
        return ToolExecutionResultMessage.builder()
                .id(result.path("id").asText())
                .toolName(name(result))
                .text(Json.text(failed ? Json.object().set("error", result.get("error")) : result.get("result")))
                .isError(failed)
                .build();
    }
}
