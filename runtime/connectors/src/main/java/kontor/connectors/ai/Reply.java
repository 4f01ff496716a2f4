package kontor.connectors.ai;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.langchain4j.http.client.SuccessfulHttpResponse;
import dev.langchain4j.model.anthropic.AnthropicChatResponseMetadata;
import dev.langchain4j.model.chat.response.ChatResponse;
import dev.langchain4j.model.openai.OpenAiChatResponseMetadata;
import dev.langchain4j.model.output.TokenUsage;
import java.util.Objects;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/**
 * A model's response, in the same terms for all providers.
 *
 * @param text the answer, empty if there is none
 * @param model the model that answered, null if the provider does not say
 * @param stop why the answer ends
 * @param reason the provider's own word for that
 * @param usage null if the provider does not count tokens
 * @param thought the output tokens that were used for reasoning, as far as that is known
 * @param fromOllama whether an Ollama answered, through whichever API
 * @param calls the {@linkplain ToolCalls calls} of tools
 * @param echo the {@linkplain Echoes members} that the provider wants back in the next turn
 */
record Reply(
        String text,
        @Nullable String model,
        Stop stop,
        String reason,
        @Nullable TokenUsage usage,
        int thought,
        boolean fromOllama,
        ArrayNode calls,
        ObjectNode echo) {
    /** The reason why an answer ends. */
    enum Stop {
        /** The model has finished its answer, or its calls. */
        COMPLETE,
        /** It has reached the limit of output tokens. */
        LIMIT,
        /** The prompt and the answer have filled its context window. */
        CONTEXT_FULL,
        /** It, or a filter, refuses. */
        REFUSED,
        /** The provider could not make it fit the schema. */
        MISFIT,
        /** It was interrupted. */
        UNFINISHED
    }

    /** Reads the reasons from the response's body, because the library merges those that it has no constant for. */
    static Reply of(ChatResponse response) {
        var text =
                response.aiMessage().text() == null ? "" : response.aiMessage().text();
        if (response.metadata() instanceof AnthropicChatResponseMetadata anthropic) {
            var body = body(anthropic.rawHttpResponse());
            var reason = body.path("stop_reason").asText("");
            var thought =
                    body.at("/usage/output_tokens_details/thinking_tokens").asInt();
            var calls = ToolCalls.ofMessage(body);
            var stop = reason.equals("tool_use") && !calls.isEmpty() ? Stop.COMPLETE : ofMessage(reason);
            return new Reply(
                    text,
                    response.modelName(),
                    stop,
                    reason,
                    withCached(response.tokenUsage(), body.path("usage")),
                    thought,
                    false,
                    calls,
                    Echoes.ofMessage(body));
        }
        var body = body(((OpenAiChatResponseMetadata) response.metadata()).rawHttpResponse());
        var reason = body.at("/choices/0/finish_reason").asText("");
        var calls = ToolCalls.ofCompletion(body.at("/choices/0/message"));
        var usage = response.tokenUsage();
        int hidden = hiddenOutput(usage);
        return new Reply(
                text,
                response.modelName(),
                reason.equals("tool_calls") && !calls.isEmpty() ? Stop.COMPLETE : ofCompletion(reason),
                reason,
                hidden == 0
                        ? usage
                        : new TokenUsage(usage.inputTokenCount(), usage.totalTokenCount() - usage.inputTokenCount()),
                Math.max(
                        hidden,
                        body.at("/usage/completion_tokens_details/reasoning_tokens")
                                .asInt()),
                body.path("system_fingerprint").asText().equals("fp_ollama"),
                calls,
                Echoes.ofCompletion(body.at("/choices/0/message")));
    }

    // Some providers bill reasoning, but count it only in the total.
    private static int hiddenOutput(@Nullable TokenUsage usage) {
        if (usage == null || usage.totalTokenCount() == null || usage.inputTokenCount() == null) {
            return 0;
        }
        return Math.max(
                0,
                usage.totalTokenCount()
                        - usage.inputTokenCount()
                        - Objects.requireNonNullElse(usage.outputTokenCount(), 0));
    }

    // Anthropic counts the input that is written to or read from its cache separately. A gateway may turn that cache
    // on.
    private static @Nullable TokenUsage withCached(@Nullable TokenUsage usage, JsonNode counts) {
        int cached = counts.path("cache_creation_input_tokens").asInt()
                + counts.path("cache_read_input_tokens").asInt();
        return usage == null || cached == 0
                ? usage
                : new TokenUsage(counts.path("input_tokens").asInt() + cached, usage.outputTokenCount());
    }

    private static JsonNode body(SuccessfulHttpResponse response) {
        return Json.parse(response.body());
    }

    // https://platform.claude.com/docs/en/build-with-claude/handling-stop-reasons
    private static Stop ofMessage(String reason) {
        return switch (reason) {
            case "end_turn", "stop_sequence", "" -> Stop.COMPLETE;
            case "max_tokens" -> Stop.LIMIT;
            case "model_context_window_exceeded" -> Stop.CONTEXT_FULL;
            case "refusal" -> Stop.REFUSED;
            case "schema_enforcement_failed" -> Stop.MISFIT;
            default -> Stop.UNFINISHED;
        };
    }

    // Servers with OpenAI's API have many words of their own for a normal end, so only known ones count as trouble.
    private static Stop ofCompletion(String reason) {
        return switch (reason) {
            case "length" -> Stop.LIMIT;
            case "model_length", "model_context_window_exceeded" -> Stop.CONTEXT_FULL;
            case "content_filter" -> Stop.REFUSED;
            case "tool_calls", "function_call", "error", "abort", "insufficient_system_resource" -> Stop.UNFINISHED;
            default -> Stop.COMPLETE;
        };
    }
}
