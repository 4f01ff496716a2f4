package kontor.pekko.rule;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kontor.kernel.message.Outcome;
import kontor.kernel.run.Ticket;
import kontor.kernel.shard.ShardCommand;
import kontor.pekko.Routed;
import kontor.pekko.node.NodeContext;
import kontor.pekko.rule.Attempt.Course;
import kontor.pekko.shard.LocalShards.LocalShard;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.jspecify.annotations.Nullable;

/** The children of a shard actor: a {@link RuleBehavior} for each rule that is active on the shard. Only the shard actor uses it. */
public final class RuleActors {
    /** Sharding forcibly stops a shard actor seven seconds after asking it to stop. */
    private static final Duration HANDOVER = Duration.ofSeconds(6);

    private final ActorContext<Routed> context;
    private final NodeContext node;
    private final LocalShard shard;
    private final Map<String, Child> byRule = new HashMap<>();
    private final Map<String, Started> byRun = new HashMap<>();

    private long spawned;

    /** Null until the shard stops. */
    private @Nullable CompletableFuture<Void> limitedCalls;

    /** A behaviour has ended an attempt. */
    public record Completed(Attempt attempt, ShardCommand report) implements Routed.Inner {}

    /** A behaviour had nothing left to watch after so many messages. */
    public record Idle(String rule, long handled) implements Routed.Inner {}

    /** A behaviour has failed, so nobody will report its attempts. */
    public record Failed() implements Routed.Inner {}

    private record Started(Attempt attempt, Child child, boolean hasOrder) {}

    private static final class Child {
        final ActorRef<RuleBehavior.Command> actor;
        long handled;
        int open;
        int idleNudges;

        Child(ActorRef<RuleBehavior.Command> actor) {
            this.actor = actor;
        }
    }

    public RuleActors(ActorContext<Routed> context, NodeContext node, LocalShard shard) {
        this.context = context;
        this.node = node;
        this.shard = shard;
    }

    public boolean isOpen() {
        return limitedCalls == null;
    }

    public void start(Ticket ticket, long token) {
        if (!isOpen()) {
            return;
        }
        var model = node.model();
        var rule = model.ruleOf(ticket.run());
        var attempt =
                new Attempt(ticket, token, rule == null ? null : rule.options().timeout());
        // A rename must not separate a run from the call of its earlier attempt.
        var child = byRule.computeIfAbsent(model.firstNameOf(ticket.run().rule()), this::spawn);
        if (byRun.put(attempt.run(), new Started(attempt, child, false)) instanceof Started replaced) {
            replaced.child.open--;
        }
        child.open++;
        child.handled++;
        child.idleNudges = 0;
        child.actor.tell(new RuleBehavior.Handle(ticket, attempt));
    }

    // The rule's previous actor may still be stopping, and has its name until then.
    private Child spawn(String rule) {
        var name = rule.replaceAll("[^\\w.]", "_") + "-" + ++spawned;
        var actor = context.spawn(RuleBehavior.create(node, shard), name);
        context.watchWith(actor, new Failed());
        return new Child(actor);
    }

    /** Wakes the thread directly, because it waits for this at nearly every step. It must not overtake an order, though. */
    public void recorded(String run, long token) {
        if (byRun.get(run) instanceof Started(var attempt, var child, var hasOrder) && attempt.token() == token) {
            if (hasOrder) {
                child.actor.tell(new RuleBehavior.Recorded(attempt));
            } else {
                attempt.recorded();
            }
        }
    }

    public void replied(String run, int step, Outcome outcome) {
        if (byRun.get(run) instanceof Started(var attempt, var child, var _)) {
            child.actor.tell(new RuleBehavior.Reply(attempt, step, outcome));
        }
    }

    public void order(String run, Course course) {
        if (byRun.get(run) instanceof Started(var attempt, var child, var _)) {
            byRun.put(run, new Started(attempt, child, true));
            child.actor.tell(new RuleBehavior.Order(attempt, course));
        }
    }

    /** Ends an attempt whose run has been taken from it. */
    public void abandon(String run, long token) {
        if (remove(run, token) instanceof Started(var attempt, var child, var _)) {
            child.actor.tell(new RuleBehavior.Order(attempt, Course.OVER));
        }
    }

    public void completed(Attempt attempt) {
        remove(attempt.run(), attempt.token());
    }

    private @Nullable Started remove(String run, long token) {
        var started = byRun.get(run);
        if (started == null || started.attempt.token() != token) {
            return null;
        }
        started.child.open--;
        return byRun.remove(run);
    }

    /** Is called once a second. A rule without attempts keeps its actor for as long as an idle entity does. */
    public void nudge() {
        long idleNudges = Math.max(1, node.settings().idle().toSeconds());
        byRule.forEach((rule, child) -> {
            if (child.open > 0) {
                child.actor.tell(new RuleBehavior.Look());
            } else if (++child.idleNudges % idleNudges == 0) {
                child.actor.tell(new RuleBehavior.AskIdle(rule));
            }
        });
    }

    /** Stops a behaviour, unless it has been given a message since it answered. */
    public void stop(Idle idle) {
        if (byRule.get(idle.rule()) instanceof Child child
                && child.handled == idle.handled()
                && child.open == 0
                && isOpen()) {
            byRule.remove(idle.rule());
            context.unwatch(child.actor);
            context.stop(child.actor);
        }
    }

    /** Ends all attempts, because the shard actor is stopping. Completes when the calls have ended that must not overlap with their repetitions. */
    public CompletableFuture<Void> close() {
        if (limitedCalls == null) {
            byRun.clear();
            var answers = byRule.values().stream().map(child -> {
                var ended = new CompletableFuture<Void>();
                child.actor.tell(new RuleBehavior.Close(ended));
                return ended;
            });
            limitedCalls = CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new));
        }
        return limitedCalls.completeOnTimeout(null, HANDOVER.toMillis(), TimeUnit.MILLISECONDS);
    }
}
