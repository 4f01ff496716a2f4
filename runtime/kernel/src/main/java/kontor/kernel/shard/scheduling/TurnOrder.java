package kontor.kernel.shard.scheduling;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.Pass;
import kontor.kernel.flow.TurnRow;
import kontor.kernel.message.Cause;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.VerbModel;
import kontor.kernel.run.Cancellations;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardSnapshot.ListedRun;
import kontor.kernel.shard.core.LoadedRun;
import kontor.kernel.shard.core.ShardContext;
import kontor.kernel.shard.gates.PassTable;
import kontor.kernel.shard.gates.Passes;
import kontor.kernel.shard.scheduling.TurnQueue.Claim;
import kontor.kernel.shard.scheduling.Turns.Lane;
import kontor.kernel.shard.scheduling.Turns.Mailbox;
import kontor.kernel.shard.scheduling.Turns.Place;
import kontor.kernel.shard.scheduling.Turns.Stage;
import org.jspecify.annotations.Nullable;

/** Gives each run its place among those with which it takes turns for its subject: when it arrives, continues or is recovered. */
public final class TurnOrder {
    private final ShardContext context;
    private final Turns turns;
    private final RunQueue queue;
    private final PassTable table;
    private final Passes passes;
    private final EventPlaces events;

    /** The new runs that wait for the end of another, each with that one. */
    private final Map<String, String> heldBack = new HashMap<>();

    public TurnOrder(
            ShardContext context, Turns turns, RunQueue queue, PassTable table, Passes passes, EventPlaces events) {
        this.events = events;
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

    /** Whether a run takes turns with those of other rules. */
    boolean sharesTurns(RunRecord run) {
        return run.row() == null && sharing(run.rule()) != null;
    }

    // A retained release does not say to which business its rules belong.
    private @Nullable RuleModel sharing(String rule) {
        return context.model().rule(rule) instanceof RuleModel known && known.sharesTurns() ? known : null;
    }

    @Nullable
    Mailbox mailboxOf(String rule, String subject) {
        return sharing(rule) instanceof RuleModel known ? new Mailbox(known.business(), subject) : null;
    }

    /** Returns a value that is equal for the runs that take turns with each other. */
    public Object keyOf(ListedRun run) {
        return Objects.requireNonNullElse(
                mailboxOf(run.rule(), run.subject()), List.of(context.model().firstNameOf(run.rule()), run.subject()));
    }

    /** Returns the place of a run. One that has none joins the end of its order. */
    Place placeOf(RunRecord run) {
        return placeOf(run, null);
    }

    /** The same, given the cause of its message. */
    Place placeOf(RunRecord run, @Nullable Cause cause) {
        if (turns.find(run.id()) instanceof Place place) {
            return place;
        }
        var claim = sharesTurns(run) ? claimOf(ListedRun.of(run)) : Claim.PLAIN;
        return join(
                run.id(),
                run.rule(),
                run.subject(),
                run.startedAt(),
                takesTurns(run) ? claim : null,
                cause == null || cause.run() == null ? null : turns.find(cause.run()));
    }

    private Claim claimOf(ListedRun run) {
        var rule = sharing(run.rule());
        if (rule == null) {
            return Claim.PLAIN;
        }
        boolean isCommand = run.isFromRun()
                && rule.listens() instanceof RuleModel.Listens.To to
                && to.answers()
                && context.model().verb(to.type()) instanceof VerbModel verb
                && verb.kind() == VerbModel.Kind.COMMAND;
        return new Claim(run.message(), isCommand, rule.options().inOrder() ? rule.name() : null);
    }

    /** The claim is null for a run that takes no turns. */
    private Place join(
            String run, String rule, String subject, Instant accepted, @Nullable Claim claim, @Nullable Place sender) {
        var mailbox = mailboxOf(rule, subject);
        var place = turns.join(
                run,
                context.model().firstNameOf(rule),
                subject,
                accepted,
                mailbox,
                Objects.requireNonNullElse(claim, Claim.PLAIN));
        if (claim == null) {
            return place;
        }
        place.heldBackBy = heldBack.isEmpty() ? null : heldBack.get(run);
        var order = place.lane.order;
        var ofEvent = mailbox == null ? null : events.placeFor(run, mailbox);
        if (mayHoldPermits(run, rule)) {
            order.grant(place);
        } else if (ofEvent != null && ofEvent.lane.order == order) {
            order.addBefore(ofEvent, place);
        } else if (mailbox != null && sender != null && sender.lane.order == order && sender.hasTurn()) {
            order.addSentBy(sender, place);
        } else {
            order.add(place);
        }
        return place;
    }

    // The run that has the turn may be waiting for them at a gate.
    private boolean mayHoldPermits(String run, String rule) {
        return table.of(run) instanceof Pass pass
                && !pass.entered().isEmpty()
                && sharing(rule) instanceof RuleModel known
                && !known.flow().limits().isEmpty();
    }

    /** Forgets a run that has ended while it was held back. */
    public void forgetHold(String run) {
        heldBack.remove(run);
    }

    /** Notes which run a new one must wait for, or with null that it may begin. Returns the runs that get their turn. */
    List<Place> holdBack(String run, @Nullable String behind) {
        heldBack.compute(run, (_, _) -> behind);
        return turns.find(run) instanceof Place place && place.heldBackBy != null
                ? place.lane.order.holdBack(place, behind)
                : List.of();
    }

    /** Gives a run that a message has cancelled the place of that message, so that the runs of other rules do not pass its compensation while it is being read. */
    public void reserve(String run, String rule, String subject, Instant cancelledAt) {
        if (turns.find(run) == null && mayReserve(rule)) {
            join(run, rule, subject, cancelledAt, Claim.PLAIN, null).reservedUntil =
                    context.now().plus(RunHost.PATIENCE);
        }
    }

    /** Lets such a run keep its place as it begins to wait for its command or branches. Returns false for any other run. */
    boolean reserveAgain(LoadedRun loaded) {
        var run = loaded.run;
        if (!run.state().ended()
                && Cancellations.isByMessage(run)
                && (loaded.waitsForOtherRuns() || loaded.waitsForCompensations())
                && mayReserve(run.rule())
                && turns.find(run.id()) instanceof Place place) {
            place.reservedUntil = context.now().plus(RunHost.PATIENCE);
            return true;
        }
        return false;
    }

    // The turn of an exclusive rule is a gate.
    private boolean mayReserve(String rule) {
        return sharing(rule) instanceof RuleModel known && !known.flow().exclusive();
    }

    /** Whether a run keeps its shared turn while it waits at a gate. Behind an exclusive run, that could last for months. */
    boolean keepsTurnAtGate(String rule) {
        return sharing(rule) instanceof RuleModel known
                && !known.flow().exclusive()
                && !known.flow().limits().isEmpty();
    }

    /** Whether a run keeps its turn while it pauses before its next attempt. A later message may create an entity that it lacks. */
    boolean keepsTurnInRetry(ListedRun run, @Nullable RuleModel rule) {
        if (run.isRow()) {
            return false;
        }
        return sharing(run.rule()) != null && !run.lacksEntity()
                || (!table.has(run.id()) && (rule == null || rule.options().inOrder()));
    }

    public boolean isTurnTaken(String rule, String subject) {
        return turns.orderOf(context.model().firstNameOf(rule), subject, mailboxOf(rule, subject))
                        instanceof TurnQueue<Place> order
                && order.isTaken();
    }

    /** Whether a run may not go to its gates yet: it is held back, or runs of its lane were queued before their rule had gates. */
    boolean waitsBeforeGates(RunRecord run) {
        return heldBack.containsKey(run.id()) || (turns.queued() > 0 && anyBeforeGates(run));
    }

    private boolean anyBeforeGates(RunRecord run) {
        return turns.rule(context.model().firstNameOf(run.rule())).lanes.get(run.subject()) instanceof Lane lane
                && lane.beforeGates > 0;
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
        var mailbox = mailboxOf(stored.rule(), stored.subject());
        if (mailbox != null && turns.find(stored.id()) == null && events.inheritsTurn(stored.id(), mailbox)) {
            return null;
        }
        var woken = mailbox == null ? null : events.wokenAt(stored.id(), mailbox);
        var since = stored.state() == RunState.RUNNING ? stored.wakeAt() : Objects.requireNonNullElse(woken, now);
        return (!table.has(stored.id()) || sharesTurns(stored)) && isBehindAnother(stored) ? since : null;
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
        if (place.hasTurn()) {
            return true;
        }
        var order = place.lane.order;
        var holders = order.holders();
        if (holders.stream().allMatch(one -> isLater(one, place) && one.isUntouched && one.stage == Stage.READY)) {
            holders.reversed().forEach(order::putFirst);
            order.grant(place);
            holders.forEach(queue::store);
            return true;
        }
        var earlier = order.waiting()
                .takeWhile(one -> one != place && !isLater(one, place))
                .toList();
        order.putFirst(place);
        earlier.reversed().forEach(order::putFirst);
        return holders.stream().noneMatch(one -> isLater(one, place));
    }

    // Retries keep the order in which they were requested: the runs of one batch of messages have the same time.
    private static boolean isLater(Place one, Place retry) {
        return !one.isRetry && !one.accepted.isBefore(retry.accepted);
    }

    /** Notes that a run keeps its turn while its branches are at work. No recovery lists such a run, so it gets a row. */
    void keepForBranches(Place place, Out out) {
        place.waitsForBranches = true;
        var row = new TurnRow.Parent(
                place.run, place.lane.rule.name, place.lane.subject, place.accepted, place.claim.message());
        out.event(new ShardEvent.FlowMoved(row.name(), row));
    }

    /** Notes that a run has continued, or gives up its turn. */
    void endBranches(Place place, Out out) {
        if (place.waitsForBranches) {
            place.waitsForBranches = false;
            out.event(new ShardEvent.FlowMoved(TurnRow.Parent.nameOf(place.run), null));
        }
    }

    /** Restores, after a crash, the turns that runs have kept for their branches. */
    public void restoreParents(List<FlowRow> rows, Out out) {
        for (var row : rows) {
            if (row instanceof TurnRow.Parent parent && sharing(parent.rule()) instanceof RuleModel rule) {
                var place = turns.join(
                        parent.run(),
                        context.model().firstNameOf(parent.rule()),
                        parent.subject(),
                        parent.startedAt(),
                        new Mailbox(rule.business(), parent.subject()),
                        new Claim(parent.message(), false, rule.options().inOrder() ? rule.name() : null));
                place.lane.order.grant(place);
                place.waitsForBranches = true;
                place.lends = true;
                place.isPastGates = true;
            } else if (row instanceof TurnRow.Parent) {
                out.event(new ShardEvent.FlowMoved(row.name(), null));
                out.boundary();
            }
        }
    }

    /** Restores, after a crash, the shared turns of the runs that wait at gates. They had these before all runs that are restored later. */
    public void restoreAtGates(Instant now) {
        for (var pass : table.all()) {
            if ((pass.status() == Pass.Status.QUEUED || pass.status() == Pass.Status.ADMITTED)
                    && keepsTurnAtGate(pass.rule())
                    && turns.find(pass.run()) == null
                    && !pass.route().isEmpty()
                    && pass.route().getFirst().gate().isTurn()) {
                join(pass.run(), pass.rule(), pass.route().getFirst().gate().key(), now, Claim.PLAIN, null).lends =
                        true;
            }
        }
    }

    /** Restores, after a crash, the place of a run that stays in the store. */
    public void restore(ListedRun run, @Nullable RuleModel rule) {
        // If only its own release has the rule, its options are unknown, and keeping the order is the safe choice.
        if (run.state() == RunState.RUNNING || run.state() == RunState.BLOCKED) {
            boolean takesTurns =
                    !run.isRow() && (rule == null || !rule.options().parallel());
            var place = restored(run, takesTurns);
            place.isPastGates = table.has(run.id());
            place.isUntouched = run.hasNotBegun();
            queue.store(place);
        } else if (run.state() == RunState.RETRYING && keepsTurnInRetry(run, rule)) {
            restored(run, true).isPastGates = sharing(run.rule()) == null;
        }
    }

    private Place restored(ListedRun run, boolean takesTurns) {
        return turns.find(run.id()) instanceof Place place
                ? place
                : join(run.id(), run.rule(), run.subject(), run.startedAt(), takesTurns ? claimOf(run) : null, null);
    }
}
