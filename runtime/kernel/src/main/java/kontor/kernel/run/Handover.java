package kontor.kernel.run;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * What a run knows from its predecessor about the messages that it may wait for. It has a bounded size, however many predecessors there were.
 *
 * @param start the time from which messages count; null for that of the run's own message
 * @param hasTurn whether the run gets its predecessor's exclusive turn
 * @param floors for the kinds of waits that were used last, the time before which all their messages are taken
 * @param taken the messages that no wait may receive again
 * @param dropped for each type, the times up to which messages may have been taken without being listed
 */
@ApiStatus.Internal
public record Handover(
        @Nullable Instant start, boolean hasTurn, List<Floor> floors, List<Taken> taken, List<Floor> dropped) {
    /** A time for a kind of wait, or for all kinds with conditions on the same fields. */
    public record Floor(String type, String kind, Instant at) {}

    /** A message, and the kind of wait that has received it and all matches before it; that is empty if it is unknown. */
    public record Taken(String id, String type, Instant accepted, String kind) {}

    /** Returns the one in a step of the kind {@code CONTINUE} or {@code INHERITED}. */
    public static Handover in(StepRecord step) {
        return Wire.of(((Outcome.Done) Objects.requireNonNull(step.outcome())).value(), Handover.class);
    }

    /** Whether a run with these steps has got its predecessor's turn. */
    public static boolean passesTurn(List<StepRecord> steps) {
        return !steps.isEmpty()
                && StepKind.INHERITED.is(steps.getFirst())
                && in(steps.getFirst()).hasTurn();
    }

    /** Returns the first step of the run that receives it. */
    public StepRecord asFirstStep(Instant now) {
        return new StepRecord(
                0, StepKind.INHERITED.word(), "", "", Json.object(), new Outcome.Done(Wire.tree(this)), now, now, 1);
    }
}
