package kontor.connectors.ai;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.ChatMessage;
import dev.langchain4j.data.message.ImageContent;
import dev.langchain4j.data.message.SystemMessage;
import dev.langchain4j.data.message.TextContent;
import dev.langchain4j.data.message.ToolExecutionResultMessage;
import dev.langchain4j.data.message.UserMessage;
import dev.langchain4j.exception.HttpException;
import dev.langchain4j.http.client.HttpClient;
import dev.langchain4j.http.client.HttpMethod;
import dev.langchain4j.http.client.HttpRequest;
import dev.langchain4j.model.output.TokenUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import kontor.connectors.ai.Reply.Stop;
import kontor.kernel.model.Json;
import kontor.kernel.port.Tracing;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ollama's own API (https://docs.ollama.com/api/chat). By default Ollama drops the part of a prompt that does not fit its
 * context, and answers the rest; only this API can forbid that, or enlarge the context.
 */
final class Ollama {
    private static final Logger LOG = LoggerFactory.getLogger(Ollama.class);
    private static final String COMPATIBLE = "/v1";
    private static final Set<Integer> NOT_FORWARDED = Set.of(301, 302, 307, 308, 401, 403, 404, 405, 501);
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}]+|\\p{N}+");
    // Fewer are not the remainder of a cut prompt, but a count without the tokens that were cached.
    private static final int LEAST_REMAINDER = 1_000;

    private final AiSettings.Provider provider;
    private final HttpClient http;
    private final AtomicBoolean warned = new AtomicBoolean();

    Ollama(AiSettings.Provider provider, HttpClient http) {
        this.provider = provider;
        this.http = http;
    }

    /** Calls a model. Returns empty if only the chat completions are served at the provider's URL, as behind some proxies. */
    Optional<Reply> chat(
            String model,
            List<ChatMessage> messages,
            @Nullable Dialogue dialogue,
            @Nullable ObjectNode schema,
            int limit) {
        var body = body(model, messages, schema, limit);
        if (dialogue != null) {
            Echoes.restore(messages, body);
            dialogue.tools()
                    .forEach(tool -> body.withArrayProperty("tools")
                            .addObject()
                            .put("type", "function")
                            .set("function", tool));
        }
        var answer = provider.base().endsWith(COMPATIBLE) ? post(body) : null;
        if (answer != null && answer.has("done")) {
            return Optional.of(reply(answer, limit));
        }
        if (warned.compareAndSet(false, true)) {
            LOG.warn(
                    "Ollama's /api/chat is not served beside {}: context-tokens has no effect, and a prompt that Ollama cuts"
                            + " is noticed only if much of it is missing. Let the proxy forward /api/chat",
                    provider.shown());
        }
        return Optional.empty();
    }

    private ObjectNode body(String model, List<ChatMessage> messages, @Nullable ObjectNode schema, int limit) {
        var body = Json.object()
                .put("model", model)
                .put("stream", false)
                .put("truncate", false)
                // Otherwise a long answer pushes the prompt out of the context.
                .put("shift", false);
        var list = body.putArray("messages");
        messages.forEach(message -> list.add(message(message)));
        if (schema != null) {
            body.set("format", schema);
        }
        var options = body.putObject("options").put("num_predict", limit);
        if (provider.contextTokens() > 0) {
            options.put("num_ctx", provider.contextTokens());
        }
        return body;
    }

    private static ObjectNode message(ChatMessage message) {
        return switch (message) {
            case SystemMessage system -> Json.object().put("role", "system").put("content", system.text());
            case AiMessage earlier -> ofModel(earlier);
            case ToolExecutionResultMessage result ->
                Json.object()
                        .put("role", "tool")
                        .put("tool_name", result.toolName())
                        .put("tool_call_id", result.id())
                        .put("content", result.text());
            default -> ofUser((UserMessage) message);
        };
    }

    private static ObjectNode ofModel(AiMessage message) {
        var json = Json.object().put("role", "assistant").put("content", message.text() == null ? "" : message.text());
        for (var call : message.toolExecutionRequests()) {
            json.withArrayProperty("tool_calls")
                    .addObject()
                    .put("id", call.id())
                    .put("type", "function")
                    .putObject("function")
                    .put("name", call.name())
                    .set("arguments", Json.parseOwn(call.arguments()));
        }
        return json;
    }

    private static ObjectNode ofUser(UserMessage message) {
        var json = Json.object().put("role", "user");
        var texts = new ArrayList<String>();
        for (var part : message.contents()) {
            if (part instanceof TextContent text) {
                texts.add(text.text());
            } else if (part instanceof ImageContent image) {
                json.withArrayProperty("images").add(image.image().base64Data());
            }
        }
        return json.put("content", String.join("\n\n", texts));
    }

    private @Nullable JsonNode post(ObjectNode body) {
        var base = provider.base();
        var request = HttpRequest.builder()
                .method(HttpMethod.POST)
                .url(base.substring(0, base.length() - COMPATIBLE.length()) + "/api/chat")
                .addHeader("Content-Type", "application/json")
                .addHeaders(Tracing.headers())
                .body(Json.text(body));
        if (provider.key() != null) {
            request.addHeader("Authorization", "Bearer " + provider.key());
        }
        try {
            return ChatMessages.json(http.execute(request.build()).body());
        } catch (HttpException e) {
            var error = ChatMessages.json(String.valueOf(e.getMessage())).path("error");
            if (NOT_FORWARDED.contains(e.statusCode()) && !error.asText().startsWith("model ")) {
                return null;
            }
            throw e;
        }
    }

    private static Reply reply(JsonNode answer, int limit) {
        var text = answer.at("/message/content").asText();
        var thinking = answer.at("/message/thinking").asText();
        var written = answer.path("eval_count").asInt();
        var reason = answer.path("done_reason").asText();
        var stop = switch (reason) {
            case "stop" -> Stop.COMPLETE;
            case "length" -> written < limit ? Stop.CONTEXT_FULL : Stop.LIMIT;
            // Early versions give no reason.
            case "" -> answer.path("done").asBoolean() ? Stop.COMPLETE : Stop.UNFINISHED;
            default -> Stop.UNFINISHED;
        };
        // Ollama counts reasoning and answer together.
        var thought = thinking.isEmpty() ? 0 : (long) written * thinking.length() / (thinking.length() + text.length());
        var usage = new TokenUsage(answer.path("prompt_eval_count").asInt(), written);
        return new Reply(
                text,
                answer.path("model").textValue(),
                stop,
                reason,
                usage,
                (int) thought,
                true,
                ToolCalls.ofCompletion(answer.path("message")),
                Echoes.ofCompletion(answer.path("message")));
    }

    /**
     * Whether Ollama has read only a part of the messages, as it does through the chat completions and in versions that do not
     * know {@code truncate}. Each word takes at least one token.
     */
    static boolean hasCut(List<ChatMessage> messages, Reply reply, int contextTokens) {
        var read = reply.usage() == null ? null : reply.usage().inputTokenCount();
        if (read == null || read < LEAST_REMAINDER) {
            return false;
        }
        var words = messages.stream()
                .mapToLong(
                        message -> WORD.matcher(message(message).path("content").asText())
                                .results()
                                .count())
                .sum();
        return read < words || read == contextTokens;
    }
}
