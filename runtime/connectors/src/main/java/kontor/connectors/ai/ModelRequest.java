package kontor.connectors.ai;

import com.fasterxml.jackson.databind.JsonNode;
import dev.langchain4j.data.message.Content;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A request to a model.
 *
 * @param prompt the text
 * @param schema the schema that the answer must fit, null for plain text
 * @param model the model that the rule names, null for the default
 * @param maxTokens the maximum length of the answer
 * @param repair the previous answer and its problems, as {@code {"answer", "problems": [{"pointer", "detail"}]}}; null in the
 *     first request
 * @param files the files that the model sees
 * @param dialogue the rest of an agent's request; null for any other
 */
record ModelRequest(
        String prompt,
        @Nullable JsonNode schema,
        @Nullable String model,
        int maxTokens,
        @Nullable JsonNode repair,
        List<Content> files,
        @Nullable Dialogue dialogue) {
    private static final int MAX_TOKENS = 1024;

    static ModelRequest of(JsonNode request) {
        return new ModelRequest(
                request.path("prompt").asText(),
                request.hasNonNull("schema") ? request.get("schema") : null,
                request.hasNonNull("model") ? request.get("model").asText() : null,
                request.path("maxTokens").asInt(MAX_TOKENS),
                request.hasNonNull("repair") ? request.get("repair") : null,
                ModelFiles.of(request.path("files")),
                null);
    }

    /** Reads the request for a turn of an agent. */
    static ModelRequest ofTurn(JsonNode dialogue) {
        return of(dialogue).within(Dialogue.of(dialogue));
    }

    ModelRequest within(Dialogue other) {
        return new ModelRequest(prompt, schema, model, maxTokens, repair, files, other);
    }

    boolean hasTools() {
        return dialogue != null && !dialogue.tools().isEmpty();
    }
}
