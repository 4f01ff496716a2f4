package kontor.connectors.ai;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.equalTo;
import static com.github.tomakehurst.wiremock.client.WireMock.equalToJson;
import static com.github.tomakehurst.wiremock.client.WireMock.matchingJsonPath;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static kontor.connectors.ai.ModelServer.BOUND;
import static kontor.connectors.ai.ModelServer.KEY;
import static kontor.connectors.ai.ModelServer.REVIEW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.junit5.WireMockExtension;
import java.io.IOException;
import java.time.Duration;
import kontor.connectors.LoopbackWire;
import kontor.connectors.ai.AiSettings.Provider.Kind;
import kontor.connectors.ai.AiSettings.Provider.Limit;
import kontor.connectors.ai.AiSettings.Provider.Structured;
import kontor.kernel.model.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Ollama as https://docs.ollama.com/api/chat and https://docs.ollama.com/context-length document it. */
@Tag("when-connectors-changes")
class OllamaTest {
    private static final String CHAT = "/api/chat";
    private static final String COMPLETIONS = "/v1/chat/completions";
    private static final String LONG = "Answer in French. " + "lamp ".repeat(5_000);

    @RegisterExtension
    static final WireMockExtension SERVER = LoopbackWire.extension();

    private static AiConnector connector(Kind kind, int context) {
        return ModelServer.connector(
                new AiSettings.Provider(kind, SERVER.baseUrl() + "/v1", KEY, Structured.SCHEMA, Limit.AUTO, 0, context),
                Duration.ofMinutes(3));
    }

    private static JsonNode ask(AiConnector connector, String prompt) throws Exception {
        return connector.call("generate", Json.object().put("prompt", prompt).put("maxTokens", 300), "run-1/2");
    }

    private static ResponseDefinitionBuilder answer(
            String text, String thinking, String reason, int read, int written) {
        return okJson("""
                {"model":"model-1","message":{"role":"assistant","content":%s,"thinking":"%s"},"done":true,
                 "done_reason":"%s","prompt_eval_count":%d,"eval_count":%d}""".formatted(Json.text(Json.of(text)), thinking, reason, read, written));
    }

    private static void answers(ResponseDefinitionBuilder answer) {
        SERVER.stubFor(post(urlEqualTo(CHAT)).willReturn(answer));
    }

    private static void when(String condition, ResponseDefinitionBuilder answer) {
        SERVER.stubFor(post(urlEqualTo(CHAT))
                .withRequestBody(matchingJsonPath("$[?(" + condition + ")]"))
                .willReturn(answer));
    }

    @Test
    void aRecordIsAskedForByItsSchemaAndNothingMayBeDropped() throws Exception {
        answers(answer("{\"approved\":true,\"score\":8}", "", "stop", 19, 10));

        assertThat(ModelServer.ask(connector(Kind.OLLAMA, 0), REVIEW)).isEqualTo(Json.parse("""
                {"value":{"approved":true,"score":8},"model":"model-1","inputTokens":19,"outputTokens":10,"cost":0.00012375}"""));

        SERVER.verify(postRequestedFor(urlEqualTo(CHAT))
                .withHeader("Authorization", equalTo("Bearer " + KEY))
                .withRequestBody(equalToJson("""
                        {"model":"model-1","stream":false,"truncate":false,"shift":false,"options":{"num_predict":300},
                         "messages":[{"role":"user","content":"Review this"}],"format":%s}""".formatted(BOUND))));
    }

    @Test
    void aPromptThatDoesNotFitIsRefusedUntilTheContextIsLarger() throws Exception {
        answers(answer("A lamp.", "", "stop", 19, 3));
        when("@.truncate == false", aResponse().withStatus(400).withBody("""
                {"error":"request (5004 tokens) exceeds the available context size (4096 tokens), try increasing it"}"""));
        when("@.options.num_ctx >= 8192", answer("Une lampe.", "", "stop", 5_004, 4));

        assertThatThrownBy(() -> ask(connector(Kind.OLLAMA, 0), LONG))
                .hasMessageContaining("(HTTP 400: request (5004 tokens) exceeds")
                .hasMessageEndingWith("shorten the prompt, or raise ai.providers.acme.context-tokens")
                .asString()
                .startsWith("KON-4406");
        assertThat(ask(connector(Kind.OLLAMA, 8_192), LONG).path("value").asText())
                .isEqualTo("Une lampe.");
    }

    @Test
    void aVersionThatCutsAllTheSameIsNoticed() {
        answers(answer("A lamp.", "", "stop", 6_000, 3));

        assertThatThrownBy(() -> ask(connector(Kind.OLLAMA, 6_000), LONG)).hasMessageContaining("was cut by Ollama");
    }

    @ParameterizedTest
    @EnumSource(names = {"OLLAMA", "OPENAI"})
    void aCutThroughTheChatCompletionsIsNoticed(Kind kind) throws Exception {
        SERVER.stubFor(post(urlEqualTo(COMPLETIONS)).willReturn(okJson("""
                {"model":"model-1","system_fingerprint":"fp_ollama","usage":{"prompt_tokens":2050,"completion_tokens":3},
                 "choices":[{"message":{"role":"assistant","content":"A lamp."},"finish_reason":"stop"}]}""")));

        assertThatThrownBy(() -> ask(connector(kind, 0), LONG)).hasMessageContaining("was cut by Ollama");
        assertThat(ask(connector(kind, 0), "lamp ".repeat(2_000)).path("value").asText())
                .isEqualTo("A lamp.");
    }

    @Test
    void aCutAnswerNamesTheLimitOrTheContext() {
        answers(answer("A warm", "", "length", 19, 300));
        assertThatThrownBy(() -> ask(connector(Kind.OLLAMA, 0), "?")).hasMessageContaining("maxTokens = 300");

        answers(answer("A warm", "", "length", 4_000, 96));
        assertThatThrownBy(() -> ask(connector(Kind.OLLAMA, 0), "?"))
                .hasMessageContaining("context-tokens")
                .asString()
                .startsWith("KON-4407");
    }

    @Test
    void aModelThatThinksGetsMoreTokens() throws Exception {
        answers(answer("A warm", "Let me see. ".repeat(90), "length", 19, 300));
        when("@.options.num_predict > 300", answer("A warm lamp.", "Let me see.", "stop", 19, 400));

        assertThat(ask(connector(Kind.OLLAMA, 0), "?").path("value").asText()).isEqualTo("A warm lamp.");
    }

    @Test
    void anInterruptedAnswerLetsTheRunRetry() {
        answers(okJson("{\"message\":{\"content\":\"A warm\"},\"done\":false}"));

        assertThatThrownBy(() -> ask(connector(Kind.OLLAMA, 0), "?"))
                .isInstanceOf(IOException.class)
                .hasMessageEndingWith("has not finished its answer");
    }

    @Test
    void aModelThatWasNotPulledIsUnknown() {
        answers(aResponse().withStatus(404).withBody("{\"error\":\"model 'model-1' not found\"}"));

        assertThatThrownBy(() -> ask(connector(Kind.OLLAMA, 0), "?"))
                .hasMessageContaining("(HTTP 404: model 'model-1' not found)");
        SERVER.verify(0, postRequestedFor(urlEqualTo(COMPLETIONS)));
    }
}
