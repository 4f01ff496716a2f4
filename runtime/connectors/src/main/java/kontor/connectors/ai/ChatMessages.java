package kontor.connectors.ai;

import com.fasterxml.jackson.databind.JsonNode;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ChatMessage;
import dev.langchain4j.data.message.SystemMessage;
import dev.langchain4j.data.message.TextContent;
import dev.langchain4j.data.message.UserMessage;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** Converts a request into chat messages, and extracts JSON from the answer. */
final class ChatMessages {
    private ChatMessages() {}

    /**
     * Returns the messages for a request.
     *
     * @param promptSchema the schema to include in the prompt, null if the provider enforces it
     */
    static List<ChatMessage> messages(ModelRequest question, @Nullable JsonNode promptSchema) {
        var messages = new ArrayList<ChatMessage>();
        if (promptSchema != null) {
            messages.add(SystemMessage.from(
                    "Answer with one JSON value that fits this JSON Schema, and with nothing else: no explanation, no"
                            + " code fence.\n" + Json.text(promptSchema)));
        }
        var parts = new ArrayList<>(question.files());
        parts.add(TextContent.from(question.prompt()));
        messages.add(UserMessage.from(parts));
        var repair = question.repair();
        if (repair != null) {
            messages.add(AiMessage.from(text(repair.path("answer"))));
            messages.add(UserMessage.from("This answer does not fit:" + problems(repair.path("problems"))
                    + "\nAnswer again, with the whole JSON value, corrected."));
        }
        return messages;
    }

    // A message must not be empty.
    private static String text(JsonNode answer) {
        var text = answer.isTextual() ? answer.asText() : Json.text(answer.isMissingNode() ? Json.of(null) : answer);
        return text.isBlank() ? "(nothing)" : text;
    }

    private static String problems(JsonNode problems) {
        var lines = new StringBuilder();
        for (var problem : problems) {
            var pointer = problem.path("pointer").asText();
            lines.append("\n- ")
                    .append(pointer.isEmpty() ? "" : pointer + ": ")
                    .append(problem.isObject() ? problem.path("detail").asText() : problem.asText());
        }
        return lines.toString();
    }

    /**
     * Returns the JSON in an answer: the whole text, or the part in a code fence or between the outermost braces. Without JSON,
     * returns the text itself, which the caller then finds not to fit.
     */
    static JsonNode json(String answer) {
        var text = answer.strip();
        for (var candidate : List.of(text, braced(text))) {
            var json = parsed(candidate);
            if (json != null) {
                return json;
            }
        }
        return Json.of(answer);
    }

    private static String braced(String text) {
        var from = text.indexOf('{');
        var to = text.lastIndexOf('}');
        return from >= 0 && to > from ? text.substring(from, to + 1) : "";
    }

    private static @Nullable JsonNode parsed(String text) {
        if (text.isEmpty()) {
            return null;
        }
        try {
            return Json.parse(text);
        } catch (KontorException e) {
            return null;
        }
    }
}
