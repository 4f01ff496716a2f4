package kontor.kernel.shard;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import kontor.kernel.flow.FlowFigures;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.GateEntry;
import kontor.kernel.flow.GateId;
import kontor.kernel.flow.GateSignal;
import kontor.kernel.flow.Gates;
import kontor.kernel.flow.Notice;
import kontor.kernel.flow.Pass;
import kontor.kernel.flow.Pass.Status;
import kontor.kernel.flow.Routes;
import kontor.kernel.flow.RunKeys;
import kontor.kernel.flow.Stage;
import kontor.kernel.guard.Guard;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.run.BatchSteps;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.LoadedRun.Start;
import kontor.kernel.shard.RunLifecycle.Input;
import kontor.kernel.shard.ShardMachine.Settings;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import org.jspecify.annotations.Nullable;

/**
 * Flow control in a shard: takes its runs through their gates, and drives the gates that it owns. A pass, the run's state and
 * the signal to the gate always change in one record, so no crash can separate them.
 */
final class Passes {
    /** The name of the gates' timer among those of the schedules. No rule has it. */
    static final String TIMER = "flow control";

    /** The maximum number of gate decisions after one command; the rest follow later commands. */
    private static final int MAX_DECISIONS = 2_000;

    private final Settings settings;
    private final Supplier<Model> model;
    private final Outbox outbox;
    private final Runs runs;
    private final Gates gates = new Gates();
    private final AdmittedRuns admitted;
    private final Debounces debounces;
    private final Askers askers = new Askers();
    private final Map<String, Pass> passes = new LinkedHashMap<>();
    private final Map<String, Long> queued = new HashMap<>();
    private Instant now = Instant.EPOCH;
    private @Nullable Instant timer;

    Passes(Settings settings, Supplier<Model> model, Outbox outbox, Runs runs) {
        this.settings = settings;
        this.model = model;
        this.outbox = outbox;
        this.runs = runs;
        this.admitted = new AdmittedRuns(runs.suspended());
        this.debounces = new Debounces(settings, this);
    }

    /** Sets the time of the decisions that follow. */
    void at(Instant time) {
        now = time;
    }

    Instant now() {
        return now;
    }

    // --- entering

    /** Whether a run that is about to execute has to pass gates. */
    boolean controls(RunRecord run, @Nullable RuleModel rule) {
        return rule != null && (rule.flow().hasGates() || isDraining(run, rule));
    }

    // A rule has lost its options while runs wait for their turn: new ones stay behind them.
    private boolean isDraining(RunRecord run, RuleModel rule) {
        return !gates.isEmpty() && gates.has(GateId.turn(model.get(), rule.name(), run.subject()));
    }

    boolean has(String run) {
        return !passes.isEmpty() && passes.containsKey(run);
    }

    @Nullable
    Pass of(String run) {
        return passes.get(run);
    }

    /** Whether a run may execute now. If not, it is queued, and is read again when it may. */
    boolean admits(LoadedRun loaded, boolean isNew, Out out) {
        var pass = passes.get(loaded.run.id());
        var rule = model.get().rule(loaded.run.rule());
        var status = pass == null ? Status.SUSPENDED : pass.status();
        if (status == Status.EXECUTING || status == Status.QUEUED || status == Status.ENDING) {
            return status == Status.EXECUTING;
        }
        if (pass == null
                || status != Status.ADMITTED
                || (rule != null && !Routes.isCurrent(pass, model.get(), rule, loaded.run))) {
            admitted.remove(loaded.run.id());
            askers.remove(loaded.run.id());
            var older = pass == null ? null : pass.supersedes();
            pass = advance(plan(loaded, pass, rule, isNew, out).superseding(older), out);
        }
        if (pass.status() != Status.ADMITTED) {
            return false;
        }
        var kept = pass.route().stream().filter(stage -> stage.period() == null).toList();
        release(pass, kept, true, out);
        save(pass.holding(kept, Status.EXECUTING), out);
        return true;
    }

    private Pass plan(LoadedRun loaded, @Nullable Pass before, @Nullable RuleModel rule, boolean isNew, Out out) {
        var run = loaded.run;
        var route = new ArrayList<Stage>();
        if (before != null) {
            route.addAll(before.holdsTurn() ? before.route().subList(0, 1) : List.of());
            release(before, route, false, out);
        }
        int held = route.size();
        var throttled = isNew || loaded.start != Start.FIRST;
        if (before != null && before.status() == Status.ADMITTED) {
            throttled = before.terms().throttled();
        }
        var exclusive = rule == null
                ? before != null && before.terms().exclusive()
                : rule.flow().exclusive();
        var terms = new Pass.Terms("", 0, null, loaded.start.name(), throttled, exclusive);
        if (rule == null) {
            return Pass.queued(run, route, held, terms);
        }
        RunKeys keys;
        try {
            keys = isNew
                    ? RunKeys.of(model.get(), rule, loaded.message, runs.guard())
                    : RunKeys.orDefault(model.get(), rule, loaded.message, runs.guard());
        } catch (Guard.Failure e) {
            return new Pass(run.id(), run.rule(), List.of(), 0, Status.ENDING, terms, RunKeys.error(e));
        }
        if (held == 0 && Routes.needsTurn(rule, run)) {
            route.add(Routes.turn(model.get(), rule, keys));
        }
        var limits = Routes.limits(model.get(), rule, keys, throttled);
        route.addAll(limits);
        var item = isNew && run.row() == null ? Routes.item(rule, loaded.message) : null;
        terms = new Pass.Terms(Routes.lane(limits, run), keys.priority(), item, terms.start(), throttled, exclusive);
        return Pass.queued(run, List.copyOf(route), held, terms);
    }

    /** Lets a new run end with an error, without executing. */
    void fail(RunRecord run, Outcome.Refused error, Out out) {
        var terms = new Pass.Terms("", 0, null, Start.FIRST.name(), false, false);
        due(Pass.queued(run, List.of(), 0, terms).ending(error), out);
    }

    /**
     * Takes the permits that are free on this shard, and requests the next one. The caller saves a pass that has all
     * its permits.
     */
    private Pass advance(Pass from, Out out) {
        if (from.status() == Status.ENDING) {
            return due(from, out);
        }
        var pass = from;
        while (pass.held() < pass.route().size()) {
            var request = pass.request(settings.shard());
            int owner = request.stage().gate().shard(settings.shards());
            if (owner != settings.shard() || !gates.tryEnter(request, model.get(), now, new GateHost(out))) {
                save(pass, out);
                send(owner, new GateSignal.Enter(request), out);
                return pass;
            }
            pass = pass.advanced();
        }
        return pass.in(Status.ADMITTED);
    }

    /** Saves the pass of a run that is to be read from the store. */
    Pass due(Pass pass, Out out) {
        save(pass, out);
        admitted.add(pass.run(), pass.ends());
        return pass;
    }

    /** Continues a run that was read because it has passed its gates. Returns false for any other run. */
    boolean resumes(ActiveRun active, Out out) {
        var run = active.run();
        var pass = passes.isEmpty() ? null : passes.get(run.id());
        if (pass != null && pass.status() == Status.ADMITTED) {
            runs.suspended()
                    .resume(
                            active,
                            run.starting(run.attempts(), run.fingerprint()),
                            Start.valueOf(pass.terms().start()),
                            out);
            return true;
        }
        if (pass != null && pass.ends()) {
            // Its wait at the gate is over, and it ends without executing.
            var running = run.starting(run.attempts(), run.fingerprint());
            var loaded = new LoadedRun(running, active.message(), active.steps(), Start.FIRST);
            var error = pass.end() instanceof Outcome.Refused refused ? refused : null;
            var value = pass.end() instanceof Outcome.Done(var done) ? done : null;
            if (pass.status() == Status.DROPPED) {
                runs.end(loaded, Input.CANCEL, Debounces.DROPPED, value, now, out);
            } else {
                runs.end(loaded, error == null ? Input.COMPLETE : Input.FAIL, error, value, now, out);
            }
            return true;
        }
        return false;
    }

    /** Reads an admitted run again, after an operation has consumed its read. */
    void reloadIfDue(String run, Out out) {
        var pass = passes.get(run);
        if (pass != null && (pass.status() == Status.ADMITTED || pass.ends())) {
            runs.suspended().load(run, out);
        }
    }

    // --- commands

    /** Tells the run that waits for the answer of a queued run: it may hold the very permit that this one needs. */
    void queued(LoadedRun loaded, Out out) {
        var rule = loaded.message.replyTo() == null ? null : model.get().rule(loaded.run.rule());
        if (rule != null && rule.answers() && Askers.needsPermits(rule)) {
            tellAsker(loaded, out);
        }
    }

    private void tellAsker(LoadedRun loaded, Out out) {
        var asker = loaded.message.replyTo();
        if (asker != null) {
            send(asker.shard(), new GateSignal.Yield(asker.run(), asker.step()), out);
        }
        tellParent(loaded, out);
    }

    /**
     * Tells the parent of a branch that the branch waits. Branches pass no gates: they work under the permits of their
     * parent, and a branch may wait for the very run that these keep out.
     */
    void tellParent(LoadedRun loaded, Out out) {
        var rule = EachPage.isBranch(loaded.message) ? model.get().ruleOf(loaded.run) : null;
        if (rule != null && rule.flow().hasGates()) {
            var page = Objects.requireNonNull(EachPage.in(loaded.message));
            send(page.shard(), new GateSignal.Yield(page.parent(), page.step()), out);
        }
    }

    private void giveWay(String run, int step, Out out) {
        var pass = passes.get(run);
        if (pass != null
                && pass.status() == Status.EXECUTING
                && runs.eachSteps().hasBranches(run, step)) {
            rest(pass, Status.SUSPENDED, out);
        }
        var loaded = runs.find(run);
        if (loaded == null || !loaded.waitsAt(step)) {
            return;
        }
        if (pass != null && Askers.isInTheWay(pass, model.get())) {
            askers.add(run, now);
            runs.suspendAsking(loaded, step, now, out);
        }
        tellAsker(loaded, out);
    }

    // --- leaving

    /**
     * Releases the permits of a run that has left memory in this state, except a turn that it may keep.
     *
     * @param resting its status, unless it has ended
     */
    void left(RunRecord run, Status resting, Out out) {
        var pass = passes.isEmpty() ? null : passes.get(run.id());
        if (pass == null) {
            return;
        }
        admitted.remove(run.id());
        if (run.state().ended()) {
            if (pass.supersedes() != null) {
                debounces.ended(run, pass.supersedes(), out);
            }
            // It may have handed on its turn.
            drop(passes.getOrDefault(run.id(), pass), out);
        } else if (run.state() == RunState.BLOCKED) {
            releaseAll(pass, out);
        } else {
            rest(pass, resting, out);
        }
    }

    private void rest(Pass pass, Status resting, Out out) {
        if (keepsTurn(pass, resting)) {
            var turn = List.of(pass.route().getFirst());
            release(pass, turn, false, out);
            save(pass.holding(turn, resting), out);
        } else {
            releaseAll(pass, out);
        }
    }

    // A run that has superseded another keeps its pass until it ends.
    private void releaseAll(Pass pass, Out out) {
        if (pass.supersedes() == null) {
            drop(pass, out);
        } else {
            release(pass, List.of(), false, out);
            save(pass.holding(List.of(), Status.SUSPENDED), out);
        }
    }

    private boolean keepsTurn(Pass pass, Status resting) {
        var rule = model.get().rule(pass.rule());
        if (!pass.holdsTurn() || rule == null) {
            return pass.holdsTurn() && pass.terms().exclusive();
        }
        return rule.flow().exclusive()
                || (rule.keepsOrder() && resting != Status.SUSPENDED)
                || askers.keepsTurn(pass.run());
    }

    private void release(Pass pass, List<Stage> except, boolean used, Out out) {
        for (var stage : pass.entered()) {
            if (!except.contains(stage)) {
                send(stage.gate().shard(settings.shards()), new GateSignal.Leave(stage.gate(), pass.run(), used), out);
            }
        }
    }

    /** Takes the turn from a run that ends, and returns the signal that releases it; null if the run has none. */
    GateSignal.@Nullable Leave takeTurn(String run) {
        var pass = passes.get(run);
        if (pass == null || !pass.holdsTurn()) {
            return null;
        }
        passes.put(run, pass.withoutTurn());
        return new GateSignal.Leave(pass.route().getFirst().gate(), run, false);
    }

    void release(GateSignal.Leave turn, Out out) {
        send(turn.gate().shard(settings.shards()), turn, out);
    }

    /** Drops the pass of a member of a batch. Its gate has let it go when the batch closed. */
    void discard(String run, Out out) {
        var pass = passes.get(run);
        if (pass != null) {
            drop(pass.holding(List.of(), Status.SUSPENDED), out);
        }
    }

    private void drop(Pass pass, Out out) {
        release(pass, List.of(), false, out);
        askers.remove(pass.run());
        count(passes.remove(pass.run()), -1);
        out.event(new ShardEvent.FlowMoved(pass.name(), null));
    }

    void save(Pass pass, Out out) {
        count(passes.put(pass.run(), pass), -1);
        count(pass, 1);
        out.event(new ShardEvent.FlowMoved(pass.name(), pass));
    }

    private void count(@Nullable Pass pass, long change) {
        if (pass != null && pass.status() == Status.QUEUED) {
            queued.merge(pass.rule(), change, (was, more) -> was + more == 0 ? null : was + more);
        }
    }

    // --- signals

    void send(int shard, GateSignal signal, Out out) {
        outbox.post(shard, new Envelope.Flow(signal), now, out);
    }

    void receive(GateSignal signal, Out out) {
        switch (signal) {
            case GateSignal.Enter(var request) -> gates.enter(request, now, new GateHost(out));
            case GateSignal.Leave leave -> gates.leave(leave, now, new GateHost(out));
            case GateSignal.Admit admit -> admit(admit, out);
            case GateSignal.Supersede supersede -> debounces.supersede(supersede, out);
            case GateSignal.Settle settle -> debounces.settle(settle, out);
            case GateSignal.InBatch forRun -> runs.batches().notices().add(forRun, out);
            case GateSignal.Yield(var run, var step) -> giveWay(run, step, out);
            case GateSignal.Absorb(var run, var by, var batched) -> {
                var pass = queuedPass(run);
                if (pass != null) {
                    due(
                            pass.ending(
                                    new Outcome.Done(Json.object().put(batched ? "batchedInto" : "supersededBy", by))),
                            out);
                }
            }
            case GateSignal.Requeue(var run) -> {
                var pass = queuedPass(run);
                if (pass != null) {
                    next(pass, out);
                }
            }
        }
    }

    /** Returns null if the run was cancelled: its {@code Leave} is then on the way to the gate. */
    private @Nullable Pass queuedPass(String run) {
        var pass = passes.get(run);
        return pass != null && pass.status() == Status.QUEUED ? pass : null;
    }

    private void admit(GateSignal.Admit admit, Out out) {
        var pass = queuedPass(admit.run());
        if (pass != null && !admit.batch().isEmpty()) {
            out.event(new ShardEvent.Stepped(pass.run(), List.of(BatchSteps.members(admit.batch(), now))));
            runs.suspended().changed(pass.run());
        }
        if (pass != null) {
            next((admit.supersedes() == null ? pass : pass.superseding(admit.supersedes())).advanced(), out);
        } else {
            debounces.cancel(admit.supersedes(), out);
            admit.batch().stream()
                    .skip(1)
                    .forEach(member -> send(member.shard(), new GateSignal.Requeue(member.run()), out));
        }
    }

    void next(Pass from, Out out) {
        var pass = advance(from, out);
        if (pass.status() == Status.ADMITTED) {
            due(pass, out);
        }
    }

    private final class GateHost implements Gates.Host {
        private final Out out;

        GateHost(Out out) {
            this.out = out;
        }

        @Override
        public void store(String name, @Nullable FlowRow row) {
            out.event(new ShardEvent.FlowMoved(name, row));
        }

        @Override
        public void send(int shard, GateSignal signal) {
            Passes.this.send(shard, signal, out);
        }
    }

    // --- the shard's life

    void recover(List<FlowRow> rows, Out out) {
        for (var row : rows) {
            switch (row) {
                case GateEntry entry -> gates.recover(entry);
                case Notice notice -> runs.batches().notices().recover(notice);
                case Pass pass -> {
                    passes.put(pass.run(), pass);
                    count(pass, 1);
                    if (pass.status() == Status.ASKING) {
                        askers.add(pass.run(), now);
                    }
                    if (pass.status() == Status.ADMITTED || pass.ends()) {
                        admitted.add(pass.run(), pass.ends());
                    }
                }
            }
        }
        review(out);
    }

    /** Applies changed rules: a suspended or retrying run releases a turn that it may no longer keep. */
    void review(Out out) {
        gates.review();
        List.copyOf(passes.values()).forEach(pass -> review(pass, out));
    }

    private void review(@Nullable Pass pass, Out out) {
        if (pass != null && pass.rests() && pass.holdsTurn() && !keepsTurn(pass, pass.status())) {
            releaseAll(pass, out);
            out.boundary();
        }
    }

    void timerFired() {
        timer = null;
    }

    /** After each command: the gates decide, and admitted runs are read. */
    void proceed(Out out) {
        runs.batches().notices().read(out);
        if (gates.isEmpty() && passes.isEmpty()) {
            return;
        }
        askers.takeDue(now).forEach(run -> review(passes.get(run), out));
        var host = new GateHost(out);
        for (int i = 0; i < MAX_DECISIONS && (gates.step(model.get(), now, host) || debounces.step(out)); i++) {
            out.boundary();
        }
        setTimer(gates.nextDue(), out);
        setTimer(askers.nextDue(), out);
        admitted.read(out);
    }

    private void setTimer(@Nullable Instant due, Out out) {
        if (due != null && (timer == null || due.isBefore(timer))) {
            timer = due;
            out.effect(new Effect.TickTimer(TIMER, due));
        }
    }

    boolean needsNudge() {
        return gates.isBusy();
    }

    // --- metrics

    /** How many of this shard's runs wait at a gate, by rule. */
    Map<String, Long> queued() {
        return Map.copyOf(queued);
    }

    FlowFigures figures() {
        var rules = queued.entrySet().stream()
                .map(entry -> new FlowFigures.RuleCount(entry.getKey(), entry.getValue()))
                .toList();
        return new FlowFigures(gates.figures(), rules, true);
    }

    FlowFigures.Place place(String run) {
        var pass = passes.get(run);
        var waits = pass != null && (pass.status() == Status.QUEUED || pass.status() == Status.SUPERSEDED);
        return new FlowFigures.Place(
                pass != null && waits ? pass.route().get(pass.held()).gate() : null);
    }

    /** Returns the keys that the rows of a run's {@code each} inherit; null if they need none. */
    @Nullable
    RunKeys keysOf(ActiveRun parent) {
        var rule = model.get().rule(parent.run().rule());
        return rule == null || rule.flow().limits().isEmpty()
                ? null
                : RunKeys.orDefault(model.get(), rule, parent.message(), runs.guard());
    }
}
