package kontor.pekko.rule;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kontor.kernel.guard.StackTraces;
import kontor.kernel.message.Outcome;
import kontor.kernel.run.AttemptTimeout;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Progress;
import kontor.kernel.run.RunTrace;
import kontor.kernel.run.Ticket;
import kontor.kernel.shard.ShardCommand;
import kontor.pekko.node.NodeContext;
import kontor.pekko.rule.Attempt.Course;
import kontor.pekko.rule.Attempt.Work;
import kontor.pekko.shard.LocalShards.LocalShard;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * One rule on one shard. It receives each {@code $} message that the rule is to handle, and executes the body for it on a virtual thread. It
 * alone ends an attempt and reports that to the shard, whether the body has finished, timed out, stalled or been cancelled. An ended
 * attempt's thread stays parked, becomes unreachable, and is garbage-collected.
 */
final class RuleBehavior {
    private static final Progress NOTHING = new Progress(List.of(), List.of());

    /** Pekko's scheduler refuses delays of about eight months. */
    private static final Duration LONGEST_TIMER = Duration.ofDays(200);

    private final ActorContext<Command> context;
    private final NodeContext node;
    private final LocalShard shard;
    private final ParentReads parents;
    private final StalledRuns stalled = new StalledRuns();
    private final Map<String, Executing> attempts = new HashMap<>();

    /** The calls that have outlasted their attempts, by run. The same call must not be made twice concurrently. */
    private final Map<String, CompletableFuture<Void>> lateCalls = new HashMap<>();

    private long handled;

    /** The messages of the behaviour. They never leave their node. */
    sealed interface Command {}

    /** A {@code $} message, with the record of the run that handles it. */
    record Handle(Ticket ticket, Attempt attempt) implements Command {}

    /** The run was cancelled, with or without undo, or is taken from this attempt. */
    record Order(Attempt attempt, Course course) implements Command {}

    /** The answer to a command that the body has sent. It must not overtake an order. */
    record Reply(Attempt attempt, int step, Outcome outcome) implements Command {}

    /** The body's progress has its place in the log. */
    record Recorded(Attempt attempt) implements Command {}

    /** The body has finished or suspended, or has stopped for a cancellation. */
    record BodyEnded(Attempt attempt, ShardCommand report) implements Command {}

    /** Looks for bodies that loop or are blocked. */
    record Look() implements Command {}

    /** Asks whether the behaviour can be stopped. It answers with {@link RuleActors.Idle} if so. */
    record AskIdle(String rule) implements Command {}

    /** The shard is stopping. Its next incarnation repeats the open calls, and must not overlap with some of them. */
    record Close(CompletableFuture<Void> limitedCallsEnded) implements Command {}

    /** A timer or a call, for which an attempt has waited, has ended. */
    private record Continue(Executing executing, Runnable action) implements Command {}

    /** The state of an attempt that only the behaviour knows. */
    private static final class Executing {
        final Ticket ticket;
        final Attempt attempt;
        final RunTraces traces;
        /** Whether the run holds a concurrency permit, which must not be returned before its call has ended. */
        final boolean isLimited;

        @Nullable
        Thread thread;

        @Nullable
        Cancellable timer;

        Executing(Ticket ticket, Attempt attempt, RunTraces traces, boolean isLimited) {
            this.ticket = ticket;
            this.attempt = attempt;
            this.traces = traces;
            this.isLimited = isLimited;
        }
    }

    private RuleBehavior(ActorContext<Command> context, NodeContext node, LocalShard shard) {
        this.context = context;
        this.node = node;
        this.shard = shard;
        this.parents = new ParentReads(node.store());
    }

    static Behavior<Command> create(NodeContext node, LocalShard shard) {
        return Behaviors.setup(context -> {
            var rule = new RuleBehavior(context, node, shard);
            return Behaviors.receive((_, command) -> rule.receive(command), (_, signal) -> {
                if (signal instanceof PostStop) {
                    rule.close(new CompletableFuture<>());
                }
                return Behaviors.same();
            });
        });
    }

    private Behavior<Command> receive(Command command) {
        switch (command) {
            case Handle(var ticket, var attempt) -> handle(ticket, attempt);
            case Order(var attempt, var course) when find(attempt) instanceof Executing one -> order(one, course);
            case Reply(var attempt, var step, var outcome) ->
                attempt.reply(step).complete(outcome);
            case BodyEnded(var attempt, var report)
            when !attempt.isOver() && find(attempt) instanceof Executing one -> complete(one, report);
            case Continue(var one, var action) when find(one.attempt) != null -> action.run();
            case Recorded(var attempt) -> attempt.recorded();
            case Look _ -> look();
            case AskIdle(var rule) -> answerIfIdle(rule);
            case Close(var ended) -> close(ended);
            case Order _, BodyEnded _, Continue _ -> {
                // Its attempt has ended in another way.
            }
        }
        return Behaviors.same();
    }

    private @Nullable Executing find(Attempt attempt) {
        var one = attempts.get(attempt.run());
        return one != null && one.attempt.token() == attempt.token() ? one : null;
    }

    // --- beginning

    private void handle(Ticket ticket, Attempt attempt) {
        handled++;
        if (attempts.get(attempt.run()) instanceof Executing replaced) {
            forget(replaced);
        }
        var spans = node.status().meters().spans();
        var trace = RunTrace.of(ticket.run(), ticket.message(), spans::samples);
        var rule = node.model().ruleOf(ticket.run());
        var one = new Executing(
                ticket,
                attempt,
                new RunTraces(spans, trace, node.clock().instant()),
                rule != null && rule.flow().limitsConcurrency());
        attempts.put(attempt.run(), one);
        node.status().started();
        var earlier = lateCalls.get(attempt.run());
        if (earlier == null) {
            begin(one);
        } else {
            after(earlier, one, () -> begin(one));
        }
    }

    private void begin(Executing one) {
        var attempt = one.attempt;
        if (attempt.timeout() instanceof Duration limit) {
            var timeout = AttemptTimeout.of(limit, one.ticket, node.model());
            after(limit, one, timeout.finishesStep() ? () -> windDown(one, timeout) : () -> timeOut(one, timeout));
        }
        var host = new PekkoRunHost(node, shard, context.getSelf(), attempt, one.ticket, one.traces, parents);
        var earlier = stalled.leftBehindBy(attempt.run());
        one.thread = Thread.ofVirtual().name(one.ticket.run().rule() + " ", 0).start(() -> {
            StalledRuns.awaitEarlier(earlier, attempt);
            host.executeToItsEnd();
        });
    }

    private void after(Duration delay, Executing one, Runnable action) {
        one.timer = context.scheduleOnce(
                Collections.min(List.of(delay, LONGEST_TIMER)), context.getSelf(), new Continue(one, action));
    }

    private void after(CompletableFuture<Void> call, Executing one, Runnable action) {
        if (call.isDone()) {
            action.run();
        } else {
            context.pipeToSelf(call, (_, _) -> new Continue(one, action));
        }
    }

    // --- cancellation and timeouts

    private void order(Executing one, Course course) {
        one.attempt.order(course);
        if (course == Course.OVER) {
            forget(one);
        } else if (course == Course.CANCEL) {
            interruptOwnCode(one);
        }
    }

    private static void interruptOwnCode(Executing one) {
        if (one.attempt.work() instanceof Work.Call(var _, BodyThread body) && body != null) {
            body.interrupt();
        }
    }

    private static CompletableFuture<Void> callOf(Executing one) {
        return one.attempt.work() instanceof Work.Call call ? call.ended() : CompletableFuture.completedFuture(null);
    }

    private void windDown(Executing one, AttemptTimeout timeout) {
        one.attempt.expire(timeout);
        interruptOwnCode(one);
        after(callOf(one), one, () -> after(AttemptTimeout.GRACE, one, () -> timeOut(one, timeout)));
    }

    private void timeOut(Executing one, AttemptTimeout timeout) {
        var end = timeout.abandonedAt(one.thread == null ? null : StackTraces.ofThread(one.thread.getStackTrace()));
        leave(one);
        one.traces.ended(end);
        // The partner still counts a call in flight.
        var call = one.isLimited ? callOf(one) : CompletableFuture.<Void>completedFuture(null);
        after(call, one, () -> complete(one, finish(one, end)));
    }

    private static ShardCommand finish(Executing one, End end) {
        return new ShardCommand.Finish(one.attempt.run(), one.attempt.token(), NOTHING, end);
    }

    private void look() {
        lateCalls.values().removeIf(CompletableFuture::isDone);
        if (!stalled.beginLook()) {
            return;
        }
        for (var one : List.copyOf(attempts.values())) {
            var finding = one.thread == null || one.attempt.isOver() ? null : stalled.look(one.attempt, one.thread);
            if (finding instanceof StalledRuns.Finding.Stalled(var end)) {
                leave(one);
                one.traces.ended(end);
                complete(one, finish(one, end));
            } else if (finding instanceof StalledRuns.Finding.IgnoresCancellation) {
                leave(one);
                one.traces.cancelled();
                complete(one, new ShardCommand.Cancelled(one.attempt.run(), one.attempt.token(), NOTHING));
            }
        }
    }

    // --- ending

    private void complete(Executing one, ShardCommand report) {
        forget(one);
        shard.actor().tell(new RuleActors.Completed(one.attempt, report));
    }

    /** Ends an attempt from outside its thread, which may go on. */
    private void leave(Executing one) {
        end(one);
        if (one.thread != null) {
            stalled.leave(one.attempt.run(), one.thread);
        }
    }

    private static void end(Executing one) {
        one.attempt.order(Course.OVER);
        interruptOwnCode(one);
        if (one.attempt.work() instanceof Work.Request(var call)) {
            call.giveUp();
        }
    }

    private void forget(Executing one) {
        end(one);
        attempts.remove(one.attempt.run());
        stalled.forget(one.attempt);
        if (one.timer != null) {
            one.timer.cancel();
        }
        if (!callOf(one).isDone()) {
            lateCalls.put(one.attempt.run(), callOf(one));
        }
        node.status().stopped();
    }

    private void answerIfIdle(String rule) {
        lateCalls.values().removeIf(CompletableFuture::isDone);
        if (attempts.isEmpty() && lateCalls.isEmpty() && !stalled.hasLeftAny()) {
            shard.actor().tell(new RuleActors.Idle(rule, handled));
        }
    }

    private void close(CompletableFuture<Void> limitedCallsEnded) {
        var ending = List.copyOf(attempts.values());
        ending.forEach(this::leave);
        ending.forEach(this::forget);
        // A business's own code is waited for like a limited call.
        var calls = ending.stream()
                .filter(one -> one.isLimited || (one.attempt.work() instanceof Work.Call call && call.body() != null))
                .map(one -> lateCalls.getOrDefault(one.attempt.run(), callOf(one)));
        var _ = CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new))
                .thenRun(() -> limitedCallsEnded.complete(null));
    }
}
