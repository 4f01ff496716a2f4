package kontor.kernel.shard.gates;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.GateEntry;
import kontor.kernel.flow.GateId;
import kontor.kernel.flow.GateSignal;
import kontor.kernel.flow.Gates;
import kontor.kernel.flow.MergedRun;
import kontor.kernel.flow.Notice;
import kontor.kernel.flow.Pass;
import kontor.kernel.flow.Pass.Status;
import kontor.kernel.flow.Routes;
import kontor.kernel.flow.RunKeys;
import kontor.kernel.flow.Stage;
import kontor.kernel.flow.TransactionRow;
import kontor.kernel.flow.TurnRow;
import kontor.kernel.guard.Guard;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.RuleModel;
import kontor.kernel.run.BatchSteps;
import kontor.kernel.run.Handover;
import kontor.kernel.run.PreviousAttempt;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.core.LoadedRun;
import kontor.kernel.shard.core.Outbox;
import kontor.kernel.shard.core.PendingReads;
import kontor.kernel.shard.core.ShardContext;
import org.jspecify.annotations.Nullable;

/** Flow control in a shard: takes its runs through their gates, and drives the gates that it owns. */
public final class Passes {
    /** The maximum number of gate decisions after one command; the rest follow later commands. */
    private static final int MAX_DECISIONS = 2_000;

    private final ShardContext context;
    private final Outbox outbox;
    private final PendingReads reads;
    private final Gates gates;
    private final AdmittedRuns admitted;
    private final Askers askers;
    private final PassTable passes;
    private final Debounces debounces;
    private final Notices notices;
    private @Nullable Instant timer;

    public Passes(
            ShardContext context,
            Outbox outbox,
            PendingReads reads,
            Gates gates,
            AdmittedRuns admitted,
            Askers askers,
            PassTable passes,
            Debounces debounces,
            Notices notices) {
        this.context = context;
        this.outbox = outbox;
        this.reads = reads;
        this.gates = gates;
        this.admitted = admitted;
        this.askers = askers;
        this.passes = passes;
        this.debounces = debounces;
        this.notices = notices;
    }

    // --- entering

    /** Whether a run that is about to execute has to pass gates. */
    public boolean controls(RunRecord run, @Nullable RuleModel rule) {
        return rule != null && (rule.flow().hasGates() || isDraining(run, rule));
    }

    // A rule has lost its options while runs wait for their turn: new ones stay behind them.
    private boolean isDraining(RunRecord run, RuleModel rule) {
        return !gates.isEmpty() && gates.has(GateId.turn(context.model(), rule.name(), run.subject()));
    }

    /** Whether a run may execute now. If not, it is queued, and is read again when it may. */
    public boolean admits(LoadedRun loaded, boolean isNew, boolean lacksMemory, Instant now, Out out) {
        var pass = passes.of(loaded.run.id());
        var rule = context.model().rule(loaded.run.rule());
        var status = pass == null || lacksSharedPermits(pass, rule) ? Status.SUSPENDED : pass.status();
        if (status == Status.EXECUTING || status == Status.QUEUED || status == Status.ENDING) {
            return status == Status.EXECUTING && !givesWayWhilePaused(loaded, now, out);
        }
        if (pass == null
                || status != Status.ADMITTED
                || (rule != null && !Routes.isCurrent(pass, context.model(), rule, loaded.run))) {
            admitted.remove(loaded.run.id());
            askers.remove(loaded.run.id());
            var older = pass == null ? null : pass.supersedes();
            pass = passes.advance(plan(loaded, pass, rule, isNew, now, out).superseding(older), now, out);
        }
        if (pass.status() != Status.ADMITTED) {
            return false;
        }
        if (yieldsToCancellation(loaded.run, pass, now, out)) {
            return false;
        }
        if (context.pauses().isPaused(loaded.run.rule())) {
            setAside(pass, now, out);
            return false;
        }
        if (lacksMemory || context.pauses().holds(loaded.run.rule())) {
            // Its permits stay unused. A throttle would otherwise give out more, and all those runs would start
            // together.
            passes.due(pass, out);
            return false;
        }
        var kept = pass.route().stream().filter(stage -> stage.period() == null).toList();
        passes.release(pass, kept, true, now, out);
        passes.save(pass.holding(kept, Status.EXECUTING), out);
        return true;
    }

    private boolean sharesLimits(Pass pass) {
        return context.model().rule(pass.rule()) instanceof RuleModel rule
                && rule.flow().group() != null;
    }

    /** Returns whether a job is about to cancel an admitted run. It then stays in the store, and others get its permits. */
    public boolean yieldsToCancellation(RunRecord run, Pass pass, Instant now, Out out) {
        boolean yields = context.pauses().setsAside(run);
        if (yields) {
            returnLimits(pass, now, out);
            reads.defer(run.id());
        }
        return yields;
    }

    // Other rules must not wait for its permits.
    private void setAside(Pass pass, Instant now, Out out) {
        if (sharesLimits(pass)) {
            returnLimits(pass, now, out);
        } else {
            passes.save(pass, out);
            admitted.remove(pass.run());
        }
        reads.defer(pass.run());
    }

    /** Leaves an admitted run only its turn. Its route is then not current, so it passes its limits again before it executes. */
    public void returnLimits(Pass pass, Instant now, Out out) {
        keepOnlyTurn(pass, Status.ADMITTED, now, out);
        admitted.remove(pass.run());
    }

    private void keepOnlyTurn(Pass pass, Status next, Instant now, Out out) {
        var kept = pass.route().stream().filter(stage -> stage.gate().isTurn()).toList();
        passes.release(pass, kept, false, now, out);
        passes.save(pass.holding(kept, next), out);
    }

    /** Takes the permits of shared limits from a run that a pause has stopped, and returns whether it had any. */
    public boolean givesWayWhilePaused(LoadedRun loaded, Instant now, Out out) {
        if (passes.of(loaded.run.id()) instanceof Pass pass
                && sharesLimits(pass)
                && context.pauses().isPaused(pass.rule())) {
            setAside(pass.continuing(loaded.soFar().wordAtGate()), now, out);
            return true;
        }
        return false;
    }

    private Pass plan(
            LoadedRun loaded, @Nullable Pass before, @Nullable RuleModel rule, boolean isNew, Instant now, Out out) {
        var run = loaded.run;
        var route = new ArrayList<Stage>();
        if (before != null) {
            route.addAll(before.holdsTurn() ? before.route().subList(0, 1) : List.of());
            passes.release(before, route, false, now, out);
        }
        int held = route.size();
        var throttled = isNew || !loaded.previous.isClean();
        if (before != null && before.status() == Status.ADMITTED) {
            throttled = before.terms().throttled();
        }
        throttled &= loaded.compensationMarker() == null && !run.isCancelling();
        var exclusive = rule == null
                ? before != null && before.terms().exclusive()
                : rule.flow().exclusive();
        var terms = new Pass.Terms("", 0, null, loaded.soFar().wordAtGate(), throttled, exclusive);
        if (rule == null) {
            return Pass.queued(run, route, held, terms);
        }
        RunKeys keys;
        try {
            keys = isNew
                    ? RunKeys.of(context.model(), rule, loaded.message, context.guard())
                    : RunKeys.orDefault(context.model(), rule, loaded.message, context.guard());
        } catch (Guard.Failure e) {
            return new Pass(run.id(), run.rule(), List.of(), 0, Status.ENDING, terms, RunKeys.error(e));
        }
        if (held == 0 && Routes.needsTurn(rule, run)) {
            route.add(Routes.turn(context.model(), rule, keys));
        }
        var limits = Routes.limits(context.model(), rule, keys, throttled);
        route.addAll(limits);
        var item = isNew && run.row() == null ? Routes.item(rule, loaded.message) : null;
        var entry = isNew && Handover.passesTurn(loaded.steps)
                ? Pass.Entry.CONTINUES
                : item != null && rule.flow().openRuns().areJoined() ? Pass.Entry.JOINS : null;
        terms = new Pass.Terms(
                Routes.lane(limits, run), keys.priority(), item, terms.start(), throttled, exclusive, entry);
        return Pass.queued(run, List.copyOf(route), held, terms);
    }

    /** Lets a new run end with an error, without executing. */
    public void fail(RunRecord run, Outcome.Refused error, Out out) {
        var terms = new Pass.Terms("", 0, null, PreviousAttempt.NONE.wordAtGate(), false, false);
        passes.due(Pass.queued(run, List.of(), 0, terms).ending(error), out);
    }

    // --- commands

    /** Tells the run that waits for the answer of a queued run: it may hold the very permit that this one needs. */
    public void queued(LoadedRun loaded, Instant now, Out out) {
        var rule = loaded.message.replyTo() == null ? null : context.model().rule(loaded.run.rule());
        if (rule != null && rule.answers() && Askers.needsPermits(rule)) {
            tellAsker(loaded, now, out);
        }
    }

    public void tellAsker(LoadedRun loaded, Instant now, Out out) {
        var asker = loaded.message.replyTo();
        if (asker != null) {
            outbox.signal(asker.shard(), new GateSignal.Yield(asker.run(), asker.step()), now, out);
        }
        tellParent(loaded, now, out);
    }

    /**
     * Tells the parent of a branch that the branch waits. Branches pass no gates: they work under the permits of their
     * parent, and a branch may wait for the very run that these keep out.
     */
    public void tellParent(LoadedRun loaded, Instant now, Out out) {
        var rule = EachPage.isBranch(loaded.message) ? context.model().ruleOf(loaded.run) : null;
        if (rule != null && rule.flow().hasGates()) {
            var page = Objects.requireNonNull(EachPage.in(loaded.message));
            outbox.signal(page.shard(), new GateSignal.Yield(page.parent(), page.step()), now, out);
        }
    }

    /** Releases the permits of a run that waits for its branches. */
    public void waitsForBranches(Pass pass, Instant now, Out out) {
        if (pass.status() == Status.EXECUTING) {
            rest(pass, Status.SUSPENDED, now, out);
        }
    }

    /** Takes the permits of shared limits from a run whose branches a pause holds. It keeps its turn. */
    public void waitsForPausedBranches(Pass pass, Instant now, Out out) {
        if (pass.status() == Status.EXECUTING
                && context.pauses().isPaused(pass.rule())
                && sharesLimits(pass)
                && holdsLimits(pass)) {
            keepOnlyTurn(pass, Status.EXECUTING, now, out);
        }
    }

    private static boolean holdsLimits(Pass pass) {
        return pass.route().stream().anyMatch(stage -> !stage.gate().isTurn());
    }

    /** Whether a run has lost its permits in that way, and has to queue for them again. */
    private boolean lacksSharedPermits(Pass pass, @Nullable RuleModel rule) {
        return pass.status() == Status.EXECUTING
                && rule != null
                && rule.flow().limits().stream().anyMatch(limit -> limit.period() == null)
                && sharesLimits(pass)
                && !holdsLimits(pass);
    }

    /** Whether a run has to give up its permits while it waits for an answer. If so, it keeps its turn for a while. */
    public boolean makesWay(Pass pass, Instant now) {
        var isInTheWay = Askers.isInTheWay(pass, context.model());
        if (isInTheWay) {
            askers.add(pass.run(), now);
        }
        return isInTheWay;
    }

    // --- leaving

    /**
     * Releases the permits of a run that has left memory in this state, except a turn that it may keep.
     *
     * @param resting its status, unless it has ended
     */
    public void left(RunRecord run, Status resting, Instant now, Out out) {
        var pass = passes.of(run.id());
        if (pass == null) {
            return;
        }
        admitted.remove(run.id());
        if (run.state().ended()) {
            if (pass.supersedes() != null) {
                debounces.ended(run, pass.supersedes(), now, out);
            }
            // It may have handed on its turn.
            passes.drop(Objects.requireNonNullElse(passes.of(run.id()), pass), now, out);
        } else if (run.state() == RunState.BLOCKED) {
            releaseAll(pass, now, out);
        } else {
            rest(pass, resting, now, out);
        }
    }

    private void rest(Pass pass, Status resting, Instant now, Out out) {
        if (keepsTurn(pass, resting)) {
            keepOnlyTurn(pass, resting, now, out);
        } else {
            releaseAll(pass, now, out);
        }
    }

    // A run that has superseded another keeps its pass until it ends.
    private void releaseAll(Pass pass, Instant now, Out out) {
        if (pass.supersedes() == null) {
            passes.drop(pass, now, out);
        } else {
            passes.release(pass, List.of(), false, now, out);
            passes.save(pass.holding(List.of(), Status.SUSPENDED), out);
        }
    }

    private boolean keepsTurn(Pass pass, Status resting) {
        var rule = context.model().rule(pass.rule());
        if (!pass.holdsTurn() || rule == null) {
            return pass.holdsTurn() && pass.terms().exclusive();
        }
        return rule.flow().exclusive()
                || (rule.keepsOrder() && resting != Status.SUSPENDED)
                || askers.keepsTurn(pass.run());
    }

    // --- signals

    public void admit(GateSignal.Admit admit, Instant now, Out out) {
        var pass = passes.queuedPass(admit.run());
        if (pass != null && !admit.batch().isEmpty()) {
            out.event(new ShardEvent.Stepped(pass.run(), List.of(BatchSteps.members(admit.batch(), now))));
            reads.changed(pass.run());
        }
        if (pass != null) {
            if (pass.terms().entry() == Pass.Entry.JOINS) {
                passes.joining().admitted(pass, now, out);
                reads.changed(pass.run());
            }
            passes.next(
                    (admit.supersedes() == null ? pass : pass.superseding(admit.supersedes())).advanced(), now, out);
        } else {
            debounces.cancel(admit.supersedes(), now, out);
            admit.batch().stream()
                    .skip(1)
                    .forEach(member -> outbox.signal(member.shard(), new GateSignal.Requeue(member.run()), now, out));
        }
    }

    /** Completes the queued runs of the events that a run has received while it has their turn. */
    public void received(String run, List<String> messages, Instant now, Out out) {
        if (!messages.isEmpty() && passes.of(run) instanceof Pass holder && holder.holdsTurn()) {
            for (var message : messages) {
                if (passes.joining().received(holder.route().getFirst().gate(), message, context.model(), out)
                        instanceof Pass joined) {
                    passes.release(joined, List.of(), false, now, out);
                    passes.due(joined.ending(new Outcome.Done(MergedRun.joined(run))), out);
                }
            }
        }
    }

    /** Ends a queued run whose message another run has taken over. */
    public void absorb(GateSignal.Absorb absorb, Out out) {
        var pass = passes.queuedPass(absorb.run());
        if (pass != null) {
            var result = absorb.batched() ? MergedRun.batchedInto(absorb.by()) : MergedRun.supersededBy(absorb.by());
            passes.due(pass.ending(new Outcome.Done(result)), out);
        }
    }

    public void requeue(String run, Instant now, Out out) {
        var pass = passes.queuedPass(run);
        if (pass != null) {
            passes.next(pass, now, out);
        }
    }

    // --- the shard's life

    public void recover(List<FlowRow> rows, Instant now, Out out) {
        passes.joining().recover(rows);
        for (var row : rows) {
            switch (row) {
                case GateEntry entry -> gates.recover(entry);
                case Notice notice -> notices.recover(notice);
                case TransactionRow _,
                        TurnRow _,
                        FlowRow.Visiting _,
                        FlowRow.Overtaking _,
                        FlowRow.Cancellable _,
                        FlowRow.UnwantedCommand _ -> {
                    // Other parts recover these.
                }
                case Pass pass -> {
                    passes.recover(pass);
                    if (pass.status() == Status.ASKING) {
                        askers.add(pass.run(), now);
                    }
                }
            }
        }
        review(now, out);
    }

    /** Applies changed rules: a suspended or retrying run releases a turn that it may no longer keep. */
    public void review(Instant now, Out out) {
        gates.review();
        passes.all().forEach(pass -> review(pass, now, out));
    }

    private void review(@Nullable Pass pass, Instant now, Out out) {
        if (pass != null && pass.rests() && pass.holdsTurn() && !keepsTurn(pass, pass.status())) {
            releaseAll(pass, now, out);
            out.boundary();
        }
    }

    public void timerFired() {
        timer = null;
    }

    /** After each command: the gates decide, and admitted runs are read. */
    public void proceed(Instant now, Out out) {
        notices.read(out);
        if (gates.isEmpty() && passes.isEmpty()) {
            return;
        }
        askers.takeDue(now).forEach(run -> review(passes.of(run), now, out));
        var host = passes.host(now, out);
        for (int i = 0;
                i < MAX_DECISIONS && (gates.step(context.model(), now, host) || debounces.step(now, out));
                i++) {
            out.boundary();
        }
        setTimer(gates.nextDue(), out);
        setTimer(askers.nextDue(), out);
        admitted.read(context.pauses().holdsAll(), out);
    }

    private void setTimer(@Nullable Instant due, Out out) {
        if (due != null && (timer == null || due.isBefore(timer))) {
            timer = due;
            out.effect(new Effect.GateTimer(due));
        }
    }

    public boolean needsNudge() {
        return gates.isBusy();
    }
}
