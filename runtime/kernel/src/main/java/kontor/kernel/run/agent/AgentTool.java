package kontor.kernel.run.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Supplier;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Problem;
import kontor.kernel.run.step.ModelSteps;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Something that the model of an agent may call. */
interface AgentTool {
    /** The size of a result in bytes, so that the results of a turn fit its step. */
    int MAX_RESULT = 32 * 1024;

    /** The decision on a call. */
    sealed interface Verdict {}

    /** The call is not carried out. */
    record Stopped(Code code, String reason) implements Verdict {}

    /** The call may be carried out, by this action. */
    record Permitted(Supplier<Outcome> action) implements Verdict {}

    String name();

    /** Returns the name of its noun or verb. */
    String source();

    String description();

    /** Returns the JSON Schema of its arguments. */
    ObjectNode parameters();

    /** Returns the limits that the rule has set. A run moves only to a release in which they are the same. */
    JsonNode grant();

    /** Decides on a call. That may take steps, and wait for a person. */
    Verdict judge(ObjectNode arguments);

    /** Stops a call whose arguments have these problems. */
    static Stopped misfit(List<Problem> problems) {
        return new Stopped(Code.AGENT_ARGUMENTS_MISFIT, "the arguments do not fit: " + ModelSteps.listed(problems));
    }

    /** Returns the refusal of an agent whose options contradict each other or the vocabulary. */
    static KontorException misuse(String detail) {
        return new KontorException(Code.INVALID_AGENT, "ai.agent " + detail);
    }
}
