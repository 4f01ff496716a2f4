package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Map;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.SecretParts;
import kontor.kernel.provision.Secrets;
import kontor.kernel.run.OwnCode.Ending;
import kontor.kernel.run.RandomTokens;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.SecretResults;
import kontor.kernel.run.SecretResults.Place;
import kontor.kernel.run.StepRecord;
import org.jspecify.annotations.Nullable;

/** Puts an attempt's results with {@code @Secret} components into the {@link SecretResults}, and gives them back to a replay. */
public final class KeptSecrets {
    private final RunHost host;
    private final EachLevels levels;
    private final PersonalSteps personal;
    private final LostSecrets lost;

    /** The secret texts that the rule has been given, with the names of their components. */
    private final Secrets given = new Secrets(Map.of());

    KeptSecrets(RunHost host, EachLevels levels, PersonalSteps personal, LostSecrets lost) {
        this.host = host;
        this.levels = levels;
        this.personal = personal;
        this.lost = lost;
    }

    // Each attempt has its own place, so a node that has lost the run cannot replace the result that counts.
    private Place placeOf(int step, Instant began, int attempts) {
        return new Place(levels.runId(), step + " " + began.toEpochMilli() + " " + attempts);
    }

    /** Keeps the new result of a step, which must not be recorded yet. Returns false if it has no secret. */
    public boolean keep(int step, Instant began, int attempts, Class<?> type, JsonNode result) {
        return SecretParts.occurIn(type) && keep(placeOf(step, began, attempts), type, result);
    }

    /** Keeps a new result. Returns false if it has no secret. */
    public boolean keep(Place place, Class<?> type, JsonNode result) {
        // A branch may hand on a lost secret, which must not pass for a true null.
        if (!SecretParts.occurIn(type) || lost.areIn(type, result)) {
            return false;
        }
        if (host.precedent().isInCopy()) {
            lost.note(type, result);
        }
        hide(type, result);
        host.await(host.provisions().results().keep(place, result, personal.behind(result)));
        return true;
    }

    /** Returns the recorded result of a step with its secrets, unless they are lost. */
    public JsonNode restored(StepRecord step, Class<?> type, JsonNode result) {
        boolean isMarked = step.request().has(SecretResults.MARK);
        return isMarked || SecretParts.occurIn(type)
                ? restored(placeOf(RetriedSaga.indexOfOriginal(step), step.startedAt(), step.attempts()), type, result)
                : result;
    }

    /** Returns a recorded result with its secrets, unless they are lost. */
    public JsonNode restored(Place place, Class<?> type, JsonNode result) {
        var whole = host.await(host.provisions().results().find(place));
        whole.ifPresentOrElse(found -> hide(type, found), () -> lost.note(type, result));
        return whole.orElse(result);
    }

    private void hide(Class<?> type, JsonNode result) {
        SecretParts.texts(type, result).forEach((value, name) -> given.hide(name, value));
    }

    /** Keeps the answer of a call out of errors and recorded calls, if it is one of the {@link RandomTokens}. */
    public void noteIfToken(String target, JsonNode answer) {
        if (RandomTokens.isDrawnBy(target)) {
            RandomTokens.hide(target, answer, given);
            if (!RandomTokens.isKnown(answer)) {
                lost.noteToken();
            }
        }
    }

    /** Returns the ending of a step's body without the secrets that its error quotes. */
    public Ending struck(Ending ending) {
        return switch (ending) {
            case Ending.Failed(var code, var detail, var trace) ->
                new Ending.Failed(code, struck(detail), struckTrace(trace));
            case Ending.Refused(var reason) -> new Ending.Refused(struck(reason));
            default -> ending;
        };
    }

    /** Returns the request of a call as it is recorded. A replay compares the hash of the true one. */
    JsonNode struck(JsonNode request) {
        return given.struckIn(request);
    }

    Outcome struck(Outcome outcome) {
        return !given.isEmpty() && outcome instanceof Outcome.Refused refused
                ? new Outcome.Refused(refused.code(), struck(refused.detail()))
                : outcome;
    }

    End struck(End end) {
        return switch (end) {
            case End.Threw(var code, var detail, var trace) -> new End.Threw(code, struck(detail), struckTrace(trace));
            case End.Stopped(var code, var detail, var trace) ->
                new End.Stopped(code, struck(detail), struckTrace(trace));
            default -> end;
        };
    }

    private String struck(String text) {
        return given.struck(text);
    }

    private @Nullable String struckTrace(@Nullable String trace) {
        return trace == null ? null : struck(trace);
    }
}
