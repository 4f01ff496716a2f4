package kontor.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.Names;
import kontor.kernel.model.SimulatedTurns;
import org.jspecify.annotations.Nullable;

/** The scripts of a rehearsal's agents. A turn is chosen by its number, so a call that a crash repeats gets the same one. */
final class ModelScripts {
    private final Map<@Nullable String, List<ModelTurn>> byQuestion = new HashMap<>();

    /** Sets the script of a question, or with null that of all others. */
    void add(@Nullable String question, List<ModelTurn> turns) {
        if (turns.isEmpty()) {
            throw new IllegalArgumentException("a script needs at least one turn, such as ModelTurn.answers(...)");
        }
        byQuestion.put(question, turns);
    }

    JsonNode answer(JsonNode request) {
        var question = request.path(Names.DIALOGUE).path("prompt").asText();
        var script = byQuestion.getOrDefault(question, byQuestion.get(null));
        int turn = request.path("turn").asInt();
        return script == null
                ? SimulatedTurns.answer(request, "rehearsed")
                : script.get(Math.min(turn, script.size()) - 1).answer(turn);
    }
}
