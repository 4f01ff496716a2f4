package kontor.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.Map;
import kontor.kernel.message.ToolNames;
import kontor.kernel.model.Json;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;

/** One turn of an agent's model in a {@linkplain Rehearsal#scripting script}: calls of tools, or an answer. */
public final class ModelTurn {
    private final JsonNode value;
    private final ArrayNode calls;
    private final BigDecimal cost;

    private ModelTurn(JsonNode value, ArrayNode calls, BigDecimal cost) {
        this.value = value;
        this.calls = calls;
        this.cost = cost;
    }

    /** The model answers, with a record, a map or a text. */
    public static ModelTurn answers(Object value) {
        return new ModelTurn(Json.of(value), Json.list(), BigDecimal.ZERO);
    }

    /** The model calls the tool of a verb. The arguments are a payload, or a map, which need not fit. */
    public static ModelTurn calls(Verb<?> verb, Object arguments) {
        return calls(ToolNames.of("send", verb.name()), arguments);
    }

    /** The model calls a tool of any name. */
    public static ModelTurn calls(String tool, Object arguments) {
        var calls = Json.list();
        calls.addObject().put("tool", tool).set("arguments", Json.of(arguments));
        return new ModelTurn(Json.of(null), calls, BigDecimal.ZERO);
    }

    /** The model looks up entities, with a condition as in {@code GET /db/{Noun}?where=}. */
    public static ModelTurn lists(Noun<?> noun, Map<String, ?> where) {
        return calls(ToolNames.of("list", noun.name()), Map.of("where", where));
    }

    /** Returns a turn that makes the calls of both at once. */
    public ModelTurn and(ModelTurn other) {
        return new ModelTurn(value, calls.deepCopy().addAll(other.calls), cost.add(other.cost));
    }

    /** Returns a copy that costs this much. */
    public ModelTurn costing(BigDecimal amount) {
        return new ModelTurn(value, calls, amount);
    }

    /** Returns the connector's answer, for the turn of this number. */
    JsonNode answer(int turn) {
        var identified = calls.deepCopy();
        for (int i = 0; i < identified.size(); i++) {
            ((ObjectNode) identified.get(i)).put("id", "call_" + turn + "_" + i);
        }
        return Json.object()
                .<ObjectNode>set("value", value)
                .<ObjectNode>set("calls", identified)
                .put("model", "scripted")
                .put("cost", cost);
    }
}
