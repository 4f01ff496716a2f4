package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.function.Supplier;
import kontor.kernel.message.Outcome;

/** Guides an attempt in a copy of a store along the run that has really happened. A node's runs have none. Internal. */
public interface Precedent {
    Precedent NONE = new Precedent() {};

    /** Reports a step that has no recorded outcome, before it is carried out. */
    default void begins(int index, StepKind kind, String target, JsonNode request, String hash) {}

    /** Returns the outcome of the read or write that has begun. The action carries it out; a write that it has done cannot be taken back. */
    default Outcome outcome(Supplier<Outcome> action) {
        return action.get();
    }

    /** Whether the attempt is in a copy, where steps get recorded results and their bodies are not executed. */
    default boolean isInCopy() {
        return false;
    }

    /** Reports that the rule's own code reads a secret that the copy lacks. */
    default void lacksSecret() {}

    /** Reports that the rule reads a component which a migration may have computed from an erased value. */
    default void mayReadErased(String component) {}

    /** Whether {@code now()} takes the step with this index, given what the run itself would do. */
    default boolean readsClock(int index, boolean own) {
        return own;
    }

    /** Whether the write that has begun has really happened like this, so that it has not lost an update. */
    default boolean hasHappened() {
        return false;
    }

    /** Returns the time at which a run continues after a step that has suspended it until {@code ended}. */
    default Instant continued(String run, int index, Instant ended) {
        return ended;
    }
}
