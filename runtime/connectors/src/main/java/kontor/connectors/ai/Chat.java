package kontor.connectors.ai;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.langchain4j.http.client.jdk.JdkHttpClientBuilder;
import dev.langchain4j.model.anthropic.AnthropicChatModel;
import dev.langchain4j.model.chat.ChatModel;
import dev.langchain4j.model.chat.request.ChatRequest;
import dev.langchain4j.model.chat.request.ChatRequestParameters;
import dev.langchain4j.model.chat.request.ResponseFormat;
import dev.langchain4j.model.chat.request.ResponseFormatType;
import dev.langchain4j.model.chat.request.json.JsonRawSchema;
import dev.langchain4j.model.chat.request.json.JsonSchema;
import dev.langchain4j.model.chat.response.ChatResponse;
import dev.langchain4j.model.openai.OpenAiChatModel;
import dev.langchain4j.model.openai.OpenAiChatRequestParameters;
import dev.langchain4j.model.output.FinishReason;
import dev.langchain4j.model.output.TokenUsage;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kontor.connectors.ai.AiSettings.Provider;
import kontor.connectors.ai.AiSettings.Provider.Kind;
import kontor.connectors.ai.AiSettings.Provider.Structured;
import kontor.connectors.ai.AiSettings.Served;
import kontor.kernel.model.Json;
import kontor.kernel.port.Tracing;
import org.jspecify.annotations.Nullable;

/** Calls one provider's models through langchain4j. It does not retry failures: the run does. */
final class Chat {
    private static final Duration CONNECT = Duration.ofSeconds(10);

    private final Provider provider;
    private final Duration timeout;
    private final ChatModel model;
    private final TokenLimits limits;

    Chat(Provider provider, Duration timeout) {
        this.provider = provider;
        this.timeout = timeout;
        this.limits = new TokenLimits(provider);
        this.model = provider.kind() == Kind.ANTHROPIC ? anthropic(provider, timeout) : openAi(provider, timeout);
    }

    private static ChatModel openAi(Provider provider, Duration timeout) {
        return OpenAiChatModel.builder()
                .httpClientBuilder(http(timeout))
                .baseUrl(provider.base())
                .apiKey(provider.key())
                .customHeaders(Tracing::headers)
                .strictJsonSchema(true)
                .maxRetries(0)
                .build();
    }

    private static ChatModel anthropic(Provider provider, Duration timeout) {
        return AnthropicChatModel.builder()
                .httpClientBuilder(http(timeout))
                .baseUrl(provider.base())
                .apiKey(provider.key())
                .customHeaders(Tracing::headers)
                .maxRetries(0)
                .build();
    }

    // Not HTTP/2: some model servers treat a cleartext upgrade as an empty request.
    private static JdkHttpClientBuilder http(Duration timeout) {
        return new JdkHttpClientBuilder()
                .httpClientBuilder(HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1))
                .connectTimeout(timeout.compareTo(CONNECT) < 0 ? timeout : CONNECT)
                .readTimeout(timeout);
    }

    /** Calls the model, and returns {@code {"value", "model", "inputTokens", "outputTokens", "cost"}}. */
    ObjectNode ask(ModelRequest question, Served served) throws Exception {
        var errors = new ModelErrors(served, provider);
        var strict = bound(question);
        var promptSchema = strict.isPresent() ? null : question.schema();
        var spent = new TokenUsage(0, 0);
        while (true) {
            var request = ChatRequest.builder()
                    .messages(ChatMessages.messages(question, promptSchema))
                    .parameters(parameters(question, served, strict.orElse(null)))
                    .build();
            var response = response(request, served, errors);
            if (response.isPresent()) {
                spent = TokenUsage.sum(spent, response.get().tokenUsage());
                if (!limits.widen(question, served, response.get())) {
                    return answer(question, served, response.get(), spent, errors);
                }
            }
        }
    }

    // Runs on its own thread: the client's timeout covers only the first line of the response, and some servers stall
    // after it.
    // Returns empty if the request must be repeated with the other name of the token limit.
    private Optional<ChatResponse> response(ChatRequest request, Served served, ModelErrors errors) throws Exception {
        var call = new FutureTask<>(Tracing.here(() -> model.chat(request)));
        Thread.ofVirtual().name("ai").start(call);
        try {
            return Optional.of(call.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            throw errors.retryable("has not answered within " + timeout.toMillis() + " ms (ai.timeout)");
        } catch (ExecutionException e) {
            if (limits.rename(served, e.getCause())) {
                return Optional.empty();
            }
            throw errors.of(e.getCause());
        } finally {
            call.cancel(true);
        }
    }

    private Optional<ObjectNode> bound(ModelRequest question) {
        return question.schema() == null || provider.structured() == Structured.PROMPT
                ? Optional.empty()
                : StrictSchema.of(question.schema());
    }

    ChatRequestParameters parameters(ModelRequest question, Served served, @Nullable ObjectNode strict) {
        var format = strict == null ? null : format(strict);
        if (limits.hasNewName(served)) {
            return OpenAiChatRequestParameters.builder()
                    .modelName(served.name())
                    .maxCompletionTokens(limits.limit(question, served))
                    .responseFormat(format)
                    .build();
        }
        return ChatRequestParameters.builder()
                .modelName(served.name())
                .maxOutputTokens(limits.limit(question, served))
                .responseFormat(format)
                .build();
    }

    private static ResponseFormat format(ObjectNode schema) {
        return ResponseFormat.builder()
                .type(ResponseFormatType.JSON)
                .jsonSchema(JsonSchema.builder()
                        .name("answer")
                        .rootElement(JsonRawSchema.from(Json.text(schema)))
                        .build())
                .build();
    }

    private ObjectNode answer(
            ModelRequest question, Served served, ChatResponse response, TokenUsage spent, ModelErrors errors)
            throws Exception {
        var reason = response.finishReason();
        if (reason == FinishReason.LENGTH) {
            throw errors.truncated(question.maxTokens(), TokenLimits.reasoningTokens(response));
        }
        // Anthropic's finish reasons that have no constant here are refusals.
        if (reason == FinishReason.CONTENT_FILTER
                || reason == FinishReason.OTHER && provider.kind() == Kind.ANTHROPIC) {
            throw errors.refusal(null);
        }
        var text = response.aiMessage().text();
        if (text == null || text.isBlank()) {
            throw errors.retryable("answers nothing");
        }
        var known = response.tokenUsage() != null;
        var input = known ? spent.inputTokenCount() : null;
        var output = known ? spent.outputTokenCount() : null;
        var model = response.modelName();
        JsonNode value = question.schema() == null ? Json.of(text) : ChatMessages.json(text);
        return Json.object()
                .<ObjectNode>set("value", value)
                .put("model", model == null ? served.name() : model)
                .put("inputTokens", input)
                .put("outputTokens", output)
                .put("cost", served.cost(input, output));
    }
}
