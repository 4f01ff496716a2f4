package kontor.kernel.run;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import kontor.kernel.message.Message;
import kontor.kernel.run.WaitSteps.Limit;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.step.BranchSteps;
import kontor.sdk.KontorException;
import kontor.sdk.Lambdas.Task;
import kontor.sdk.Unless;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * {@code scope} as two branches, of which the first to end stops the other: the body, and one that waits for the cancellation. That one may be slow, so the
 * body also looks for the cancellation whenever it starts or wakes.
 */
final class ScopeSteps {
    /** Whether the body may have made a write that is not recorded. */
    private final boolean isInterrupted;

    private final RunHost host;
    private final Steps steps;
    private final WaitCases cases;
    private final WaitSteps waits;
    private final BranchSteps branches;

    ScopeSteps(Ticket ticket, RunHost host, Steps steps, WaitCases cases, WaitSteps waits, BranchSteps branches) {
        this.isInterrupted = ticket.interrupted();
        this.host = host;
        this.steps = steps;
        this.cases = cases;
        this.waits = waits;
        this.branches = branches;
    }

    /** The limit is null if only messages cancel the body. */
    boolean scope(Unless unless, @Nullable Limit limit, Task body) {
        var all = cases.of(unless);
        var taken = steps.seen().takenSoFar();
        Predicate<Message> counts = message -> !taken.contains(message.id())
                && (limit == null || !Limit.at(limit.until().due()).excludes(message.accepted()));
        if ((!all.isEmpty() && waits.takeArrived(all, (_, message) -> counts.test(message)))
                || (limit != null && limit.until().asked().isBefore(steps.now()))) {
            return false;
        }
        Task guarded = () -> {
            var stored = all.stream().map(cases::waitingOf).toList();
            steps.journal()
                    .stopIf(() -> host.hasStore()
                            && (isOver(limit)
                                    || stored.stream()
                                            .anyMatch(wait -> cases.arrived(wait)
                                                    .filter(counts)
                                                    .isPresent())));
            if (steps.journal().recordedAt(steps.journal().next()) == null && !isInterrupted) {
                steps.journal().requireNotCancelled();
            }
            runUnlessCancelled(body);
        };
        Task watcher = () -> {
            if (!all.isEmpty()) {
                var _ = waits.first(all, limit, UnaryOperator.identity(), _ -> true);
            } else if (limit != null) {
                steps.sleep(limit.until());
            }
        };
        return branches.scope(
                body, all.isEmpty() && limit == null ? List.of(guarded) : List.of(guarded, watcher), () -> {
                    if (!all.isEmpty()) {
                        var _ = waits.takeArrived(all, (_, message) -> counts.test(message));
                    }
                });
    }

    private void runUnlessCancelled(Task body) throws Exception {
        try {
            body.run();
        } catch (KontorException error) {
            // Its branches and rows look for the cancellation too, and may have ended because of it.
            if (Code.BRANCHES_FAILED.is(error.code()) || Code.ROWS_FAILED.is(error.code())) {
                steps.journal().requireNotCancelled();
            }
            throw error;
        }
        steps.journal().requireNotCancelled();
    }

    private boolean isOver(@Nullable Limit limit) {
        return limit != null && host.clock().isAfter(limit.until().due());
    }
}
