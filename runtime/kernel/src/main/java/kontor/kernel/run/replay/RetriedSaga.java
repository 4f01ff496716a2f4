package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.Predicate;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Model;
import kontor.kernel.port.Gateway.Effects;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Ticket;
import kontor.kernel.run.Undo;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Decides, for each step of a run that begins again after a compensation, whether an effect that it has had is kept or repeated. */
final class RetriedSaga {
    /** The note of a step of own code that stands for an earlier one. It has the index under which the result's secrets are kept. */
    static final String ORIGINAL = "original";

    private final String run;
    private final SagaEffects earlier;
    private final StepMatch match;
    private final @Nullable Effects confirmed;

    /** What to do about a step. */
    sealed interface Decision {
        record CarryOut() implements Decision {}

        record Keep(StepRecord original) implements Decision {}

        record Ask(End end) implements Decision {}
    }

    private RetriedSaga(Ticket ticket, StepRecord marker, Model code) {
        this.run = ticket.run().id();
        this.earlier = SagaEffects.beforeRetry(run, ticket.steps(), code);
        this.match = new StepMatch(code);
        this.confirmed = Undo.confirmedSince(marker, ticket.run());
    }

    /** Returns null for a run that has never been compensated. */
    static @Nullable RetriedSaga of(Ticket ticket, Model code) {
        var marker = Undo.lastDone(ticket.steps());
        return marker == null ? null : new RetriedSaga(ticket, marker, code);
    }

    /**
     * Decides about the body's next step. Replayed steps are passed too, so that each effect is matched once in all attempts together.
     *
     * @param hasArguments whether a recorded step of own code has the arguments of this one
     * @param chance the number of the run's next id
     * @param drawn how many ids the body has drawn in this pass
     */
    Decision decide(
            StepKind kind, String target, JsonNode request, Predicate<StepRecord> hasArguments, int chance, int drawn) {
        if (earlier.isEmpty() || confirmed == Effects.REPEAT_ALL) {
            return new Decision.CarryOut();
        }
        var hash = kind.hash(target, request);
        boolean ignoresId = kind == StepKind.CREATE && hasIdOfItsOwn(target, chance);
        Predicate<StepRecord> isSame = step -> ignoresId
                ? step.request() instanceof ObjectNode entity
                        && match.isSameRequest(step, withId(request, entity.path("id")))
                : step.target().equals(target)
                        && (step.hash().equals(hash) || match.isSameRequest(step, request))
                        && hasArguments.test(step);
        var found = earlier.take(kind, target, isSame, drawn > 0);
        return found == null ? new Decision.CarryOut() : decide(found.effect(), found.isSame());
    }

    /** Whether the creation has drawn its id itself, so that the body knows it only from the result. */
    private boolean hasIdOfItsOwn(String target, int chance) {
        var noun = target.split("/", 2)[0];
        return target.equals(noun + "/" + Ids.ofStep(run, chance - 1, noun));
    }

    private static JsonNode withId(JsonNode entity, JsonNode id) {
        return entity.<ObjectNode>deepCopy().set("id", id);
    }

    private Decision decide(SagaEffect effect, boolean isSame) {
        return switch (effect.fate()) {
            case REVERSED -> new Decision.CarryOut();
            case IDEMPOTENT -> isSame ? new Decision.CarryOut() : asConfirmed(effect, "may not have been reversed");
            case STANDS -> isSame ? new Decision.Keep(effect.step()) : asConfirmed(effect, "was not reversed");
            case UNSURE -> asConfirmed(effect, "may not have been reversed");
        };
    }

    private Decision asConfirmed(SagaEffect effect, String state) {
        if (confirmed == null) {
            return new Decision.Ask(new End.Stopped(
                    Code.RETRY_MAY_REPEAT,
                    effect.describeTo(run) + " " + state
                            + ", and the retry has come to that step again, perhaps with other" + " values. "
                            + Effects.ADVICE));
        }
        return confirmed == Effects.KEEP ? new Decision.Keep(effect.step()) : new Decision.CarryOut();
    }

    /** Returns the request with which a step is recorded that stands for an earlier one. */
    static JsonNode requestOfCopy(StepRecord original, JsonNode request) {
        return StepKind.of(original).isOwnCode() && original.request() instanceof ObjectNode notes
                ? notes.deepCopy().put(ORIGINAL, indexOfOriginal(original))
                : request;
    }

    /** Returns the index at which a step was carried out. */
    static int indexOfOriginal(StepRecord step) {
        return StepKind.of(step).isOwnCode() ? step.request().path(ORIGINAL).asInt(step.index()) : step.index();
    }
}
