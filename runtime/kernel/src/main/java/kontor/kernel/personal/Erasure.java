package kontor.kernel.personal;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.NounModel;
import kontor.kernel.run.BatchSteps;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Undo;
import org.jspecify.annotations.Nullable;

/** How forgotten data reads, and what that means for the runs and writes that meet it. */
public final class Erasure {
    /** The hash of a message or step that has lost some of its data. */
    public static final String HASH = "forgotten";

    /** Stands in for a text that cannot be null: an error's detail, the body of a delivery. */
    public static final String TEXT = "[forgotten]";

    /** The kind of the step that forgets a person. */
    public static final String STEP = "forget";

    /** A run has ended because its only person was forgotten. */
    public static final String RUN_ENDED = "KON-3601";

    /** A run cannot continue, and somebody must look at the work that it leaves undone. */
    public static final String RUN_FAILED = "KON-3602";

    private Erasure() {}

    /** Whether a value is what an erased one reads as where it cannot be null: the stand-in text, or the 0 or false of a primitive. */
    public static boolean isBlank(JsonNode value) {
        return TEXT.equals(value.textValue())
                || (value.isBoolean() && !value.booleanValue())
                || (value.isNumber() && value.decimalValue().signum() == 0);
    }

    /** The error that ends a run whose record has lost data; null where it is complete. A replay without it could take other paths. */
    public static Outcome.@Nullable Refused ofRun(Message message, Collection<StepRecord> steps, RunPersons persons) {
        // The message of a batch's run is only one of its members.
        var isBatch = steps.stream().anyMatch(step -> step.kind().equals(BatchSteps.MEMBERS));
        if ((isBatch || !message.hash().equals(HASH))
                && steps.stream().noneMatch(step -> step.hash().equals(HASH))) {
            return null;
        }
        var leavesWork = persons.hasDeclared()
                || steps.stream()
                        .anyMatch(
                                step -> step.kind().equals(STEP) || step.kind().equals(Undo.REGISTERED));
        return leavesWork
                ? new Outcome.Refused(
                        RUN_FAILED,
                        "a person in this run's record was forgotten, so it can neither continue nor be undone. Look at its"
                                + " steps, do what is left manually, then cancel it")
                : new Outcome.Refused(RUN_ENDED, "the person that this run is about was forgotten, so it ends here");
    }

    /** The refusal to forget an entity that is no person. */
    public static Outcome.Refused noPerson(PersonalData data, NounModel noun) {
        var persons = data.persons();
        return new Outcome.Refused(
                "KON-3606",
                noun.name() + " has no @Personal data of its own, so nothing was forgotten; "
                        + (persons.isEmpty()
                                ? "mark the components that are personal"
                                : "name the person, who is one of: " + String.join(", ", persons)));
    }

    /** The refusal of a person of whom nothing is stored: most often the id is mistyped. */
    public static Outcome.Refused unknown(NounModel noun, String id) {
        return new Outcome.Refused(
                "KON-2404", "there has never been a " + noun.name() + " '" + id + "', so nothing was forgotten");
    }

    /** The refusal of a write that has personal values of somebody who is forgotten. */
    public static Outcome.Refused ofWrite(NounModel noun, String id) {
        return new Outcome.Refused(
                "KON-3607",
                noun.name() + " '" + id + "' would get personal data of a person who was forgotten. Leave the personal"
                        + " fields out; a person who returns needs a new id");
    }
}
