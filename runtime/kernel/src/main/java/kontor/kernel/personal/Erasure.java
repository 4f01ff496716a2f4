package kontor.kernel.personal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Erased;
import kontor.kernel.model.NounModel;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The placeholders for forgotten data, and the errors of runs and writes that encounter it. */
public final class Erasure {
    /** The hash of a message or step that has lost some of its data. */
    public static final String HASH = Erased.HASH;

    /** The placeholder for a string that cannot be null, such as an error's detail or the body of a delivery. */
    public static final String TEXT = Erased.TEXT;

    /** The kind of the step that forgets a person. */
    public static final String STEP = "forget";

    /** A run has ended because its only person was forgotten. */
    public static final String RUN_ENDED = "KON-3601";

    /** A run cannot continue, and an operator must review its unfinished work. */
    public static final String RUN_FAILED = "KON-3602";

    private Erasure() {}

    /** Returns whether a value is the placeholder for erased data that cannot be null: {@link #TEXT}, 0 or false. */
    public static boolean isBlank(JsonNode value) {
        return Erased.isBlank(value);
    }

    /** Whether nothing is left of what a step was asked to do. */
    @ApiStatus.Internal
    public static boolean hasLostRequest(StepRecord step) {
        return step.hash().equals(HASH) && step.request().isNull();
    }

    /**
     * Returns the error that ends a run whose record has lost data, or null if the record is complete. A replay without
     * that data could take another path.
     */
    public static Outcome.@Nullable Refused ofRun(Message message, Collection<StepRecord> steps, RunPersons persons) {
        // The message of a batch's run is only one of its members.
        var isBatch = steps.stream().anyMatch(step -> StepKind.BATCH.is(step));
        if ((isBatch || !message.hash().equals(HASH))
                && steps.stream().noneMatch(step -> step.hash().equals(HASH))) {
            return null;
        }
        var leavesWork = persons.hasDeclared()
                || hasLostOnlyBranch(message, steps)
                || steps.stream()
                        .anyMatch(step ->
                                StepKind.FORGET.is(step) || StepKind.of(step).registersUndo());
        return leavesWork
                ? new Outcome.Refused(
                        RUN_FAILED,
                        "a person in this run's record was erased, so it can neither continue nor be undone. Look at"
                                + " its steps, do what is left manually, then cancel it")
                : new Outcome.Refused(RUN_ENDED, "the person that this run is about was erased, so it ends here");
    }

    // A person whom the run has first met in a branch is not the one that the run is about.
    private static boolean hasLostOnlyBranch(Message message, Collection<StepRecord> steps) {
        return !message.hash().equals(HASH)
                && steps.stream()
                        .filter(step -> step.hash().equals(HASH))
                        .limit(1)
                        .anyMatch(StepKind.BRANCH::is);
    }

    /** Returns the refusal to forget an entity that is not a person. */
    public static Outcome.Refused noPerson(PersonalData data, NounModel noun) {
        var persons = data.persons();
        return new Outcome.Refused(
                Code.NO_PERSONAL_DATA,
                noun.name() + " has no @Personal data of its own, so nothing was erased; "
                        + (persons.isEmpty()
                                ? "mark the components that are personal"
                                : "name the person, who is one of: " + String.join(", ", persons)));
    }

    /** Returns the refusal to forget a person of whom nothing is stored, which usually means a mistyped id. */
    public static Outcome.Refused unknown(NounModel noun, String id) {
        return new Outcome.Refused(
                Code.NO_ENTITY, "there has never been a " + noun.name() + " '" + id + "', so nothing was erased");
    }

    /** Returns the refusal of a write that contains personal values of a forgotten person. */
    public static Outcome.Refused ofWrite(NounModel noun, String id) {
        return new Outcome.Refused(
                Code.WRITE_OF_FORGOTTEN,
                noun.name() + " '" + id + "' would get personal data of a person who was erased. Leave the personal"
                        + " fields out; a person who returns needs a new id");
    }
}
