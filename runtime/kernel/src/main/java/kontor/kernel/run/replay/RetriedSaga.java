package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Predicate;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.model.VerbModel;
import kontor.kernel.port.Gateway.Effects;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Ticket;
import kontor.kernel.run.Undo;
import kontor.kernel.run.replay.SagaEffect.Fate;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Decides, for each step of a run that begins again after a compensation, whether an effect that it has had is kept or repeated. */
final class RetriedSaga {
    /** The note of a step of own code that stands for an earlier one. It has the index under which the result's secrets are kept. */
    static final String ORIGINAL = "original";

    private static final String ONLY_ONCE =
            " is a request that Kontor carries out only once for its ids, so its repetition may"
                    + " have no effect. Cancel the run with --undo and send a new request, or retry with --effects repeat (HTTP: ?effects=repeat)";

    private static final String ERASED =
            " may not have been reversed, and its record was erased with a person, so Kontor cannot tell whether the retry"
                    + " would repeat it. Retry with --effects repeat (HTTP: ?effects=repeat) to make all writes in doubt again,"
                    + " or do what is left manually and cancel each run of the batch";

    private static final String KEEP_OR_REPEAT =
            "If both serve the same purpose, retry with --effects keep (HTTP: ?effects=keep): the new step is then not carried out,"
                    + " and gets the earlier result. To carry it out, retry with --effects repeat";

    private static final String NEW_ID =
            "The earlier step cannot stand for it, because this one may have a new id or token.";

    private static final String FOR_OTHER_MESSAGES =
            "The earlier step cannot stand for it, because it may belong to a message that has left the batch.";

    private static final String REPEAT_OR_CANCEL =
            " Retry with --effects repeat (HTTP: ?effects=repeat) to carry out the new step, or cancel the run, with --undo unless it is a batch";

    private final String run;
    private final String rule;
    private final SagaEffects earlier;
    private final StepMatch match;
    private final Model code;
    private final @Nullable Effects confirmed;

    /** Null unless the run is a batch that has lost a message. */
    private final @Nullable Mentions mentions;

    /** The call at which the last pass has failed, if it has failed at one. */
    private final List<StepRecord> cutOff;

    /** The question with which the previous attempt has stopped; empty if it had none. */
    private final String asked;

    /** What to do about a step. */
    sealed interface Decision {
        record CarryOut() implements Decision {}

        record Keep(StepRecord original) implements Decision {}

        record Ask(End end) implements Decision {}
    }

    private RetriedSaga(
            Ticket ticket, String rule, Model code, List<SagaEffect> inherited, @Nullable Mentions mentions) {
        this.mentions = mentions;
        this.run = ticket.run().id();
        this.earlier = new SagaEffects(SagaEffects.beforeRetry(run, ticket.steps(), code, inherited));
        this.rule = rule;
        this.code = code;
        this.cutOff = Undo.cutOff(ticket.steps());
        this.asked = ticket.run().error() instanceof Outcome.Refused error && Code.RETRY_MAY_REPEAT.is(error.code())
                ? error.detail()
                : "";
        this.match = new StepMatch(code);
        this.confirmed = Undo.confirmedSince(Undo.lastDone(ticket.steps()), ticket.run());
    }

    /** Returns null for a run that has never been compensated, and has inherited no effects from one that was. */
    static @Nullable RetriedSaga of(
            Ticket ticket, String rule, Model code, List<SagaEffect> inherited, @Nullable Mentions mentions) {
        return Undo.lastDone(ticket.steps()) == null && inherited.isEmpty()
                ? null
                : new RetriedSaga(ticket, rule, code, inherited, mentions);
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
        if (!kind.hasEffect() || confirmed == Effects.REPEAT_ALL) {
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
        var action = SagaEffect.action(kind, target);
        if (earlier.remove(action, isSame) instanceof SagaEffect same) {
            return decideSame(same);
        }
        if (cutOff.stream().anyMatch(step -> kind.is(step) && isSame.test(step))) {
            return new Decision.CarryOut();
        }
        var forLongerList = takeForLongerList(action, target, request);
        // With a new id, another entity may serve the same purpose.
        var other = forLongerList != null
                ? forLongerList
                : earlier.remove(action, step -> drawn > 0 || step.target().equals(target));
        if (other == null) {
            other = kind.isOwnCode()
                    ? takeRenamed(kind)
                    : takeWriteOfSameData(Footprint.cellsOf(kind, target, request));
        }
        if (other == null || (other.fate() == Fate.REVERSED && drawn > 0)) {
            return new Decision.CarryOut();
        }
        if (other.fate() == Fate.REVERSED) {
            return repeat(other);
        }
        if (mentions != null && forLongerList == null) {
            return decideOther(other, FOR_OTHER_MESSAGES);
        }
        // A message or call may carry a new id or token, which its receiver would then never get.
        boolean mayCarryNew = drawn > 0 && kind.written(target, request).isEmpty();
        return decideOther(
                other, !mayCarryNew && mayStandFor(other.step(), kind, target, request, ignoresId) ? null : NEW_ID);
    }

    private @Nullable SagaEffect takeForLongerList(String action, String target, JsonNode request) {
        if (!(mentions instanceof Mentions batch)) {
            return null;
        }
        var about = batch.present(batch.in(target, request));
        return earlier.remove(action, step -> step.target().equals(target) && batch.hasShortened(step, about));
    }

    private @Nullable SagaEffect takeRenamed(StepKind kind) {
        return takeFirst(one -> kind.is(one.step())
                && code.analysis()
                        .bodiesOf(rule, kind.authorsName(one.step().target()))
                        .isEmpty());
    }

    private @Nullable SagaEffect takeFirst(Predicate<SagaEffect> test) {
        return earlier.unreversed()
                .filter(test)
                .findFirst()
                .map(one -> earlier.remove(one.action(), one.step()::equals))
                .orElse(null);
    }

    // The body sees the writes that it has left, and may therefore update what it has created.
    private @Nullable SagaEffect takeWriteOfSameData(List<Cell> cells) {
        return cells.isEmpty()
                ? null
                : takeFirst(one -> Footprint.of(one.step(), code) instanceof Footprint footprint
                        && footprint.cells().stream()
                                .anyMatch(cell -> cells.stream().anyMatch(cell::overlaps)));
    }

    /** Whether the body can go on with the result of another step. It cannot if it expects an entity under a new id. */
    private static boolean mayStandFor(
            StepRecord original, StepKind kind, String target, JsonNode request, boolean ignoresId) {
        var its = StepKind.of(original);
        return its.answer() == kind.answer()
                && (ignoresId
                        || its.written(original.target(), original.request())
                                .containsAll(kind.written(target, request)));
    }

    /** Whether the creation has drawn its id itself, so that the body knows it only from the result. */
    private boolean hasIdOfItsOwn(String target, int chance) {
        var noun = target.split("/", 2)[0];
        return target.equals(noun + "/" + Ids.ofStep(run, chance - 1, noun));
    }

    private static JsonNode withId(JsonNode entity, JsonNode id) {
        return entity.<ObjectNode>deepCopy().set("id", id);
    }

    private Decision decideSame(SagaEffect effect) {
        return switch (effect.fate()) {
            case REVERSED, IDEMPOTENT -> repeat(effect);
            case STANDS -> new Decision.Keep(effect.step());
            case UNSURE ->
                confirmed == null
                        ? ask(effect, " may not have been reversed. " + Effects.ADVICE)
                        : confirmed == Effects.KEEP ? new Decision.Keep(effect.step()) : repeat(effect);
        };
    }

    // An order is charged only once, also after its refund. The rule would take the earlier success for a new one.
    private Decision repeat(SagaEffect effect) {
        boolean isCarriedOutOnce = Footprint.of(effect.step(), code) instanceof Footprint footprint
                && footprint.sort() == Footprint.Sort.MESSAGE
                && code.verb(effect.step().target()) instanceof VerbModel verb
                && verb.shape().isBuiltIn();
        return !isCarriedOutOnce || (confirmed == Effects.REPEAT && wasAsked(effect) && asked.endsWith(ONLY_ONCE))
                ? new Decision.CarryOut()
                : ask(effect, ONLY_ONCE);
    }

    private boolean wasAsked(SagaEffect effect) {
        return asked.startsWith(effect.describeTo(run));
    }

    /**
     * A confirmation counts only for what the operator was told: before the retry, or when the run stopped here.
     *
     * @param obstacle why the earlier step cannot stand for the new one; null if it can
     */
    private Decision decideOther(SagaEffect effect, @Nullable String obstacle) {
        boolean wasAsked = wasAsked(effect);
        if (confirmed == Effects.REPEAT && (wasAsked || effect.fate() == Fate.UNSURE)) {
            return new Decision.CarryOut();
        }
        // It may be the write of the message that has left the batch, so it cannot stand for this one.
        if (Footprint.isErasedWrite(effect.step(), code)) {
            return ask(effect, ERASED);
        }
        if (confirmed == Effects.KEEP && wasAsked && obstacle == null) {
            return new Decision.Keep(effect.step());
        }
        return ask(
                effect,
                (effect.fate() == Fate.STANDS ? " was not reversed" : " may not have been reversed")
                        + ", and the retry has come to a similar step with other values. "
                        + (obstacle == null ? KEEP_OR_REPEAT : obstacle + REPEAT_OR_CANCEL));
    }

    private Decision ask(SagaEffect effect, String question) {
        return new Decision.Ask(new End.Stopped(Code.RETRY_MAY_REPEAT, effect.describeTo(run) + question));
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
