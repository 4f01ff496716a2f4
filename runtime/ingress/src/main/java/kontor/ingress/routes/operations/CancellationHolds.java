package kontor.ingress.routes.operations;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import kontor.kernel.job.RunJob;
import kontor.kernel.message.Wire;
import kontor.kernel.port.Gateway;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.NodePause;
import kontor.kernel.port.RulePauses;

/** Keeps the runs that a job cancels from starting meanwhile. Each cancellation frees a turn or a permit, which the next run would use. */
record CancellationHolds(Gateway gateway) {
    /** Later runs do not wait for the job. This allows for the clocks of other nodes. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    /** Returns when no node starts a run that the job selects. */
    void place(RunJob job) {
        var request = job.request();
        var cancels = request.operation() == Operation.CANCEL || request.operation() == Operation.UNDO;
        if (cancels && request.purge() == null && !gateway.nodePause().equals(NodePause.NONE)) {
            var selection = Wire.tree(request.selection().asHold(job.startedAt().plus(MARGIN)));
            gateway.nodePause().changeRules(pauses -> pauses.cancelling(job.id(), selection));
        }
    }

    /** Lets the remaining runs of the jobs continue that have ended. */
    void lift(Supplier<List<RunJob>> jobs) {
        // A job is stored before its hold, so the holds are read first.
        var over = new HashSet<>(gateway.nodePause().rules().cancellations().keySet());
        if (!over.isEmpty()) {
            jobs.get().stream().filter(RunJob::active).forEach(job -> over.remove(job.id()));
        }
        if (!over.isEmpty()) {
            gateway.nodePause().changeRules(pauses -> without(pauses, over));
        }
    }

    private static RulePauses without(RulePauses pauses, Set<String> jobs) {
        var left = pauses;
        for (var job : jobs) {
            left = left.cancelling(job, null);
        }
        return left;
    }
}
