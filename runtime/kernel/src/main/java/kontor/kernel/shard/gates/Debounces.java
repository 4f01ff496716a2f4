package kontor.kernel.shard.gates;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import kontor.kernel.flow.GateSignal.Leave;
import kontor.kernel.flow.GateSignal.Settle;
import kontor.kernel.flow.GateSignal.Settle.Fate;
import kontor.kernel.flow.GateSignal.Supersede;
import kontor.kernel.flow.Pass.Status;
import kontor.kernel.flow.Superseded;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.run.PreviousAttempt;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.core.Outbox;
import kontor.kernel.shard.core.ShardContext;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The superseded runs of a shard. Each waits for the end of the run in its place, and passes the news on to its own predecessor. */
public final class Debounces {
    private final ShardContext context;
    private final Outbox outbox;
    private final PassTable passes;

    /** The error of a run that is {@link Status#DROPPED}. */
    public static final Refused DROPPED = new Refused(
            Code.SUPERSEDED_IN_VAIN,
            "a newer message replaced it, and that run did not complete; look at the run that its result names");

    /** Runs that can pass the news on before they are read. Without this, a long chain would take a read for each link. */
    private final Deque<String> settled = new ArrayDeque<>();

    public Debounces(ShardContext context, Outbox outbox, PassTable passes) {
        this.context = context;
        this.outbox = outbox;
        this.passes = passes;
    }

    public void supersede(Supersede signal, Instant now, Out out) {
        var pass = passes.of(signal.run());
        if (pass != null && pass.status() == Status.QUEUED) {
            passes.save(pass.supersededBy(signal.by()).superseding(signal.supersedes()), out);
        } else {
            cancel(signal.supersedes(), now, out);
        }
    }

    /** Cancels the predecessor of a run that was cancelled before it knew of it. */
    void cancel(@Nullable Superseded older, Instant now, Out out) {
        if (older != null) {
            send(older, Fate.IS_CANCELLED, null, null, now, out);
        }
    }

    /** Tells the predecessor of a run that has ended. */
    void ended(RunRecord run, Superseded older, Instant now, Out out) {
        var code = run.error() == null ? "" : run.error().code();
        if (Code.PERSON_FORGOTTEN.is(code) || Code.FORGOTTEN_WITH_WORK_LEFT.is(code)) {
            send(older, Fate.EXECUTES, run.id(), passes.takeTurn(run.id()), now, out);
        } else {
            send(
                    older,
                    run.state() == RunState.COMPLETED ? Fate.COMPLETES : Fate.IS_CANCELLED,
                    run.id(),
                    null,
                    now,
                    out);
        }
    }

    private void send(Superseded older, Fate fate, @Nullable String by, @Nullable Leave turn, Instant now, Out out) {
        outbox.signal(older.gate().shard(context.shards()), new Settle(older, fate, by, turn), now, out);
    }

    public void settle(Settle signal, Instant now, Out out) {
        if (signal.to().shard() != context.shard()) {
            outbox.signal(signal.to().shard(), signal, now, out);
            return;
        }
        var pass = passes.of(signal.to().run());
        if (pass != null && pass.status() == Status.SUPERSEDED) {
            if (signal.fate() == Fate.EXECUTES) {
                // As a retry, it looks for a newer message that has run meanwhile.
                passes.next(pass.reinstated(PreviousAttempt.FAILED.wordAtGate()), now, out);
            } else {
                var named = signal.by() == null ? pass : pass.supersededBy(signal.by());
                passes.due(named.in(signal.fate() == Fate.COMPLETES ? Status.ENDING : Status.DROPPED), out);
                settled.add(pass.run());
            }
        }
        if (signal.turn() != null) {
            passes.release(signal.turn(), now, out);
        }
    }

    /** Passes the news of one run on; returns false if there is none. */
    boolean step(Instant now, Out out) {
        var run = settled.poll();
        var pass = run == null ? null : passes.of(run);
        if (pass != null && pass.supersedes() != null) {
            passes.save(pass.superseding(null), out);
            var fate = pass.status() == Status.ENDING ? Fate.COMPLETES : Fate.IS_CANCELLED;
            send(pass.supersedes(), fate, pass.run(), null, now, out);
        }
        return run != null;
    }
}
