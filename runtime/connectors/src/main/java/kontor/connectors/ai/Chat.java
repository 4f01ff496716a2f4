package kontor.connectors.ai;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.langchain4j.data.message.ChatMessage;
import dev.langchain4j.data.message.PdfFileContent;
import dev.langchain4j.model.anthropic.AnthropicChatModel;
import dev.langchain4j.model.chat.ChatModel;
import dev.langchain4j.model.chat.request.ChatRequest;
import dev.langchain4j.model.chat.request.ChatRequestParameters;
import dev.langchain4j.model.chat.request.ResponseFormat;
import dev.langchain4j.model.chat.request.ResponseFormatType;
import dev.langchain4j.model.chat.request.json.JsonRawSchema;
import dev.langchain4j.model.chat.request.json.JsonSchema;
import dev.langchain4j.model.openai.OpenAiChatModel;
import dev.langchain4j.model.openai.OpenAiChatRequestParameters;
import dev.langchain4j.model.output.TokenUsage;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import kontor.connectors.ai.AiSettings.Provider;
import kontor.connectors.ai.AiSettings.Provider.Kind;
import kontor.connectors.ai.AiSettings.Provider.Structured;
import kontor.connectors.ai.AiSettings.Served;
import kontor.connectors.ai.Reply.Stop;
import kontor.kernel.model.Json;
import kontor.kernel.port.Tracing;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Calls one provider's models through langchain4j. It does not retry failures: the run does. */
final class Chat {
    // Its other limit, 24 optional members, is never reached: a strict schema requires all of them.
    private static final int ANTHROPIC_UNIONS = 16;

    // Fewer than in English, so that an estimate is rather too high.
    private static final int CHARACTERS_OF_A_TOKEN = 3;

    private final Provider provider;
    private final Duration timeout;
    private final ChatModel model;
    private final @Nullable Ollama ollama;
    private final ResponsesApi responses;
    private final TokenLimits limits;
    private final BilledTokens billed = new BilledTokens();
    private final Set<ModelSchema> refusedSchemas = ConcurrentHashMap.newKeySet();

    private record ModelSchema(String model, JsonNode schema) {}

    Chat(Provider provider, Duration timeout) {
        this.provider = provider;
        this.timeout = timeout;
        this.limits = new TokenLimits(provider);
        var http = new ModelHttp(timeout);
        this.model = provider.kind() == Kind.ANTHROPIC ? anthropic(provider, http) : openAi(provider, http);
        this.responses = new ResponsesApi(provider, http);
        this.ollama = provider.kind() == Kind.OLLAMA ? new Ollama(provider, http.build()) : null;
    }

    private static ChatModel openAi(Provider provider, ModelHttp http) {
        return OpenAiChatModel.builder()
                .httpClientBuilder(http)
                .baseUrl(provider.base())
                .apiKey(provider.key())
                .customHeaders(Tracing::headers)
                .strictJsonSchema(true)
                .maxRetries(0)
                .build();
    }

    private static ChatModel anthropic(Provider provider, ModelHttp http) {
        return AnthropicChatModel.builder()
                .httpClientBuilder(http)
                .baseUrl(provider.base())
                .apiKey(provider.key())
                .customHeaders(Tracing::headers)
                .maxRetries(0)
                .build();
    }

    /** Takes a turn of an agent, and returns as {@link #ask} does, with {@code "calls"} and perhaps an {@code "echo"}. */
    ObjectNode turn(ModelRequest question, Served served, BilledTokens.Step step) throws Exception {
        var dialogue = Objects.requireNonNull(question.dialogue());
        try {
            return ask(question, served, step);
        } catch (KontorException e) {
            // Reasoning is bound to an account and to the exact messages before it. The model can go on without it.
            if (Code.MODEL_REQUEST_REFUSED.is(e.code()) && dialogue.hasEchoes()) {
                return ask(question.within(dialogue.withoutEchoes()), served, step);
            }
            throw e;
        }
    }

    /** Calls the model, and returns {@code {"value", "model", "inputTokens", "outputTokens", "cost"}}. */
    ObjectNode ask(ModelRequest question, Served served, BilledTokens.Step step) throws Exception {
        if (ollama != null && question.files().stream().anyMatch(PdfFileContent.class::isInstance)) {
            throw ModelFiles.refusal("Ollama reads no PDF; give it the text, or images of the pages");
        }
        if (provider.kind() == Kind.ANTHROPIC) {
            ModelFiles.requireImagesForAnthropic(question.files());
        }
        var errors = new ModelErrors(served, provider);
        var misfits = 0;
        while (true) {
            billed.requireAllowance(step, served);
            var reply = reply(question, served, step, errors).orElse(null);
            if (reply != null) {
                billed.add(step, reply.usage());
                // Anthropic advises to discard an answer that it could not make fit, and to ask again.
                var again = reply.stop() == Stop.MISFIT ? ++misfits == 1 : limits.widen(question, served, reply);
                if (!again) {
                    requireComplete(question, reply, errors);
                    return answer(question, served, reply, billed.take(step));
                }
            }
        }
    }

    // Runs on its own thread: a timeout of the client would cover only the first line of the response, and some servers
    // stall after it.
    // Returns empty if the request must be repeated, with the other name of the token limit, the schema in the
    // prompt, or another API.
    private Optional<Reply> reply(ModelRequest question, Served served, BilledTokens.Step step, ModelErrors errors)
            throws Exception {
        var strict = bound(question, served).orElse(null);
        var messages = ChatMessages.messages(question, served, strict == null ? question.schema() : null);
        var body = new AtomicReference<>("");
        var call = new FutureTask<>(Tracing.here(
                () -> AmendingClient.observing(body::set, () -> send(question, served, messages, strict))));
        Thread.ofVirtual().name("ai").start(call);
        try {
            var reply = call.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if ((ollama != null || reply.fromOllama()) && Ollama.hasCut(messages, reply, provider.contextTokens())) {
                throw errors.promptCut();
            }
            return Optional.of(reply);
        } catch (TimeoutException e) {
            throw errors.retryable("has not answered within " + timeout.toMillis() + " ms (ai.timeout)");
        } catch (ExecutionException e) {
            billed.addReportedIn(step, Objects.requireNonNull(body.get()));
            if (strict != null && ModelErrors.refusesSchema(e.getCause())) {
                refusedSchemas.add(new ModelSchema(served.name(), strict));
            } else if (!responses.follow(question, served, e.getCause()) && !limits.rename(served, e.getCause())) {
                throw errors.of(e.getCause());
            }
            return Optional.empty();
        } finally {
            call.cancel(true);
        }
    }

    private Reply send(ModelRequest question, Served served, List<ChatMessage> messages, @Nullable ObjectNode strict) {
        var own = ollama == null
                ? Optional.<Reply>empty()
                : ollama.chat(served.name(), messages, question.dialogue(), strict, limits.limit(question, served));
        if (own.isPresent()) {
            return own.get();
        }
        var request = ChatRequest.builder()
                .messages(messages)
                .parameters(parameters(question, served, strict))
                .build();
        if (responses.serves(question, served)) {
            return responses.chat(request);
        }
        return Reply.of(
                question.dialogue() == null
                        ? model.chat(request)
                        : AmendingClient.amending(body -> Echoes.restore(messages, body), () -> model.chat(request)));
    }

    private Optional<ObjectNode> bound(ModelRequest question, Served served) {
        if (question.schema() == null || provider.structured() == Structured.PROMPT) {
            return Optional.empty();
        }
        // Other servers enforce a schema from the first token on, so that the model cannot call a tool.
        if (question.hasTools() && provider.kind() != Kind.ANTHROPIC && !responses.serves(question, served)) {
            return Optional.empty();
        }
        return StrictSchema.of(question.schema())
                .filter(strict -> provider.kind() != Kind.ANTHROPIC || StrictSchema.unions(strict) <= ANTHROPIC_UNIONS)
                .filter(strict -> !refusedSchemas.contains(new ModelSchema(served.name(), strict)));
    }

    ChatRequestParameters parameters(ModelRequest question, Served served, @Nullable ObjectNode strict) {
        var format = strict == null ? null : format(strict);
        var tools = question.dialogue() == null ? null : question.dialogue().specifications();
        if (limits.hasNewName(served) && !responses.serves(question, served)) {
            return OpenAiChatRequestParameters.builder()
                    .modelName(served.name())
                    .maxCompletionTokens(limits.limit(question, served))
                    .responseFormat(format)
                    .toolSpecifications(tools)
                    .build();
        }
        return ChatRequestParameters.builder()
                .modelName(served.name())
                .maxOutputTokens(limits.limit(question, served))
                .responseFormat(format)
                .toolSpecifications(tools)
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

    private static void requireComplete(ModelRequest question, Reply reply, ModelErrors errors) throws Exception {
        var failure = switch (reply.stop()) {
            // An agent sends an empty answer back within its budget.
            case COMPLETE ->
                reply.text().isBlank() && question.dialogue() == null ? errors.retryable("answers nothing") : null;
            case LIMIT -> errors.truncated(question.maxTokens(), reply.thought());
            case CONTEXT_FULL -> errors.contextFull();
            case REFUSED -> errors.refusal(null);
            case MISFIT -> errors.misfit();
            case UNFINISHED -> errors.unfinished(reply.reason());
        };
        if (failure != null) {
            throw failure;
        }
    }

    private static ObjectNode answer(ModelRequest question, Served served, Reply reply, TokenUsage spent) {
        var known = reply.usage() != null;
        var input = known ? spent.inputTokenCount() : null;
        var output = known ? spent.outputTokenCount() : null;
        var answer = Json.object().<ObjectNode>set("value", value(question, reply));
        if (question.dialogue() != null) {
            answer.set(
                    "calls",
                    ArgumentNames.restore(
                            ToolCalls.identified(
                                    reply.calls(), question.dialogue().turns().size() + 1),
                            question.dialogue().tools()));
            if (!reply.echo().isEmpty() && !reply.calls().isEmpty()) {
                answer.set("echo", Echoes.recorded(reply.echo(), served));
            }
        }
        if (!known && question.dialogue() != null) {
            answer.set("estimated", estimate(question, served, reply));
        }
        return answer.put("model", reply.model() == null ? served.name() : reply.model())
                .put("inputTokens", input)
                .put("outputTokens", output)
                .put("cost", served.cost(input, output));
    }

    // A budget has to count a turn even if its provider does not.
    private static JsonNode estimate(ModelRequest question, Served served, Reply reply) {
        int input = (question.prompt().length()
                        + String.valueOf(question.dialogue()).length())
                / CHARACTERS_OF_A_TOKEN;
        int output = (reply.text().length() + reply.calls().toString().length()) / CHARACTERS_OF_A_TOKEN;
        return Json.object()
                .put("inputTokens", input)
                .put("outputTokens", output)
                .put("cost", served.cost(input, output));
    }

    private static JsonNode value(ModelRequest question, Reply reply) {
        if (reply.text().isBlank()) {
            return Json.of(null);
        }
        return question.schema() == null || !reply.calls().isEmpty()
                ? Json.of(reply.text())
                : StrictSchema.respelled(ChatMessages.json(reply.text()), question.schema());
    }
}
