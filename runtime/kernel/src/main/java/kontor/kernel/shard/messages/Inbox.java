package kontor.kernel.shard.messages;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kontor.kernel.Names;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.message.TraceContext;
import kontor.kernel.model.Guarantees;
import kontor.kernel.model.Json;
import kontor.kernel.model.RuleModel;
import kontor.kernel.run.Handover;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunRelease;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Effect.Result;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.children.OpenPages;
import kontor.kernel.shard.core.Moment;
import kontor.kernel.shard.core.RecentValues;
import kontor.kernel.shard.core.RunWaiters;
import kontor.kernel.shard.core.ShardContext;
import kontor.kernel.shard.core.Transition;
import kontor.kernel.shard.entities.Participants;
import kontor.kernel.shard.scheduling.EventPlaces;
import kontor.kernel.shard.scheduling.RunQueue;
import kontor.kernel.shard.scheduling.Runs;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Accepts messages and starts the runs of the rules that listen. */
public final class Inbox {
    /** The type of a tick's message. */
    private static final String TICK = Names.TICK;

    private final ShardContext context;
    private final RunWaiters waiters;
    private final OpenPages pages;
    private final Runs runs;
    private final Participants participants;
    private final RunQueue queue;
    private final EventPlaces events;
    private final CancellableRuns cancellable;

    // The hashes of messages by their identities.
    private final RecentValues recent = new RecentValues();
    private final Set<String> recovered = new HashSet<>();

    public Inbox(
            ShardContext context,
            RunWaiters waiters,
            OpenPages pages,
            Runs runs,
            Participants participants,
            RunQueue queue,
            EventPlaces events,
            CancellableRuns cancellable) {
        this.cancellable = cancellable;
        this.events = events;
        this.participants = participants;
        this.context = context;
        this.waiters = waiters;
        this.pages = pages;
        this.runs = runs;
        this.queue = queue;
    }

    /** Accepts messages from outside. */
    public void submit(ShardCommand.Submit submit, Instant now, Out out) {
        var results = waiters.collect(submit.waiter(), submit.untilDone());
        // The messages of one request do not count against each other.
        var refusals = refusals(submit.messages(), submit.stamp() != null);
        for (var given : submit.messages()) {
            var seen = submit.once() ? null : recent.get(given.identity());
            if (seen != null) {
                results.refused(seen.equals(given.hash()) ? new Result.Duplicate(given) : new Result.Conflict(given));
            } else if (!refusals.isEmpty() && refusals.get(given.identity()) instanceof Result full) {
                results.refused(full);
            } else {
                if (!submit.once()) {
                    recent.add(given.identity(), given.hash());
                }
                var accepted = accept(given, submit.stamp(), Moment.of(now), out);
                results.taken(accepted.message(), accepted.runs());
                out.boundary();
            }
        }
        results.done(out);
    }

    /** Returns the results of the messages for whose runs there is no room, by identity. */
    public Map<String, Result> refusals(List<Message> messages, boolean isInBatch) {
        var refusals = new HashMap<String, Result>();
        for (var message : messages) {
            if (queue.refusal(message, isInBatch) instanceof String reason) {
                refusals.put(message.identity(), new Result.Full(message, reason));
            }
        }
        return refusals;
    }

    public void nudge() {
        recent.nudge();
    }

    /**
     * Accepts a message with the runs that it starts. These runs can wait for all messages from the sender's stamp on,
     * including one that was sent with or after this message but reached another shard sooner.
     */
    public ShardEvent.Accepted accept(Message given, @Nullable Instant sent, Moment now, Out out) {
        return accept(given, sent, List.of(), now, out);
    }

    /** Accepts the message with which a run of this shard continues. */
    public void continueAs(Message message, Handover handover, Instant now, Out out) {
        var _ = accept(message, null, List.of(handover.asFirstStep(now)), Moment.of(now), out);
    }

    private ShardEvent.Accepted accept(
            Message given, @Nullable Instant sent, List<StepRecord> inherited, Moment now, Out out) {
        if (sent != null) {
            context.clock().observe(sent);
        }
        var stamp = context.clock().stamp(now.date());
        var started = started(given.acceptedAt(stamp), now.date());
        var message = given.acceptedAt(
                sent == null || started.runs().isEmpty() || context.model().stampsInOrder(given.type()) ? stamp : sent);
        var accepted = new ShardEvent.Accepted(message, started.runs());
        out.event(accepted);
        begin(message, started, inherited, now.clock(), out);
        return accepted;
    }

    /** Starts the runs of a message that was pending at recovery. */
    public void recover(Message message, Instant now, Out out) {
        dispatch(message, now, out);
        recovered.add(message.identity());
    }

    /** Starts the runs of a message that an entity's write has stored. */
    public void dispatch(Message message, Instant now, Out out) {
        // Its entity may report the message again, although recovery has already found it pending.
        if (!recovered.remove(message.identity()) && !participants.holdsBack(message)) {
            startRuns(message, now, out);
        }
    }

    /** Starts the runs of the messages whose transactions have been applied everywhere. */
    public void dispatchReleased(Instant now, Out out) {
        for (var message = participants.nextReleased(); message != null; message = participants.nextReleased()) {
            startRuns(message, now, out);
        }
    }

    private void startRuns(Message message, Instant now, Out out) {
        var started = started(message, now);
        out.event(new ShardEvent.Dispatched(message.source(), message.id(), started.runs()));
        begin(message, started, List.of(), now, out);
        out.boundary();
    }

    private void begin(Message message, Started started, List<StepRecord> inherited, Instant now, Out out) {
        if (inherited.isEmpty()) {
            cancellable.accepted(message, now, out);
        }
        if (!message.type().equals(EachPage.TYPE)) {
            out.effect(new Effect.Announce(message));
        } else {
            pages.open(message, started.runs().size(), 0, 0);
        }
        for (var run : started.runs()) {
            var error = started.errors().get(run.id());
            boolean inherits = !inherited.isEmpty()
                    && context.model().rule(run.rule()) instanceof RuleModel rule
                    && rule.listens() instanceof RuleModel.Listens.To;
            cancellable.opened(run, inherits && message.cause() instanceof Cause cause ? cause.run() : null, out);
            if (error == null) {
                runs.begin(run, message, inherits ? inherited : List.of(), now, out);
            } else if (run.rule().equals(Undelivered.RULE)) {
                var failed = run.ended(context.after(Transition.FAIL, run).state(), run.startedAt(), error, null);
                out.event(new ShardEvent.Moved(failed));
                out.over(failed, message);
            } else {
                runs.fail(run, message, error, out);
            }
        }
        events.accepted(message, out);
    }

    /** The runs of a message, and by their ids the errors of those that fail without executing. */
    private record Started(List<RunRecord> runs, Map<String, Refused> errors) {}

    private Started started(Message message, Instant now) {
        var page = EachPage.in(message);
        if (page != null) {
            return new Started(
                    page.ids().stream().map(row -> row(message, page, row, now)).toList(), Map.of());
        }
        var started = new Started(new ArrayList<>(), new HashMap<>());
        for (var rule : context.model().rulesFor(message.type())) {
            var listener = causedItself(rule, message)
                    ? Listener.NO
                    : Listener.of(context.model(), rule, message, context.guard());
            if (listener.starts()) {
                var run = run(message, rule.name(), null, now);
                started.runs().add(run);
                if (listener.error() != null) {
                    started.errors().put(run.id(), listener.error());
                }
            }
        }
        var lost = Undelivered.error(context.model(), message);
        if (lost != null) {
            var run = run(message, Undelivered.RULE, null, now).in(RunState.RUNNING);
            started.runs().add(run);
            started.errors().put(run.id(), lost);
        }
        return started;
    }

    // A wildcard rule never receives a message that it caused itself; otherwise it would loop forever.
    private boolean causedItself(RuleModel rule, Message message) {
        return rule.listens() instanceof RuleModel.Listens.ToAny
                && message.cause() != null
                && context.model()
                        .lineage()
                        .part(rule.name())
                        .names()
                        .contains(String.valueOf(message.cause().rule()));
    }

    // A row replays its parent's steps, so it begins with its parent's code.
    private RunRecord row(Message message, EachPage page, String row, Instant now) {
        var run = run(message, page.rule(), row, now);
        var code = page.code();
        var own = code == null ? run : run.following(code.release(), code.fingerprint());
        return context.model().ruleOf(own) == null ? own : own.starting(1, own.fingerprint());
    }

    private RunRecord run(Message message, String rule, @Nullable String row, Instant now) {
        var id = Ids.run(message.source(), message.id(), rule, row == null ? "" : row, message.accepted());
        var known = context.model().rule(rule);
        var release = RunRelease.of(context.model().release())
                .with(known == null ? Guarantees.NONE : context.guaranteesOf(known));
        var run = known == null
                ? RunRecord.accepted(id, context.shard(), rule, message, row, "", now, release)
                        .in(RunState.BLOCKED)
                : RunRecord.accepted(
                        id, context.shard(), known.name(), message, row, known.fingerprint(), now, release);
        return context.named(run, message);
    }

    // --- ticks

    /** Accepts the tick of a rule and starts its run. */
    RunRecord tick(String rule, Instant tick, Moment now, Out out) {
        return tick(tickOf(rule, tick, null, now.date()), now, out);
    }

    private RunRecord tick(Message tick, Moment now, Out out) {
        var run = run(tick, tick.subject(), null, now.date());
        out.event(new ShardEvent.Accepted(tick, List.of(run)));
        out.effect(new Effect.Announce(tick));
        runs.begin(run, tick, List.of(), now.clock(), out);
        return run;
    }

    private Message tickOf(String rule, Instant tick, @Nullable String by, Instant now) {
        var id = tickId(rule, tick);
        // Other nodes have the same ticks at the same time: the random number keeps their traces distinct.
        var trace = TraceContext.root("tick", id, now.toString(), Double.toString(context.chance()));
        var cause = Cause.ofCaller(by).within(trace.traceparent());
        var data = Json.object().put("rule", rule).put("tick", tick.toString());
        return Message.of(id, Message.SCHEDULES, TICK, rule, tick, data, Ids.hash(id))
                .causedBy(cause)
                .acceptedAt(context.clock().stamp(now));
    }

    /** The id of a tick's message. It names the time of the schedule, not that of the clock: so a tick runs once. */
    public static String tickId(String rule, Instant tick) {
        return "every/" + rule + "/" + tick;
    }

    /** Runs a schedule's rule now; its tick is this instant. */
    public void tickNow(String rule, @Nullable String by, Object waiter, Instant now, Out out) {
        var known = context.model().rule(rule);
        if (known == null || !(known.listens() instanceof RuleModel.Listens.Ticks)) {
            out.effect(Effect.Operated.refusal(waiter, noSchedule(rule)));
            return;
        }
        var message = tickOf(rule, now, by, now);
        out.event(new ShardEvent.Ticked(
                rule, now, answer(message, waiter, now, out).id()));
    }

    /** Runs a schedule's rule for a past time. */
    void backfill(ShardCommand.Backfill asked, boolean hasRun, Instant now, Out out) {
        var message = tickOf(asked.rule(), asked.tick(), asked.by(), now);
        if (hasRun || recent.get(message.identity()) != null) {
            out.effect(new Effect.Submitted(asked.waiter(), List.of(new Result.Duplicate(message))));
        } else {
            recent.add(message.identity(), message.hash());
            var _ = answer(message, asked.waiter(), now, out);
        }
    }

    private RunRecord answer(Message message, Object waiter, Instant now, Out out) {
        var run = tick(message, Moment.of(now), out);
        var view = RunWaiters.view(run);
        out.effect(new Effect.Submitted(waiter, List.of(new Result.Taken(message, false, List.of(view), null))));
        return run;
    }

    static KontorException noSchedule(String rule) {
        return new KontorException(
                Code.NOT_FOUND, "no rule named '" + rule + "' runs by a schedule; GET /schedules lists them");
    }
}
