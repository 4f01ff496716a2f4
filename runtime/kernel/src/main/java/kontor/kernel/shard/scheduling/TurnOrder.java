package kontor.kernel.shard.scheduling;

import java.time.Instant;
import kontor.kernel.model.RuleModel;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardSnapshot.ListedRun;
import kontor.kernel.shard.core.ShardContext;
import kontor.kernel.shard.gates.PassTable;
import kontor.kernel.shard.gates.Passes;
import kontor.kernel.shard.scheduling.Turns.Lane;
import kontor.kernel.shard.scheduling.Turns.Place;
import kontor.kernel.shard.scheduling.Turns.Stage;
import org.jspecify.annotations.Nullable;

/** Gives each run its place among those of its rule and subject: when it arrives, continues or is recovered. */
public final class TurnOrder {
    private final ShardContext context;
    private final Turns turns;
    private final RunQueue queue;
    private final PassTable table;
    private final Passes passes;

    public TurnOrder(ShardContext context, Turns turns, RunQueue queue, PassTable table, Passes passes) {
        this.context = context;
        this.turns = turns;
        this.queue = queue;
        this.table = table;
        this.passes = passes;
    }

    boolean takesTurns(RunRecord run) {
        return run.row() == null
                && context.model().ruleOf(run) instanceof RuleModel rule
                && !rule.options().parallel();
    }

    /** Returns the place of a run. One that has none joins the end of its lane. */
    Place placeOf(RunRecord run) {
        return turns.find(run.id()) instanceof Place place
                ? place
                : join(run.id(), run.rule(), run.subject(), run.startedAt(), takesTurns(run));
    }

    private Place join(String run, String rule, String subject, Instant accepted, boolean takesTurns) {
        return turns.join(run, context.model().firstNameOf(rule), subject, accepted, takesTurns);
    }

    public boolean isTurnTaken(String rule, String subject) {
        return laneOf(rule, subject) instanceof Lane lane && !lane.order.isEmpty();
    }

    /** Whether runs of its lane were queued before their rule had gates, and must reach these first. */
    boolean anyBeforeGates(RunRecord run) {
        return turns.queued() > 0 && laneOf(run.rule(), run.subject()) instanceof Lane lane && lane.beforeGates > 0;
    }

    private @Nullable Lane laneOf(String rule, String subject) {
        return turns.rule(context.model().firstNameOf(rule)).lanes.get(subject);
    }

    /** Returns since when a stored run that continues has waited for a turn which it had given up; null if it has its turn, or never had it. */
    @Nullable
    public Instant lacksTurnSince(RunRecord stored, Instant now) {
        if (stored.state().ended()
                && context.pauses().holds(stored.rule())
                && takesTurns(stored)
                && !passes.controls(stored, context.model().ruleOf(stored))) {
            return goesAhead(stored) ? null : stored.startedAt();
        }
        var since = stored.state() == RunState.RUNNING ? stored.wakeAt() : now;
        return !table.has(stored.id()) && isBehindAnother(stored) ? since : null;
    }

    private boolean isBehindAnother(RunRecord run) {
        return turns.find(run.id()) instanceof Place place ? !place.hasTurn() : isTurnTaken(run.rule(), run.subject());
    }

    /**
     * Queues a retry before the later runs that a pause holds, so that its message does not overwrite their work. Returns false if it stays
     * behind one that is halfway through its turn.
     */
    private boolean goesAhead(RunRecord run) {
        var place = placeOf(run);
        place.isRetry = true;
        var order = place.lane.order;
        var head = order.getFirst();
        boolean isHeadLater = isLater(head, place);
        if (isHeadLater && head.isUntouched && head.stage == Stage.READY) {
            order.addFirst(place);
            queue.store(head);
            return true;
        }
        var earlier = order.stream()
                .takeWhile(one -> one != place && (one == head || !isLater(one, place)))
                .toList();
        order.addFirst(place);
        earlier.reversed().forEach(order::addFirst);
        return !isHeadLater;
    }

    // Retries keep the order in which they were requested: the runs of one batch of messages have the same time.
    private static boolean isLater(Place one, Place retry) {
        return !one.isRetry && !one.accepted.isBefore(retry.accepted);
    }

    /** Restores, after a crash, the place of a run that stays in the store. */
    public void restore(ListedRun run, @Nullable RuleModel rule) {
        // If only its own release has the rule, its options are unknown, and keeping the order is the safe choice.
        if (run.state() == RunState.RUNNING || run.state() == RunState.BLOCKED) {
            boolean takesTurns =
                    !run.isRow() && (rule == null || !rule.options().parallel());
            var place = join(run.id(), run.rule(), run.subject(), run.startedAt(), takesTurns);
            place.isPastGates = table.has(run.id());
            place.isUntouched = run.hasNotBegun();
            queue.store(place);
        } else if (run.state() == RunState.RETRYING
                && !run.isRow()
                && !table.has(run.id())
                && (rule == null || rule.options().inOrder())) {
            join(run.id(), run.rule(), run.subject(), run.startedAt(), true).isPastGates = true;
        }
    }
}
