package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.concurrent.Callable;
import kontor.kernel.message.Ids;
import kontor.kernel.port.CallAttempt;
import kontor.kernel.port.Doubt;
import kontor.kernel.run.Doubts;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Ticket;
import org.jspecify.annotations.Nullable;

/** Records the attempts of a call that changes something outside, and tells each what the earlier ones may have done. */
public final class CallAttempts {
    private final RunRecord run;
    private final RunHost host;
    private final RunJournal journal;
    private final AbandonedCalls abandoned;

    CallAttempts(Ticket ticket, RunHost host, RunJournal journal) {
        this.run = ticket.run();
        this.host = host;
        this.journal = journal;
        this.abandoned = new AbandonedCalls(ticket.steps());
    }

    /** Notes the call that the body has begun, and returns the open step of a compensated pass that it replaces. */
    @Nullable
    StepRecord replaced(String target) {
        return journal.compensations().isCompensating() ? null : abandoned.next(target, journal.hash());
    }

    /** An attempt that is recorded. */
    @FunctionalInterface
    interface Begun {
        /** Calls the connector. If that gives no result, what it has reported is kept with the step. */
        JsonNode make(Callable<JsonNode> call) throws Exception;
    }

    /** Records that the current step makes an attempt, as if that were never to end. */
    Begun begin(
            String key, JsonNode request, @Nullable StepRecord before, @Nullable StepRecord replaced, Instant began) {
        var now = before == null ? began : host.clock();
        var recorded = before == null ? null : Doubts.recorded(before);
        journal.addOpen(
                recorded == null ? request : Doubts.in(request, recorded.cutOffAt(now)), began, attempts(before));
        journal.flush();
        var first = replaced == null ? began : replaced.startedAt();
        // The call of a batch may have begun in the run of another of its messages.
        var earliest = first.isBefore(run.startedAt()) ? first : run.startedAt();
        var attempt = new CallAttempt(
                key,
                new CallAttempt.Times(earliest, first, now),
                recorded == null ? unrecorded(key, before, replaced) : recorded,
                CallAttempt.PURPOSE.isBound() ? CallAttempt.PURPOSE.get() : null);
        return call -> {
            try {
                return ScopedValue.where(CallAttempt.CURRENT, attempt).call(call::call);
            } catch (Exception e) {
                if (attempt.hasReport()) {
                    journal.addOpen(Doubts.in(request, attempt.doubt()), began, attempts(before));
                }
                throw e;
            }
        };
    }

    private @Nullable Doubt unrecorded(String key, @Nullable StepRecord before, @Nullable StepRecord replaced) {
        var left = replaced == null
                ? null
                : Doubts.of(replaced, Ids.ofStep(run.id(), replaced.index(), replaced.target()));
        if (left != null && left.isOpen()) {
            return before == null ? left : left.cutOffAt(before.startedAt());
        }
        return before == null ? null : Doubts.of(before, key);
    }

    public static int attempts(@Nullable StepRecord before) {
        return before == null ? 1 : before.attempts() + 1;
    }
}
