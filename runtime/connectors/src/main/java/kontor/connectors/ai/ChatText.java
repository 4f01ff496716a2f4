package kontor.connectors.ai;

import com.fasterxml.jackson.databind.JsonNode;
import kontor.kernel.model.Json;

/** The texts of messages that repeat or correct an earlier answer. */
final class ChatText {
    private ChatText() {}

    /** Returns a value as the text of a message, which must not be empty. */
    static String of(JsonNode value) {
        var text = value.isTextual() ? value.asText() : Json.text(value.isMissingNode() ? Json.of(null) : value);
        return text.isBlank() ? "(nothing)" : text;
    }

    /** Returns the request to correct an answer with these problems. */
    static String correction(JsonNode problems) {
        var lines = new StringBuilder("This answer does not fit:");
        for (var problem : problems) {
            var pointer = problem.path("pointer").asText();
            lines.append("\n- ")
                    .append(pointer.isEmpty() ? "" : pointer + ": ")
                    .append(problem.isObject() ? problem.path("detail").asText() : problem.asText());
        }
        return lines + "\nAnswer again, with the whole JSON value, corrected.";
    }
}
