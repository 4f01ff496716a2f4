package kontor.connectors.ai;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.langchain4j.exception.HttpException;
import dev.langchain4j.model.chat.request.ChatRequest;
import dev.langchain4j.model.openai.OpenAiResponsesChatModel;
import dev.langchain4j.model.openai.OpenAiResponsesChatResponseMetadata;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import kontor.connectors.ai.AiSettings.Served;
import kontor.connectors.ai.Reply.Stop;
import kontor.kernel.model.Json;
import kontor.sdk.spi.Causes;
import org.jspecify.annotations.Nullable;

/** OpenAI's Responses API, for the turns of agents: in chat completions, its models cannot both reason and call tools. */
final class ResponsesApi {
    private static final String COMMENTARY = "commentary";

    private final AiSettings.Provider provider;
    private final ModelHttp http;
    private final Set<String> referred = ConcurrentHashMap.newKeySet();

    /** The models that mark their messages with a phase, and expect it back. */
    private final Set<String> phased = ConcurrentHashMap.newKeySet();

    ResponsesApi(AiSettings.Provider provider, ModelHttp http) {
        this.provider = provider;
        this.http = http;
    }

    boolean serves(ModelRequest question, Served served) {
        return question.dialogue() != null && (provider.isOpenAi() || referred.contains(served.name()));
    }

    /** Notes a model for which a router passes OpenAI's referral on. Returns whether to repeat the request. */
    boolean follow(ModelRequest question, Served served, @Nullable Throwable failure) {
        var refusal = Causes.find(failure, HttpException.class);
        return question.dialogue() != null
                && refusal != null
                && refusal.statusCode() == 400
                && String.valueOf(refusal.getMessage()).contains("/v1/responses")
                && referred.add(served.name());
    }

    Reply chat(ChatRequest request) {
        var model = OpenAiResponsesChatModel.builder()
                .httpClientBuilder(http)
                .baseUrl(provider.base())
                .apiKey(provider.key())
                .modelName(request.modelName())
                .strictJsonSchema(true)
                .store(false)
                .include(List.of("reasoning.encrypted_content"))
                .build();
        var response = AmendingClient.amending(body -> amend(body, request.modelName()), () -> model.chat(request));
        var body = Json.parse(((OpenAiResponsesChatResponseMetadata) response.metadata())
                .rawHttpResponse()
                .body());
        var said = response.aiMessage();
        var reason =
                body.at("/incomplete_details/reason").asText(body.path("status").asText());
        var reasoning = said.attribute(Echoes.ENCRYPTED, String.class);
        if (body.path("output").valueStream().anyMatch(item -> item.hasNonNull("phase"))) {
            phased.add(request.modelName());
        }
        return new Reply(
                text(body, said.hasToolExecutionRequests()),
                response.modelName(),
                body.path("output").findValuesAsText("type").contains("refusal") ? Stop.REFUSED : stop(reason),
                reason,
                response.tokenUsage(),
                body.at("/usage/output_tokens_details/reasoning_tokens").asInt(),
                false,
                ToolCalls.of(said),
                reasoning == null ? Json.object() : Json.object().put(Echoes.ENCRYPTED, reasoning));
    }

    // The library would join the commentary, in which a model says what it is about to do, with the answer.
    private static String text(JsonNode body, boolean callsTools) {
        return body.path("output")
                .valueStream()
                .filter(item -> item.path("type").asText().equals("message"))
                .filter(item -> callsTools || !item.path("phase").asText().equals(COMMENTARY))
                .flatMap(item -> item.path("content").valueStream())
                .filter(part -> part.path("type").asText().equals("output_text"))
                .map(part -> part.path("text").asText())
                .collect(Collectors.joining());
    }

    private void amend(JsonNode body, String model) {
        // Tools are strict here by default, which would make every optional argument a required one.
        body.path("tools").forEach(tool -> ((ObjectNode) tool).put("strict", false));
        var input = body.path("input");
        for (int i = 0; i < input.size() && phased.contains(model); i++) {
            if (input.get(i) instanceof ObjectNode item
                    && item.path("role").asText().equals("assistant")) {
                boolean precedesCall = input.path(i + 1).path("type").asText().equals("function_call");
                item.put("phase", precedesCall ? COMMENTARY : "final_answer");
            }
        }
    }

    private static Stop stop(String reason) {
        return switch (reason) {
            case "completed" -> Stop.COMPLETE;
            case "max_output_tokens" -> Stop.LIMIT;
            case "content_filter" -> Stop.REFUSED;
            default -> Stop.UNFINISHED;
        };
    }
}
