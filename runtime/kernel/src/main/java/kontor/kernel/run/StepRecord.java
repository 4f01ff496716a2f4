package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import kontor.kernel.message.Outcome;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * One recorded step of a run.
 *
 * @param index its place in the run, from 0
 * @param kind the verb that the author wrote: {@code create}, {@code send}, {@code sleep}, …
 * @param target the verb's object: a noun and id, a verb, a connector
 * @param hash the hash of the request
 * @param request the request, as far as it is worth showing
 * @param outcome its outcome; null while it is under way (asleep, waiting, a connector being called)
 * @param startedAt when it first began
 * @param endedAt when its outcome was known, or when the run stopped waiting for it
 * @param attempts the number of its attempts
 */
public record StepRecord(
        int index,
        String kind,
        String target,
        String hash,
        JsonNode request,
        @Nullable Outcome outcome,
        Instant startedAt,
        @Nullable Instant endedAt,
        int attempts) {
    /** Returns a step that is under way: it has no outcome yet. */
    @ApiStatus.Internal
    public static StepRecord open(
            int index, String kind, String target, String hash, JsonNode request, Instant startedAt, int attempts) {
        return new StepRecord(index, kind, target, hash, request, null, startedAt, null, attempts);
    }

    /** Returns a copy with this outcome. */
    public StepRecord ended(Outcome known, Instant at) {
        return new StepRecord(index, kind, target, hash, request, known, startedAt, at, attempts);
    }

    /** Returns this open step as one whose outcome the run does not wait for any longer. */
    @ApiStatus.Internal
    public StepRecord abandoned(Instant at) {
        return new StepRecord(index, kind, target, hash, request, null, startedAt, at, attempts);
    }

    /** Whether the step has used up its own attempts. Unlike other refusals, that does not say that it had no effect. */
    @ApiStatus.Internal
    public boolean hasGivenUp() {
        return outcome instanceof Outcome.Refused(var code, var _, var _) && Code.STEP_GAVE_UP.is(code);
    }

    /** Returns this step as one that is under way again, in another place. */
    @ApiStatus.Internal
    public StepRecord reopened(int place, String newHash, JsonNode newRequest) {
        return open(place, kind, target, newHash, newRequest, startedAt, attempts);
    }
}
