package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import kontor.kernel.Names;

/**
 * A stand-in for the model of an agent. It looks at all rows that it may read, and then makes an answer up. It sends
 * no verb, because made-up arguments would have real effects. Internal to the runtime.
 */
public final class SimulatedTurns {
    private SimulatedTurns() {}

    /** Returns the answer to a request of {@code ai.turn}, in the name of this model. */
    public static JsonNode answer(JsonNode request, String model) {
        var dialogue = request.path(Names.DIALOGUE);
        var calls = Json.list();
        if (dialogue.path("turns").isEmpty()) {
            for (var tool : dialogue.path("tools")) {
                var name = tool.path("name").asText();
                if (name.startsWith("list_")) {
                    calls.addObject().put("id", name).put("tool", name).putObject("arguments");
                }
            }
        }
        var schema = dialogue.hasNonNull("schema") ? dialogue.get("schema") : null;
        var value = calls.isEmpty() ? SchemaFiller.fill(dialogue.path("prompt").asText(), schema) : Json.of(null);
        return Json.object()
                .<ObjectNode>set("value", value)
                .<ObjectNode>set("calls", calls)
                .put("model", model)
                .put("inputTokens", 0)
                .put("outputTokens", 0)
                .put("cost", BigDecimal.ZERO);
    }
}
