package kontor.kernel.shard;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Progress;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.WaitKey;
import kontor.kernel.shard.ShardMachine.Settings;
import org.jspecify.annotations.Nullable;

/** The runs of a shard: started in turn, recorded, suspended, tried again, ended. */
final class Runs {
    private final Settings settings;
    private final Supplier<Model> model;
    private final Outbox outbox;
    private final Waiters waiters;
    private final Ticks ticks;
    private final Endings endings;
    private final SuspendedRuns parked;
    private final Passes passes;
    private final Turns turns = new Turns();
    private final Map<String, LoadedRun> live = new HashMap<>();
    private final Backlog backlog;
    private final Pages pages = new Pages();
    private @Nullable EachSteps each;
    private long tokens;
    private int atWork;

    Runs(
            Settings settings,
            Supplier<Model> model,
            Outbox outbox,
            Waiters waiters,
            Ticks ticks,
            Backlog backlog,
            DoubleSupplier jitter) {
        this.backlog = backlog;
        this.settings = settings;
        this.model = model;
        this.outbox = outbox;
        this.waiters = waiters;
        this.ticks = ticks;
        this.endings = new Endings(model, jitter, this);
        this.parked = new SuspendedRuns(model, this, waiters, backlog);
        this.passes = new Passes(settings, model, outbox, this);
    }

    void connect(EachSteps each) {
        this.each = each;
    }

    int size() {
        return live.size();
    }

    /** How many runs have a thread; the others in memory wait for their turn. */
    int atWork() {
        return atWork;
    }

    boolean isLive(String run) {
        return live.containsKey(run);
    }

    SuspendedRuns parked() {
        return parked;
    }

    Passes passes() {
        return passes;
    }

    void openPage(Message message, int open, int completed, int failed) {
        pages.open(message, open, completed, failed);
    }

    // --- starting

    /** A run that has just been accepted. */
    void begin(RunRecord run, Message message, Instant now, Out out) {
        if (run.state() == RunState.BLOCKED) {
            parked.blocked(run.id());
        } else {
            enter(new LoadedRun(run, message, List.of(), LoadedRun.Start.FIRST), true, out);
        }
    }

    /** A run comes into memory: it is started when its turn comes. */
    void enter(LoadedRun one, Out out) {
        enter(one, false, out);
    }

    private void enter(LoadedRun one, boolean isNew, Out out) {
        parked.changed(one.run.id());
        var rule = model.get().ruleOf(one.run);
        // A run that kept its turn before its rule had gates passes none: runs with permits may be waiting for it.
        var gated = passes.has(one.run.id()) || (passes.controls(one.run, rule) && !turns.isKept(one.run.id()));
        if (gated && !passes.admits(one, isNew, out)) {
            park(one, RunState.WAITING, null, out);
            return;
        }
        live.put(one.run.id(), one);
        var parallel = rule == null || rule.options().parallel() || one.run.row() != null;
        if (parallel || turns.take(key(one.run), one.run.id())) {
            start(one, out);
        }
    }

    private String key(RunRecord run) {
        return model.get().firstNameOf(run.rule()) + "\u0000" + run.subject();
    }

    private void start(LoadedRun one, Out out) {
        one.token = ++tokens;
        atWork++;
        out.effect(new Effect.Start(one.ticket(), one.token));
    }

    // --- going on

    private @Nullable LoadedRun current(String run, long token) {
        var one = live.get(run);
        return one != null && one.token == token ? one : null;
    }

    private void keep(LoadedRun one, Progress progress, Instant now, Out out) {
        parked.changed(one.run.id());
        var choice = progress.choice();
        if (choice != null) {
            one.run = one.run.following(choice.release(), choice.fingerprint());
            out.event(new ShardEvent.Moved(one.run));
        }
        if (!progress.steps().isEmpty()) {
            out.event(new ShardEvent.Stepped(one.run.id(), progress.steps()));
            progress.steps().forEach(one::note);
        }
        progress.sends().forEach(send -> outbox.send(send, now, out));
    }

    void record(String run, long token, Progress progress, Instant now, Out out) {
        var one = current(run, token);
        if (one == null) {
            out.effect(new Effect.Abandon(run, token));
            return;
        }
        keep(one, progress, now, out);
        if (one.run.isCancelling()) {
            end(one, RunState.CANCELLED, null, null, now, out);
            out.effect(new Effect.Abandon(run, token));
        } else {
            out.effect(new Effect.Recorded(run, token));
        }
    }

    void suspend(String run, long token, Progress progress, Suspension reason, Instant now, Out out) {
        var one = current(run, token);
        if (one == null) {
            return;
        }
        keep(one, progress, now, out);
        if (one.run.isCancelling()) {
            end(one, RunState.CANCELLED, null, null, now, out);
            return;
        }
        switch (reason) {
            case Suspension.Sleep(var until) -> park(one, RunState.SLEEPING, until, out);
            case Suspension.Next next -> await(one, List.of(next), out);
            case Suspension.AnyOf(var waits) -> await(one, waits, out);
            case Suspension.Reply(var step) -> {
                if (one.isOpen(step)) {
                    park(one, RunState.WAITING, null, out);
                } else {
                    // The answer has overtaken the suspension.
                    parked.answered(run);
                }
            }
            case Suspension.Each(var step, var noun, var where) -> {
                park(one, RunState.WAITING, null, out);
                steps().open(run, step, noun, where, now, out);
            }
        }
        leave(one, out);
    }

    private void await(LoadedRun one, List<Suspension.Next> waits, Out out) {
        park(one, RunState.WAITING, waits.getFirst().until(), out);
        for (int i = 0; i < waits.size(); i++) {
            var next = waits.get(i);
            int key = new WaitKey(next.step(), i, waits.size()).number();
            out.event(new ShardEvent.Awaiting(one.run.id(), key, next.type(), next.equals(), next.since()));
            out.effect(new Effect.Search(
                    new Waiting(one.run.id(), key, settings.shard(), next.equals(), next.since(), next.type())));
        }
    }

    /** Ends all waits of a step. */
    static void endWaits(String run, WaitKey key, Out out) {
        key.all().forEach(one -> out.event(new ShardEvent.AwaitingOver(run, one)));
    }

    EachSteps steps() {
        if (each == null) {
            throw new IllegalStateException("the machine's parts are connected when it is made");
        }
        return each;
    }

    private void park(LoadedRun one, RunState state, @Nullable Instant wakeAt, Out out) {
        var run = one.run.with(state, null, wakeAt, one.run.error(), null);
        moved(one, run, null, out);
        SuspendedRuns.timer(run, out);
    }

    private void moved(LoadedRun one, RunRecord run, @Nullable Outcome outcome, Out out) {
        one.run = run;
        parked.changed(run.id());

        out.event(new ShardEvent.Moved(run));
        waiters.moved(run, outcome, out);
    }

    // The run is not in memory any more; the next of its turn begins.
    private void leave(LoadedRun one, Out out) {
        unload(one);
        passes.left(one.run, out);
        var next = turns.leave(key(one.run), one.run.id());
        var following = next == null ? null : live.get(next);
        if (following != null) {
            start(following, out);
        }
    }

    private void unload(LoadedRun one) {
        live.remove(one.run.id());
        backlog.finished(one.run.id());
        if (one.token > 0) {
            atWork--;
        }
    }

    void replied(String run, int step, Outcome outcome, Instant now, Out out) {
        parked.changed(run);

        out.event(new ShardEvent.Answered(run, step, outcome, now));
        var one = live.get(run);
        if (one != null) {
            one.known(step);
            out.effect(new Effect.Replied(run, step, outcome));
        } else {
            parked.answered(run);
        }
    }

    void matched(String run, int wait, Message message, Instant now, Out out) {
        var key = WaitKey.of(wait);
        out.event(new ShardEvent.Answered(run, key.step(), new Done(key.outcome(message)), now));
        endWaits(run, key, out);
        parked.answered(run);
    }

    // --- ending

    void finish(String run, long token, Progress progress, End end, Instant now, Out out) {
        var one = current(run, token);
        if (one == null) {
            return;
        }
        keep(one, progress, now, out);
        // Whoever cancelled it was told so, even where nothing but its end was left.
        if (one.run.isCancelling()) {
            end(one, RunState.CANCELLED, null, null, now, out);
            return;
        }
        endings.ended(one, end, now, out);
    }

    /** Lets a run try again at a time. */
    void retry(LoadedRun one, RunRecord run, Refused error, Instant at, Out out) {
        var next = run.with(RunState.RETRYING, null, at, error, null);
        moved(one, next, null, out);
        SuspendedRuns.timer(next, out);
        if (isInOrder(next)) {
            unload(one);
            turns.keep(next.id());
        } else {
            leave(one, out);
        }
    }

    /** No code can go on with a run. */
    void block(LoadedRun one, Refused error, Out out) {
        moved(one, one.run.with(RunState.BLOCKED, null, null, error, null), null, out);
        parked.blocked(one.run.id());
        leave(one, out);
    }

    private boolean isInOrder(RunRecord run) {
        var rule = model.get().ruleOf(run);
        return rule != null && rule.options().inOrder() && run.row() == null && !passes.has(run.id());
    }

    /** A run that is tried again later has its turn back after a crash. */
    void takeBack(RunRecord run) {
        if (isInOrder(run)) {
            turns.take(key(run), run.id());
            turns.keep(run.id());
        }
    }

    void cancelled(String run, long token, Progress progress, Instant now, Out out) {
        var one = current(run, token);
        if (one != null) {
            keep(one, progress, now, out);
            end(one, RunState.CANCELLED, null, null, now, out);
        }
    }

    /** A run has ended for good. */
    void end(LoadedRun one, RunState state, @Nullable Refused error, @Nullable JsonNode value, Instant now, Out out) {
        var rule = model.get().ruleOf(one.run);
        var shown = value == null ? null : withoutSecrets(one.message, rule, value);
        var outcome = outcome(state, error, value);
        moved(one, one.run.with(state, now, null, error, shown), outcome, out);
        out.over(one.run, one.message);
        var replyTo = one.message.replyTo();
        if (replyTo != null && rule != null && rule.answers()) {
            var answer = shown == null ? outcome : new Done(shown);
            outbox.post(replyTo.shard(), new Envelope.Reply(replyTo.run(), replyTo.step(), answer), now, out);
        }
        leave(one, out);
        pageGoesOn(one.run, now, out);
        ticks.ended(one.run, now, out);
    }

    private JsonNode withoutSecrets(Message message, @Nullable RuleModel rule, JsonNode value) {
        var verb = model.get().verb(message.type());
        return verb != null && rule != null && rule.answers() ? verb.withoutSecrets(value) : value;
    }

    private static Outcome outcome(RunState state, @Nullable Refused error, @Nullable JsonNode value) {
        if (state == RunState.CANCELLED) {
            return Outcome.CANCELLED;
        }
        return error != null ? error : new Done(value == null ? Json.of(null) : value);
    }

    private void pageGoesOn(RunRecord run, Instant now, Out out) {
        var finished = pages.ended(run);
        if (finished != null) {
            outbox.post(finished.shard(), finished.done(), now, out);
        }
    }

    // --- cancelling

    /** Cancels a run in memory: at its next step, or now when it only waits for its turn. */
    void cancel(LoadedRun one, OperationRecord operation, Out out) {
        one.run = one.run.operated(operation);
        if (one.token > 0) {
            out.event(new ShardEvent.Moved(one.run));
            out.effect(new Effect.RequestCancel(one.run.id()));
        } else {
            end(one, RunState.CANCELLED, null, null, operation.at(), out);
        }
    }

    /** A run that has failed is nobody's business any more; its error stays to be read. */
    void dismiss(RunRecord run, Instant now, Out out) {
        var dismissed = run.with(RunState.CANCELLED, now, null, run.error(), run.result());
        parked.changed(run.id());
        out.event(new ShardEvent.Moved(dismissed));
    }

    /** Cancels the runs of a page that have not ended. Those that are not in memory meet it when they are read. */
    void cancelPage(Envelope.PageCancelled cancelled, Instant now, Out out) {
        var operation = new OperationRecord(Operation.CANCEL, cancelled.by(), now);
        for (var run : pages.runs(cancelled)) {
            var one = live.get(run);
            if (one != null) {
                cancel(one, operation, out);
            } else {
                out.event(new ShardEvent.Cancelling(run, operation));
                parked.changed(run);
                parked.load(run, out);
            }
        }
    }

    // --- for the other parts

    /** A run in memory, null when it is not. */
    @Nullable
    LoadedRun find(String run) {
        return live.get(run);
    }
}
