package kontor.kernel.run.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import kontor.kernel.Names;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Json;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.replay.Values;

/**
 * The calls of an agent's model, as steps. A step records what is new since the last one; the connector gets the whole
 * dialogue beside it, which a replay puts together again.
 */
final class AgentTurns {
    private final Steps steps;
    private final AgentBudget budget;
    private final ObjectNode opening;
    private final ObjectNode dialogue = Json.object();
    private final ArrayNode turns = dialogue.putArray("turns");

    /** Begins a dialogue with the request of its first turn, and the earlier exchanges of its conversation. */
    AgentTurns(Steps steps, AgentBudget budget, ObjectNode opening, JsonNode earlier) {
        this.budget = budget;
        this.steps = steps;
        this.opening = opening;
        dialogue.set("earlier", earlier);
    }

    /** Tells the model of its task and its tools, and returns its answer. */
    JsonNode open(JsonNode tools) {
        var request = opening.deepCopy().put("turn", 1).<ObjectNode>set("tools", asFirstTold("tools", tools));
        dialogue.setAll(request);
        return take(request);
    }

    /** Answers the model's last turn with its {@code results} or {@code problems}, and returns its next. */
    JsonNode reply(String member, JsonNode value) {
        var told = asFirstTold(member, value);
        ((ObjectNode) turns.get(turns.size() - 1)).set(member, told);
        // A batch that has lost a message recognises its steps by their requests, and may have asked several questions.
        var question = Ids.hash(
                opening.path("instructions").asText(), opening.path("prompt").asText());
        var request = Json.object().<ObjectNode>set("agent", opening.get("agent"));
        request.set(Names.SOURCES, opening.get(Names.SOURCES));
        return take(request.put("turn", turns.size() + 1).put("of", question).set(member, told));
    }

    // The runtime words these parts. A later version may word them differently, and the run must replay all the same.
    private JsonNode asFirstTold(String member, JsonNode value) {
        var journal = steps.journal();
        var recorded = journal.recordedAt(journal.next());
        return recorded != null
                        && recorded.target().equals(Names.AGENT_TURN)
                        && recorded.request().has(member)
                ? recorded.request().get(member)
                : value;
    }

    private JsonNode take(ObjectNode request) {
        var answer = Values.done(steps.read(StepKind.CALL, Names.AGENT_TURN, request, step -> {
            var whole = request.deepCopy().<ObjectNode>set(Names.DIALOGUE, dialogue.deepCopy());
            var allowance = budget.allowance();
            if (allowance != null) {
                whole.set("allowance", allowance);
            }
            return steps.called(step, "ai", "turn", whole);
        }));
        // It is paid for, so it does not wait for the next effect to be recorded.
        steps.journal().flushObserved();
        turns.addObject().set("said", answer);
        return answer;
    }
}
