package kontor.ingress.routes.operations;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.ingress.bodies.Schema;
import kontor.ingress.routes.ApiContext;
import kontor.kernel.flow.MergedRun;
import kontor.kernel.message.Message;
import kontor.kernel.model.Model;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Gateway;
import kontor.kernel.port.Gateway.Effects;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Queries;
import kontor.kernel.port.Store.RunBrief;
import kontor.kernel.port.Store.RunWithSteps;
import kontor.kernel.run.Branches;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.EachState;
import kontor.kernel.shard.RunLifecycle;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Shows, retries and compensates the branches of a run. */
final class RunBranches {
    /** The number of branches under way that a run's view names: the oldest, which are the ones that hold it up. */
    private static final int NAMED = 20;

    private final Queries store;
    private final Gateway gateway;
    private final Supplier<Model> model;

    @Schema("The progress of the branches that the run waits for")
    record Progress(
            int count,
            long completed,
            long failed,
            @Schema("The oldest branches under way") List<Open> open) {}

    record Open(int item, String run, String state) {}

    RunBranches(ApiContext context) {
        this(context.store(), context.gateway(), context::model);
    }

    RunBranches(Queries store, Gateway gateway, Supplier<Model> model) {
        this.model = model;
        this.store = store;
        this.gateway = gateway;
    }

    /** Applies an operation to a run and to the branches that it concerns, and returns the run's state. */
    RunState operateWhole(String run, Operation operation, @Nullable String by, @Nullable Effects effects) {
        if (operation == Operation.RETRY || operation == Operation.NEWEST) {
            Futures.await(store.run(run)).ifPresent(found -> requireConfirmation(found, effects));
            retry(run, operation, by, effects);
        }
        boolean undoesBranches = operation == Operation.UNDO && undo(run, by);
        try {
            return Futures.await(gateway.operate(run, operation, by, effects));
        } catch (KontorException e) {
            // The parent may have no compensation of its own.
            if (undoesBranches && Code.WRONG_RUN_STATE.is(e.code())) {
                return RunState.CANCELLED;
            }
            throw e;
        }
    }

    // All are checked before any is retried. A member of a batch passes its retry on to the run that executes the
    // batch.
    private void requireConfirmation(RunWithSteps found, @Nullable Effects effects) {
        if (!RetryEffects.mayBeRetried(found.run())) {
            return;
        }
        RetryEffects.of(found, store, model.get()).require(found, effects);
        var batch = Stream.ofNullable(MergedRun.batchOf(found.run().result()))
                .filter(id -> !id.equals(found.run().id()));
        Stream.concat(Branches.toRetry(found.steps()).stream(), batch)
                .flatMap(id -> Futures.await(store.run(id)).stream())
                .forEach(other -> requireConfirmation(other, effects));
    }

    /** Returns the progress of the branches that a run waits for. */
    Progress progress(RunWithSteps parent, EachState state) {
        var open = new ArrayList<Open>();
        int step = parent.steps().reversed().stream()
                .filter(Branches::begin)
                .mapToInt(one -> one.index())
                .findFirst()
                .orElse(-1);
        for (int item : state.inFlight().stream().limit(NAMED).toList()) {
            runsOf(parent.run().id(), step, item)
                    .forEach(
                            run -> open.add(new Open(item, run.id(), run.state().word())));
        }
        return new Progress(Objects.requireNonNull(state.branches()).count(), state.completed(), state.failed(), open);
    }

    /** Retries the branches that have ended a run, and theirs. They continue from their own records. */
    private void retry(String parent, Operation operation, @Nullable String by, @Nullable Effects effects) {
        var runs = Futures.await(store.run(parent))
                .filter(found -> RunLifecycle.allows(found.run().state(), RunLifecycle.Input.RETRY))
                .map(found -> Branches.toRetry(found.steps()))
                .orElse(List.of());
        runs.forEach(run -> retry(run, operation, by, effects));
        operate(runs, operation, by, effects);
    }

    /**
     * Compensates the branches that a plain cancellation of their parent has left, and theirs. The parent no longer knows of them. Returns
     * whether there was any.
     */
    private boolean undo(String parent, @Nullable String by) {
        var runs = Futures.await(store.run(parent)).stream()
                .filter(found -> found.run().state() == RunState.CANCELLED)
                .flatMap(found -> of(parent, found.steps(), step -> step.outcome() == null).stream())
                .toList();
        long nested = runs.stream().filter(run -> undo(run, by)).count();
        return nested + operate(runs, Operation.UNDO, by, null) > 0;
    }

    /** Returns the ids of the branches that some of a run's steps have started. */
    List<String> of(String parent, List<StepRecord> steps, Predicate<StepRecord> wanted) {
        return steps.stream()
                .filter(step -> Branches.begin(step) && wanted.test(step))
                .flatMap(step -> IntStream.range(0, Branches.count(step))
                        .boxed()
                        .flatMap(item -> runsOf(parent, step.index(), item)))
                .map(RunBrief::id)
                .toList();
    }

    /** Whether a run that the store lists for a subject is about it. The row of a branch is the place of its item, and not an entity's id. */
    boolean isAbout(RunRecord run, @Nullable String subject) {
        return subject == null || subject.equals(run.subject()) || !isBranch(run);
    }

    /** Whether a run executes a branch. The message is read only if a row's id equals the number of its page, as a branch's does. */
    boolean isBranch(RunRecord run) {
        return run.message().endsWith("." + run.row())
                && Futures.await(store.message(run.source(), run.message()))
                        .map(logged -> EachPage.isBranch(logged.message()))
                        .orElse(true);
    }

    private Stream<RunBrief> runsOf(String parent, int step, int item) {
        return Futures.await(store.message(Message.RUNS, EachPage.id(parent, step, item))).stream()
                .flatMap(logged -> logged.runs().stream());
    }

    /** Returns the number of runs whose state has allowed the operation. */
    private int operate(List<String> runs, Operation operation, @Nullable String by, @Nullable Effects effects) {
        var answers = runs.stream()
                .map(run -> gateway.operate(run, operation, by, effects))
                .toList();
        int accepted = 0;
        for (var answer : answers) {
            try {
                Futures.await(answer);
                accepted++;
            } catch (KontorException e) {
                // The parent finds out itself about a branch that was retried, dismissed or deleted before.
                if (!Code.WRONG_RUN_STATE.is(e.code()) && !Code.NOT_FOUND.is(e.code())) {
                    throw e;
                }
            }
        }
        return accepted;
    }
}
