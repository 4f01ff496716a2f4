package kontor.node.whatif;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kontor.kernel.message.Outcome;
import kontor.kernel.run.StepRecord;
import org.jspecify.annotations.Nullable;

/** Follows one run of a copy through its steps, and knows the answers that production has recorded for them. */
interface Guide {
    /** Reports a step before it is carried out. */
    void begins(Step step);

    /** Returns the record of the current step, if production has one for the same request. */
    default @Nullable StepRecord recorded() {
        return null;
    }

    /** Returns the recorded step whose place the current one takes, even if it has another request. */
    default @Nullable StepRecord counterpart() {
        return null;
    }

    /**
     * Returns the outcome of the current step, which reads or writes.
     *
     * @param action carries it out in the copy
     * @param delay holds the run for some time, while other runs go on
     */
    default Outcome outcome(Supplier<Outcome> action, Consumer<Duration> delay) {
        return action.get();
    }

    /** Whether {@code now()} takes the step with this index, given what the run itself would do. */
    default boolean readsClock(int index, boolean own) {
        return own;
    }

    /** Reports that the current step gets an answer that nobody has given. */
    void assumes();

    /** Reports that the current step gets the id of a file, or a link, that exists only in the copy. */
    default void assumesName() {}

    /** Reports that the body of the current step is not executed. */
    void skipsBody(boolean hasResult);

    /** Reports that no answer can be made up for the current step, so the run cannot go on as it would. */
    void lacksAnswer();

    /** Reports that the rule's own code reads a secret of a result, which the copy lacks. */
    void lacksSecret();

    /** Reports that the rule reads a component which a migration may have computed from an erased value. */
    default void mayReadErased(String component) {}
}
