package kontor.node.simulation;

import static kontor.node.simulation.Promise.A_RUN_SAYS_WHY_NOT;
import static kontor.node.simulation.Promise.COMPLETED_MEANS_DONE;
import static kontor.node.simulation.Promise.EFFECTS_HAPPEN_ONCE;
import static kontor.node.simulation.Promise.FORGETTING_COSTS_OTHERS_NOTHING;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kontor.kernel.message.Outcome;
import kontor.kernel.personal.Erasure;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.node.simulation.Outcomes.Work;
import kontor.node.simulation.Promise.Broken;
import kontor.sdk.spi.Code;

/** Compares what the run of each job says with the effects that the job has had. */
final class RunVerdict {
    /** Attempts that failed or timed out, rows or branches that failed, a compensation that failed, and a command whose run was cancelled. */
    private static final Set<Code> BAD_LUCK = Set.of(
            Code.CALL_FAILED,
            Code.STEP_FAILED,
            Code.STEP_GAVE_UP,
            Code.TIMED_OUT,
            Code.ROWS_FAILED,
            Code.BRANCHES_FAILED,
            Code.UNDO_FAILED,
            Code.ANSWER_CANCELLED);

    private final Outcomes outcomes;
    private final Partners partners;
    private final Chronicle chronicle;
    private final Consumer<Broken> found;

    RunVerdict(History history, Outcomes outcomes, Consumer<Broken> found) {
        this.outcomes = outcomes;
        this.partners = history.partners;
        this.chronicle = history.chronicle;
        this.found = found;
    }

    void check(Work work) {
        if (!work.job().tag().isEmpty() && !mayRepeat(work)) {
            nothingTwice(work);
        }
        switch (work.run().state()) {
            case COMPLETED -> completed(work);
            case FAILED, REFUSED -> failed(work);
            case CANCELLED -> cancelled(work);
            case RUNNING, SLEEPING, WAITING, BLOCKED, RETRYING -> {
                // The verdict on permits names the runs that have not ended.
            }
        }
    }

    /** Whether an operator has let its batch do steps that it may have done before. */
    private boolean mayRepeat(Work work) {
        return outcomes.stepsFor(work).stream()
                .anyMatch(step -> step.request().path("repeats").asBoolean());
    }

    private static Stream<String> labels(Step step) {
        return switch (step.kind()) {
            case BOOK, RESERVE, CALL, LOOK_UP, OWN, OWN_POLICY, MAIL, PASS_ON, ASK, TRANSACT, STAMP ->
                Stream.of(step.label());
            case EACH, ALL -> History.MEMBERS.stream().map(member -> Rules.labelOfRow(step, member));
            case SLEEP, WAIT -> Stream.empty();
        };
    }

    private void nothingTwice(Work work) {
        var steps = outcomes.scriptsOf(work.rule()).stream().flatMap(script -> script.steps().stream());
        steps.distinct()
                .forEach(step -> labels(step).forEach(label -> {
                    int net = outcomes.times(work, label) - outcomes.timesUndone(work, label);
                    if (net < 0 || net > (step.kind() == Step.Kind.RESERVE ? 1 : allowed(work, step.kind(), label))) {
                        found.accept(EFFECTS_HAPPEN_ONCE.broken(work + " has had " + label + " " + net + " times"));
                    }
                }));
    }

    /**
     * The manual names two repetitions. The retry of a run that was compensated starts its rows, its branches and a failed command again, for which
     * the API asks for a confirmation.
     * A batch that has lost a message makes a call that had no answer under a new key, since its list is another, and sends a
     * command that was refused again.
     */
    private long allowed(Work work, Step.Kind kind, String label) {
        var steps = outcomes.stepsFor(work);
        long starts = 1 + steps.stream().filter(StepKind.UNDONE::is).count();
        long lists = steps.stream().filter(StepKind.PAYLOADS::is).count();
        var startsRuns = kind == Step.Kind.EACH
                || kind == Step.Kind.ALL
                || (kind == Step.Kind.ASK
                        && steps.stream()
                                .anyMatch(step -> StepKind.ASK.is(step) && !(step.outcome() instanceof Outcome.Done)));
        var isRefusedCommand =
                kind == Step.Kind.ASK && partners.refuses(work.job().tag());
        return isRefusedCommand
                        || partners.leftUnanswered(Rules.effect(work.job().tag(), label))
                ? Math.max(starts, lists)
                : startsRuns ? starts : 1;
    }

    private void completed(Work work) {
        var newer = work.replacedBy("supersededBy");
        if (newer != null) {
            superseded(work, outcomes.of(newer));
            return;
        }
        var executor = outcomes.executor(work);
        var missing = outcomes.scriptOf(executor).steps().stream()
                .flatMap(RunVerdict::labels)
                .filter(label -> outcomes.times(work, label) <= outcomes.timesUndone(work, label))
                .filter(label -> !(label.contains("@") && outcomes.isRowExcused(executor, label.split("@", 2)[1])))
                .toList();
        // The messages that are sent for a forgotten person lose their tags.
        if (!missing.isEmpty() && !outcomes.isForgotten(work)) {
            var promise = isErased(executor) ? FORGETTING_COSTS_OTHERS_NOTHING : COMPLETED_MEANS_DONE;
            found.accept(promise.broken(work + " lacks " + missing + "; it was executed by " + executor));
        }
    }

    private void superseded(Work work, Work newer) {
        var isOlder = newer.run().subject().equals(work.run().subject()) && newer.position() < work.position();
        if (isOlder || newer.rule() != work.rule()) {
            found.accept(COMPLETED_MEANS_DONE.broken(work + " was superseded by " + newer + ", which is not newer"));
        }
        var last = outcomes.successor(work);
        // A run that was retried had first ended for another reason, which settled the runs that it had superseded.
        if (isErased(last) && !chronicle.wasRevived(last.run().id()) && !outcomes.isForgotten(work)) {
            found.accept(FORGETTING_COSTS_OTHERS_NOTHING.broken(work + " was superseded by " + last));
        } else if (work.run().state() == RunState.COMPLETED && last.run().state() != RunState.COMPLETED) {
            found.accept(COMPLETED_MEANS_DONE.broken(work + " was superseded by " + last));
        }
    }

    private static boolean isErased(Work work) {
        return work.run().state() != RunState.COMPLETED
                && (work.endedWith(Code.PERSON_FORGOTTEN) || work.endedWith(Code.FORGOTTEN_WITH_WORK_LEFT));
    }

    private void failed(Work work) {
        if (work.endedWith(Code.BATCH_MAY_REPEAT) || work.endedWith(Code.RETRY_MAY_REPEAT)) {
            return;
        }
        if (isErased(work)) {
            if (!outcomes.isForgotten(work) && !hasLostBranch(work)) {
                found.accept(FORGETTING_COSTS_OTHERS_NOTHING.broken(work + " has ended for another person"));
            }
            return;
        }
        var batch = outcomes.batchOf(outcomes.executor(work));
        var isTrue = work.endedWith(Code.FETCH_REFUSED) || work.endedWith(Code.REFUSED_BY_RULE)
                ? outcomes.everWith(work).stream()
                        .anyMatch(one -> partners.refuses(one.job().tag()) || outcomes.isForgotten(one))
                : BAD_LUCK.stream().anyMatch(work::endedWith);
        if (!isTrue) {
            found.accept(A_RUN_SAYS_WHY_NOT.broken(work + " says: " + work.run().error()));
        } else if (!work.endedWith(Code.UNDO_FAILED) && !work.endedWith(Code.ROWS_FAILED)) {
            // A run whose rows have failed waits for their retries. Nothing is undone for a message that has left its
            // batch.
            batch.stream().filter(one -> !outcomes.isForgotten(one)).forEach(this::nothingReserved);
        }
    }

    /** A run whose branch has read an erased person cannot be replayed, and says so to the operator. */
    private static boolean hasLostBranch(Work work) {
        return work.endedWith(Code.FORGOTTEN_WITH_WORK_LEFT)
                && work.steps().stream()
                        .anyMatch(
                                step -> StepKind.BRANCH.is(step) && step.hash().equals(Erasure.HASH));
    }

    private void nothingReserved(Work work) {
        List<Step> kept = outcomes.scriptOf(outcomes.executor(work)).steps().stream()
                .filter(step -> step.kind() == Step.Kind.RESERVE)
                .filter(step -> outcomes.times(work, step.label()) > outcomes.timesUndone(work, step.label()))
                .toList();
        if (!kept.isEmpty()) {
            found.accept(EFFECTS_HAPPEN_ONCE.broken(work + " has not undone " + kept));
        }
    }

    private void cancelled(Work work) {
        var newer = work.replacedBy("supersededBy");
        if (newer != null) {
            superseded(work, outcomes.of(newer));
            return;
        }
        var wasAsked =
                work.run().operations().stream().anyMatch(operation -> operation.operation() == Operation.CANCEL);
        // The result that names the newer run is erased with its person.
        if (!wasAsked && !(work.endedWith(Code.SUPERSEDED_IN_VAIN) && outcomes.isForgotten(work))) {
            found.accept(A_RUN_SAYS_WHY_NOT.broken(work + " was cancelled by nobody"));
        }
        if (work.endedWith(Code.CANCELLED_WITH_UNDO) && !work.job().tag().isEmpty()) {
            outcomes.scriptsOf(work.rule()).stream()
                    .flatMap(script -> script.steps().stream())
                    .filter(step -> step.kind() == Step.Kind.RESERVE)
                    .filter(step -> outcomes.times(work, step.label()) != outcomes.timesUndone(work, step.label()))
                    .forEach(step -> found.accept(
                            EFFECTS_HAPPEN_ONCE.broken(work + " was undone, but still has " + step.label())));
        }
    }
}
