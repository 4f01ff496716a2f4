package kontor.connectors.ai;

import static com.github.tomakehurst.wiremock.client.WireMock.badRequest;
import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static kontor.connectors.ai.ModelServer.KEY;
import static kontor.connectors.ai.ModelServer.REVIEW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.tomakehurst.wiremock.junit5.WireMockExtension;
import java.math.BigDecimal;
import java.util.stream.IntStream;
import kontor.connectors.LoopbackWire;
import kontor.connectors.ai.AiSettings.Provider.Kind;
import kontor.connectors.ai.AiSettings.Provider.Structured;
import kontor.kernel.Names;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The turns of an agent in each provider's own form. See https://docs.ollama.com/capabilities/tool-calling and
 * https://platform.claude.com/docs/en/build-with-claude/thinking/reference/tool-use.
 */
@Tag("when-connectors-changes")
class ToolCallingTest {
    private static final String PARAMETERS =
            "{'type':'object','properties':{'amount':{'type':'number','minimum':0}},'required':['amount']}";
    private static final String THINKING = "{'type':'thinking','thinking':'','signature':'EqMB'}";
    private static final String BLOCKS = "[" + THINKING + """
            ,{'type':'text','text':'Looking.'},
             {'type':'tool_use','id':'a','name':'pay','input':{'amount':12345678901234567.89}},
             {'type':'tool_use','id':'b','name':'pay','input':{}}]""";

    @RegisterExtension
    static final WireMockExtension SERVER = LoopbackWire.extension();

    private final ObjectNode dialogue = (ObjectNode) json("""
            {'instructions':'Be brief.','prompt':'Pay it','model':'model','maxTokens':300,'turns':[],
             'earlier':[{'question':'Hello','answer':'Hi'}],
             'tools':[{'name':'pay','description':'Pays.','parameters':%s}]}""".formatted(PARAMETERS));

    private static JsonNode json(String text) {
        return Json.parse(text.replace('\'', '"'));
    }

    private static AiConnector connector(Kind kind) {
        return ModelServer.connector(SERVER, kind, KEY, Structured.SCHEMA);
    }

    private static void answers(String path, String body) {
        SERVER.stubFor(post(path).willReturn(okJson(body.replace('\'', '"'))));
    }

    private static void completes(String message, String reason) {
        answers("/v1/chat/completions", """
                {'id':'c','model':'model-1','usage':{'prompt_tokens':2000,'completion_tokens':500},
                 'choices':[{'index':0,'message':%s,'finish_reason':'%s'}]}""".formatted(message, reason));
    }

    private static void writes(String blocks, String reason) {
        answers("/v1/messages", """
                {'id':'m','type':'message','role':'assistant','model':'model-1','content':%s,'stop_reason':'%s',
                 'usage':{'input_tokens':2000,'output_tokens':500}}""".formatted(blocks, reason));
    }

    private JsonNode turn(AiConnector connector) throws Exception {
        dialogue.set("schema", REVIEW);
        return connector.call("turn", Json.object().set(Names.DIALOGUE, dialogue), "run-1/2");
    }

    /** Answers the first call of a turn with a result, and any other with an error. */
    private void answer(JsonNode said) {
        var results = dialogue.withArrayProperty("turns")
                .addObject()
                .<ObjectNode>set("said", said)
                .putArray("results");
        for (var call : said.get("calls")) {
            var member = results.isEmpty() ? "result" : "error";
            results.addObject()
                    .put("id", call.get("id").asText())
                    .put("tool", "pay")
                    .put(member, results.size());
        }
    }

    private static JsonNode sent() {
        return Json.parse(SERVER.getAllServeEvents().getFirst().getRequest().getBodyAsString());
    }

    @Test
    void chatCompletionsGetFunctionsAndAToolMessageForEachParallelCall() throws Exception {
        var connector = connector(Kind.OPENAI);
        completes("""
                {'role':'assistant','content':null,'reasoning_content':'Two.','tool_calls':[
                 {'id':'a','type':'function','function':{'name':'pay','arguments':'{\\'amount\\':1.10}'}},
                 {'id':'b','type':'function','function':{'name':'pay','arguments':'{broken'}}]}""", "tool_calls");
        var said = turn(connector);

        assertThat(said.get("calls"))
                .isEqualTo(
                        json(
                                "[{'id':'a','tool':'pay','arguments':{'amount':1.10}},{'id':'b','tool':'pay','arguments':'{broken'}]"));
        assertThat(said.get("cost").decimalValue()).isEqualByComparingTo("0.0075");
        assertThat(sent().get("tools"))
                .isEqualTo(json("[{'type':'function','function':{'name':'pay','description':'Pays.','parameters':"
                        + PARAMETERS + "}}]"));
        assertThat(sent().has("response_format")).isFalse();
        assertThat(sent().at("/messages/0/content").asText())
                .startsWith("Be brief.")
                .contains("\"approved\"");

        answer(said);
        completes("{'role':'assistant','content':'```json {\\'approved\\':true} ```'}", "stop");

        assertThat(turn(connector).get("value")).isEqualTo(json("{'approved':true}"));
        var messages = sent().get("messages");
        assertThat(messages.findValuesAsText("role"))
                .containsExactly("system", "user", "assistant", "user", "assistant", "tool", "tool");
        assertThat(messages.get(2).has("reasoning_content")).isFalse();
        assertThat(messages.at("/4/reasoning_content").asText()).isEqualTo("Two.");
        assertThat(messages.at("/4/tool_calls/1/function/arguments").asText()).isEqualTo("{}");
        assertThat(messages.get(5)).isEqualTo(json("{'role':'tool','tool_call_id':'a','content':'1'}"));
        assertThat(messages.at("/6/content").asText()).isEqualTo("{\"error\":2}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'id':'a','function':{'name':'pay','arguments':'{\\'amount\\':1}'}}",
                "{'type':'function','function':{'name':'pay','arguments':'{\\'amount\\':1}'}}"
            })
    void aCallMayLackItsTypeOrId(String call) throws Exception {
        completes("{'role':'assistant','content':'','tool_calls':[" + call + "]}", "tool_calls");

        var made = turn(connector(Kind.OPENAI)).at("/calls/0");

        assertThat(made.get("id").asText()).isNotBlank();
        assertThat(made.get("arguments")).isEqualTo(json("{'amount':1}"));
    }

    @Test
    void anAgentWithoutToolsSendsNoEmptyListOfThem() throws Exception {
        dialogue.putArray("tools");
        completes("{'role':'assistant','content':'{}','tool_calls':[]}", "stop");

        assertThat(turn(connector(Kind.OPENAI)).get("calls")).isEmpty();
        assertThat(sent().has("tools")).isFalse();
        assertThat(sent().has("response_format")).isTrue();
    }

    @Test
    void aCallThatIsCutOffIsNotPassedOn() {
        completes("""
                {'role':'assistant','content':'So','tool_calls':[
                 {'id':'a','type':'function','function':{'name':'pay','arguments':'{}'}}]}""", "length");

        assertThatThrownBy(() -> turn(connector(Kind.OPENAI)))
                .isInstanceOfSatisfying(
                        KontorException.class, e -> assertThat(e.code()).isEqualTo("KON-4407"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'index':0,'message':{'role':'assistant','content':'So'},'finish_reason':'length'}",
                "{'index':0,'message':{'role':'assistant','content':''},'finish_reason':'length'}",
                "{'index':0,'message':{'role':'assistant','content':'So'},'finish_reason':'error'}",
                ""
            })
    void responsesThatFailAreRequestedOnlyUntilTheyHaveUsedUpTheBudget(String choice) {
        answers(
                "/v1/chat/completions",
                "{'id':'c','model':'model-1','usage':{'prompt_tokens':2000,'completion_tokens':500},'choices':["
                        + choice + "]}");
        var connector = connector(Kind.OPENAI);
        var request = Json.object().<ObjectNode>set(Names.DIALOGUE, dialogue).set("allowance", json("{'cost':0.02}"));

        var failures = IntStream.range(0, 5)
                .mapToObj(_ -> catchThrowable(() -> connector.call("turn", request, "run-1/2")))
                .toList();

        assertThat(SERVER.getAllServeEvents()).as("requests of 0.0075 each").hasSize(3);
        assertThat(failures.getLast())
                .isInstanceOfSatisfying(
                        KontorException.class, e -> assertThat(e.code()).isEqualTo("KON-4135"));
        var _ = catchThrowable(() -> connector.call("turn", request, "run-2/2"));
        assertThat(SERVER.getAllServeEvents())
                .as("another run has its own budget")
                .hasSizeGreaterThan(3);
    }

    private static void takesToolsOnlyInResponses() {
        SERVER.stubFor(post("/v1/chat/completions")
                .willReturn(badRequest()
                        .withBody("{\"error\":{\"message\":\"To use function tools, use /v1/responses\"}}")));
    }

    @Test
    void aModelThatTakesToolsOnlyInResponsesIsAskedThereWithItsEncryptedReasoning() throws Exception {
        var connector = connector(Kind.OPENAI);
        takesToolsOnlyInResponses();
        answers("/v1/responses", """
                {'id':'r','model':'model-1','status':'completed','usage':{'input_tokens':2000,'output_tokens':500},
                 'output':[{'type':'reasoning','id':'rs','summary':[],'encrypted_content':'gAAA'},
                  {'type':'function_call','id':'fc','call_id':'a','name':'pay','arguments':'{\\'amount\\':1}'}]}""");
        answer(turn(connector));
        answers("/v1/responses", """
                {'id':'r','model':'model-1','status':'completed','output':[{'type':'message','role':'assistant',
                 'content':[{'type':'output_text','text':'{\\'approved\\':true}'}]}]}""");

        assertThat(turn(connector).get("value")).isEqualTo(json("{'approved':true}"));
        assertThat(SERVER.getAllServeEvents()).hasSize(3);
        assertThat(sent().get("tools"))
                .isEqualTo(json("[{'type':'function','name':'pay','description':'Pays.','strict':false,'parameters':"
                        + PARAMETERS + "}]"));
        assertThat(sent().get("store").asBoolean(true)).isFalse();
        assertThat(sent().get("max_output_tokens").asInt()).isEqualTo(300);
        assertThat(sent().at("/text/format/schema")).isEqualTo(Json.parse(ModelServer.BOUND));
        assertThat(sent().at("/input/4/encrypted_content").asText()).isEqualTo("gAAA");
        assertThat(sent().at("/input/6")).isEqualTo(json("{'type':'function_call_output','call_id':'a','output':'1'}"));
    }

    @Test
    void anthropicGetsItsBlocksBackUnchangedAndAllResultsInOneMessage() throws Exception {
        var connector = connector(Kind.ANTHROPIC);
        writes(BLOCKS, "tool_use");
        var said = turn(connector);

        assertThat(said.at("/calls/0/arguments/amount").decimalValue())
                .isEqualTo(new BigDecimal("12345678901234567.89"));
        assertThat(said.get("value").asText()).isEqualTo("Looking.");
        assertThat(sent().at("/tools/0/input_schema")).isEqualTo(json(PARAMETERS));
        assertThat(sent().at("/output_config/format/type").asText()).isEqualTo("json_schema");
        assertThat(sent().has("tool_choice")).isFalse();

        answer(said);
        writes("[]", "end_turn");

        assertThat(turn(connector).get("value").isNull()).isTrue();
        assertThat(sent().at("/messages/3/content")).isEqualTo(json(BLOCKS));
        assertThat(sent().at("/messages/4")).isEqualTo(json("""
                {'role':'user','content':[{'type':'tool_result','tool_use_id':'a','content':'1'},
                 {'type':'tool_result','tool_use_id':'b','content':'{\\'error\\':2}','is_error':true}]}"""));
    }

    @Test
    void reasoningThatTheProviderRefusesOrThatIsOfAnotherModelIsLeftOut() throws Exception {
        var connector = connector(Kind.ANTHROPIC);
        writes(BLOCKS, "tool_use");
        answer(turn(connector));
        SERVER.stubFor(post("/v1/messages")
                .withRequestBody(containing("EqMB"))
                .willReturn(badRequest().withBody("{\"error\":{\"message\":\"bound to a different conversation\"}}")));

        turn(connector);
        assertThat(SERVER.getAllServeEvents()).hasSize(3);
        assertThat(sent().at("/messages/3/content").findValuesAsText("type"))
                .containsExactly("text", "tool_use", "tool_use");

        ((ObjectNode) dialogue.at("/turns/0/said/echo")).put("of", "other/model");
        turn(connector);
        assertThat(SERVER.getAllServeEvents()).hasSize(4);
    }

    @Test
    void ollamaGetsArgumentsAsObjectsAndResultsByTheNameOfTheirTool() throws Exception {
        var connector = connector(Kind.OLLAMA);
        answers("/api/chat", """
                {'model':'model-1','done':true,'done_reason':'stop','prompt_eval_count':20,'eval_count':5,
                 'message':{'role':'assistant','content':'','thinking':'Two.','tool_calls':[
                  {'function':{'index':0,'name':'pay','arguments':{'amount':1}}},
                  {'function':{'index':1,'name':'pay','arguments':{'amount':2}}}]}}""");
        var said = turn(connector);
        answer(said);
        turn(connector);

        assertThat(said.get("calls").findValuesAsText("id")).containsExactly("call_1_0", "call_1_1");
        assertThat(sent().has("format")).isFalse();
        assertThat(sent().at("/tools/0/function/parameters")).isEqualTo(json(PARAMETERS));
        assertThat(sent().at("/messages/4/thinking").asText()).isEqualTo("Two.");
        assertThat(sent().at("/messages/4/tool_calls/1/function"))
                .isEqualTo(json("{'name':'pay','arguments':{'amount':2}}"));
        assertThat(sent().at("/messages/5"))
                .isEqualTo(json("{'role':'tool','tool_name':'pay','tool_call_id':'call_1_0','content':'1'}"));
    }

    @Test
    void commentaryIsNoPartOfTheAnswerAndEachMessageGoesBackWithItsPhase() throws Exception {
        var connector = connector(Kind.OPENAI);
        takesToolsOnlyInResponses();
        answers("/v1/responses", """
                {'id':'r','model':'model-1','status':'completed','output':[
                 {'type':'message','role':'assistant','phase':'commentary','content':[{'type':'output_text','text':'{\\'approved\\':false}'}]},
                 {'type':'message','role':'assistant','phase':'final_answer','content':[{'type':'output_text','text':'{\\'approved\\':true}'}]}]}""");

        assertThat(turn(connector).get("value")).isEqualTo(json("{'approved':true}"));
        turn(connector);
        assertThat(sent().get("input").findValuesAsText("phase")).containsExactly("final_answer");
    }

    @Test
    void reasoningThatOnlyTheTotalHasIsBilledAsOutput() throws Exception {
        answers("/v1/chat/completions", """
                {'id':'c','model':'model-1','usage':{'prompt_tokens':2000,'completion_tokens':10,'total_tokens':2500},
                 'choices':[{'index':0,'message':{'role':'assistant','content':'{}'},'finish_reason':'stop'}]}""");

        assertThat(turn(connector(Kind.OPENAI)).get("cost").decimalValue()).isEqualByComparingTo("0.0075");
    }

    @Test
    void aTurnWithoutACountGetsAnEstimateForTheBudget() throws Exception {
        answers("/v1/chat/completions", """
                {'id':'c','model':'model-1','choices':[{'index':0,'message':{'role':'assistant','content':'{}'},'finish_reason':'stop'}]}""");

        assertThat(turn(connector(Kind.OPENAI)).at("/estimated/cost").decimalValue())
                .isPositive();
    }

    @Test
    void anArgumentWithAnyNameReachesTheModelInAsciiAndComesBackAsItWas() throws Exception {
        var portable = ArgumentNames.portable("größe");
        ((ObjectNode) dialogue.at("/tools/0")).set("parameters", json(PARAMETERS.replace("amount", "größe")));
        writes("[{'type':'tool_use','id':'a','name':'pay','input':{'" + portable + "':3}}]", "tool_use");

        assertThat(turn(connector(Kind.ANTHROPIC)).at("/calls/0/arguments")).isEqualTo(json("{'größe':3}"));
        assertThat(sent().at("/tools/0/input_schema").toString())
                .contains(portable)
                .matches("\\p{ASCII}+");
    }
}
