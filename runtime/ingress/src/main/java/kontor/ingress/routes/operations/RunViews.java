package kontor.ingress.routes.operations;

import static kontor.ingress.bodies.Bodies.time;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import kontor.ingress.bodies.MessageBodies.CauseView;
import kontor.ingress.bodies.MessageBodies.RefusalView;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.OperationView;
import kontor.ingress.bodies.Schema;
import kontor.ingress.routes.RoleFilter;
import kontor.kernel.access.Permission;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.TraceContext;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Store.RunWithSteps;
import kontor.kernel.run.Cancellations;
import kontor.kernel.run.RunPhase;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepArguments;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Undo;
import kontor.kernel.run.replay.SagaEffect;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.RunLifecycle;
import kontor.kernel.text.TimeText;
import org.jspecify.annotations.Nullable;

/** Shows runs and their steps to one caller, without the business data that it may not read. */
final class RunViews {
    static final String HIDDEN = "The permission without which the data is hidden";

    private static final int MAX_EFFECTS = 20;

    private final RoleFilter filter;

    /** A run. Lists show it without its details. */
    @Schema(name = "Run")
    record Run(
            String id,
            String rule,
            RunState state,

            @Schema("What the run is doing; it tells a queued run from one that executes")
            RunPhase phase,

            String event,
            String type,
            @Nullable String subject,
            @Nullable String row,
            @Nullable String release,
            int attempts,
            Instant startedAt,
            @Nullable String endedAt,
            @Nullable String wakeAt,

            @Schema("The run whose each, all or first has started this one") @Omitted @Nullable
            String parent,

            @Nullable RefusalView error,
            @Nullable JsonNode result,
            @JsonUnwrapped @Nullable Details details,
            @Schema(HIDDEN) @Omitted @Nullable String hidden,

            @Schema("The operations that the run accepts from the caller")
            List<Operation> allowed) {}

    record Details(
            @Schema("The stack trace of the run's error") @Omitted @Nullable
            String stackTrace,

            @Nullable CauseView cause,
            List<Step> steps,
            List<OperationView> operations,
            @Nullable String stays,
            @Schema(with = Schema.ANY_OBJECTS) List<Move> moves,
            @Nullable String trace,

            @Schema("The effects that a cancelled run has left, if there are any") @Omitted @Nullable
            InEffect inEffect,

            @Schema("For a compensated run, what a retry would do about its effects") @Omitted @Nullable
            OnRetry onRetry,

            @Omitted @Nullable Each each,
            @Omitted RunBranches.@Nullable Progress branches,
            @Omitted FlowViews.@Nullable QueuedAt queuedAt,
            @Omitted FlowViews.@Nullable HoldView hold) {}

    @Schema(name = "Step")
    record Step(
            int index,
            String kind,
            String target,
            @Nullable JsonNode request,
            @Nullable JsonNode result,
            @Omitted @Nullable RefusalView error,
            @Omitted @Nullable String stackTrace,
            String startedAt,
            @Nullable String endedAt,
            int attempts,
            @Schema(HIDDEN) @Omitted @Nullable String hidden) {}

    @Schema(name = "InEffect")
    record InEffect(
            @Schema("The number of steps that have or may have had an effect")
            int count,

            @Schema("The first of them") List<Effect> steps,

            @Schema("The number of compensations that were not executed")
            int undos) {}

    record Effect(int index, String kind, String target) {}

    @Schema(name = "OnRetry")
    record OnRetry(
            @Schema("The first of those that count as reversed, which a retry repeats")
            List<String> repeated,

            @Schema("The first of those that a retry does not repeat")
            List<String> kept,

            @Schema("The first of those for which a retry needs the parameter effects")
            List<String> unsure) {
        static @Nullable OnRetry of(RetryEffects effects, String run) {
            return effects.isEmpty()
                    ? null
                    : new OnRetry(
                            names(effects.reversed().stream(), run),
                            names(effects.kept().stream(), run),
                            names(Stream.concat(effects.unsure().stream(), effects.repeated().stream()), run));
        }

        private static List<String> names(Stream<SagaEffect> effects, String run) {
            return effects.limit(MAX_EFFECTS).map(one -> one.describeTo(run)).toList();
        }
    }

    record Move(@Nullable String from, String to, Instant at) {}

    @Schema("The progress of the each that the run waits for")
    record Each(String noun, long completed, long failed) {}

    /** The things that an open run waits for. */
    record Waits(
            @Nullable Each each,
            RunBranches.@Nullable Progress branches,
            FlowViews.@Nullable QueuedAt queuedAt,
            FlowViews.@Nullable HoldView hold) {}

    RunViews(RoleFilter filter) {
        this.filter = filter;
    }

    /** Returns a run as lists show it. */
    Run listed(RunRecord run) {
        return run(run, List.of(), null);
    }

    /** Returns a run with its steps; {@code message} is null if it is no longer retained. */
    Run whole(RunWithSteps found, @Nullable Message message, Waits waits, RetryEffects retry) {
        var run = found.run();
        var reads = filter.missing(run) == null;
        var details = new Details(
                stackTrace(run.error(), filter.missing(run)),
                CauseView.of(found.cause()),
                found.steps().stream()
                        .map(step -> step(step, filter.missing(run, step)))
                        .toList(),
                run.operations().stream()
                        .map(one -> OperationView.of(one.asked().word(), one.by(), one.at()))
                        .toList(),
                reads ? run.release().stays() : null,
                run.release().moves().stream()
                        .map(move -> new Move(release(move.from()), move.to(), move.at()))
                        .toList(),
                message == null ? null : TraceContext.idOf(message),
                run.state() == RunState.CANCELLED ? inEffect(found) : null,
                OnRetry.of(retry, run.id()),
                waits.each(),
                waits.branches(),
                reads || waits.queuedAt() == null
                        ? waits.queuedAt()
                        : waits.queuedAt().withoutKey(),
                waits.hold());
        return run(run, found.steps(), details);
    }

    private static boolean isCompensated(RunRecord run) {
        return run.error() != null && Cancellations.isReason(run.error());
    }

    /** Returns what stays in effect if a run is cancelled; null if nothing does. */
    @Nullable
    InEffect inEffect(RunWithSteps found) {
        var effects = (isCompensated(found.run()) ? Undo.cutOff(found.steps()) : Undo.unreversed(found.steps()))
                .stream()
                        .filter(step -> StepKind.of(step).hasEffect() && !(step.outcome() instanceof Outcome.Refused))
                        .toList();
        var first = effects.stream()
                .limit(MAX_EFFECTS)
                .map(step -> step(step, filter.missing(found.run(), step)))
                .map(step -> new Effect(step.index(), step.kind(), step.target()))
                .toList();
        int undos = Undo.pending(found.steps());
        return effects.isEmpty() && undos == 0 ? null : new InEffect(effects.size(), first, undos);
    }

    private Run run(RunRecord run, List<StepRecord> steps, @Nullable Details details) {
        var missing = filter.missing(run);
        return new Run(
                run.id(),
                run.rule(),
                run.state(),
                run.phase(),
                run.message(),
                run.type(),
                missing == null ? run.subject() : null,
                missing == null ? run.row() : null,
                release(run.release().id()),
                run.attempts(),
                run.startedAt(),
                time(run.endedAt()),
                time(run.dueAt()),
                run.row() == null ? null : EachPage.parentOf(run),
                error(run.error(), missing),
                filter.seesResult(run) ? run.result() : null,
                details,
                missing == null ? null : missing.toString(),
                filter.operates(run.rule()) ? RunLifecycle.allowed(run, steps) : List.of());
    }

    private static Step step(StepRecord step, @Nullable Permission missing) {
        return new Step(
                step.index(),
                step.kind(),
                missing == null ? step.target() : step.target().split("/", 2)[0],
                missing == null ? StepArguments.without(step) : null,
                missing == null && step.outcome() instanceof Outcome.Done(var value) ? value : null,
                error(step.outcome(), missing),
                stackTrace(step.outcome(), missing),
                TimeText.of(step.startedAt()),
                time(step.endedAt()),
                step.attempts(),
                missing == null ? null : missing.toString());
    }

    private static @Nullable RefusalView error(@Nullable Outcome outcome, @Nullable Permission missing) {
        var error = RefusalView.of(outcome);
        return error == null || missing == null ? error : new RefusalView(error.code(), "hidden; it needs " + missing);
    }

    private static @Nullable String stackTrace(@Nullable Outcome outcome, @Nullable Permission missing) {
        return missing == null && outcome instanceof Outcome.Refused error ? error.stackTrace() : null;
    }

    private static @Nullable String release(String id) {
        return id.isEmpty() ? null : id;
    }
}
