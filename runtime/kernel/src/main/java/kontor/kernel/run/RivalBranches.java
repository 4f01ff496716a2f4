package kontor.kernel.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.replay.Steps;
import kontor.kernel.run.step.MessageRuns;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.where.WaitQueries;
import kontor.kernel.where.Wanted;
import kontor.sdk.spi.Backoff;
import kontor.sdk.spi.Code;

/**
 * Lets the earliest event win among the branches of a {@code first}. A branch whose event had arrived before the call waits while a sibling has
 * an earlier one, and is usually stopped meanwhile. It only delays the branch, so it needs no step.
 */
final class RivalBranches {
    private static final Backoff PAUSES = Backoff.ofMillis(2, 500);

    /** After these, which take about half a minute, a branch gives up its thread for a while. */
    private static final int MAX_LOOKS = 64;

    /** After this time since the call, a sibling that cannot be found may have ended and been deleted. */
    private static final Duration OUTAGE = Duration.ofHours(1);

    /** A stamp may be slightly ahead of the clock. */
    private static final Duration SKEW = Duration.ofSeconds(1);

    private final Ticket ticket;
    private final RunHost host;
    private final Steps steps;

    /** How a sibling stands to this branch, from the weakest claim to the strongest. */
    private enum Claim {
        NONE,
        /** It is at work, and may be about to wait. */
        BRIEF,
        /** It has not begun yet, or has its result and is about to stop this branch. Either lasts long only in an outage. */
        PENDING,
        /** It is at work on an earlier event. */
        EARLIER
    }

    RivalBranches(Ticket ticket, RunHost host, Steps steps) {
        this.ticket = ticket;
        this.host = host;
        this.steps = steps;
    }

    /** Returns when no sibling has an earlier event than the one that has just ended a wait, or when this branch is stopped. */
    void yieldToEarlier(JsonNode found) {
        var call = steps.levels().ownCall();
        var journal = steps.journal();
        if (call == null
                || !StepKind.FIRST.is(call)
                || !host.hasStore()
                || journal.recordedAt(journal.next()) != null
                || journal.compensations().isCompensating()
                || WaitKey.acceptedOf(found).isAfter(call.startedAt().plus(SKEW))) {
            return;
        }
        for (int looks = 1; !host.isStopping() && !ticket.run().isCancelling(); looks++) {
            var claim = strongestClaim(call, WaitKey.acceptedOf(found));
            boolean mayExpire = claim == Claim.BRIEF
                    || (claim == Claim.PENDING
                            && host.clock().isAfter(call.startedAt().plus(OUTAGE)));
            if (claim == Claim.NONE || (mayExpire && looks >= MAX_LOOKS)) {
                return;
            }
            if (looks >= MAX_LOOKS) {
                journal.finish(new RunHost.End.Unreachable(
                        "another branch of its first(...) may be at work on an earlier event"));
            }
            host.pause(PAUSES.pause(looks));
            journal.checkpoint();
        }
    }

    private Claim strongestClaim(StepRecord call, Instant own) {
        var parent = EachPage.parentOf(ticket.run());
        var plan = BranchPlan.of(call);
        int self = Integer.parseInt(Objects.requireNonNull(ticket.run().row()));
        var strongest = Claim.NONE;
        for (int item = 0; item < plan.count() && strongest != Claim.EARLIER; item++) {
            if (item != self) {
                var sibling = MessageRuns.withSteps(EachPage.id(parent, call.index(), item), host)
                        .findFirst()
                        .orElse(null);
                if (sibling == null && item >= plan.atOnce()) {
                    break;
                }
                // Of two branches with the same event, the first in the list wins.
                var claim = sibling == null ? Claim.PENDING : claimOf(sibling, item < self ? own.plusNanos(1) : own);
                strongest = claim.compareTo(strongest) > 0 ? claim : strongest;
            }
        }
        return strongest;
    }

    private Claim claimOf(ActiveRun sibling, Instant before) {
        var run = sibling.run();
        var taken = StepKind.taken(sibling.steps());
        var wait =
                taken.reversed().stream().filter(StepKind.NEXT::is).findFirst().orElse(null);
        if (taken.isEmpty() && (run.state() == RunState.RUNNING || isInOutage(run))) {
            return Claim.PENDING;
        }
        if (wait == null) {
            boolean isBeginning =
                    run.state() == RunState.RUNNING && taken.stream().noneMatch(step -> step.outcome() == null);
            return isBeginning ? Claim.BRIEF : Claim.NONE;
        }
        if (!(wait.outcome() instanceof Done(var found))) {
            return !run.state().ended() && hasEarlierMatch(wait, taken, before) ? Claim.EARLIER : Claim.NONE;
        }
        if (found.isNull() || !WaitKey.acceptedOf(found).isBefore(before)) {
            return Claim.NONE;
        }
        if (run.state() == RunState.COMPLETED || run.awaitsParent()) {
            return Claim.PENDING;
        }
        return run.state().ended() || run.state() == RunState.SLEEPING ? Claim.NONE : Claim.EARLIER;
    }

    private static boolean isInOutage(RunRecord run) {
        return run.state() == RunState.RETRYING
                && run.error() != null
                && Code.fateOf(run.error().code()) == Code.Fate.OUTAGE;
    }

    // Its own search may not have ended yet.
    private boolean hasEarlierMatch(StepRecord wait, List<StepRecord> taken, Instant before) {
        for (var one : WaitKey.casesOf(wait)) {
            var where = new TreeMap<>(one.where());
            var seen = steps.waitFor(one.type(), where);
            for (var step : taken) {
                if (StepKind.NEXT.is(step) && step.outcome() instanceof Done(var found) && !found.isNull()) {
                    seen.passOver(found.get("id").asText(), WaitKey.acceptedOf(found));
                }
            }
            var position = seen.position();
            var match = new WaitQueries(host.model(), host.store())
                    .arrived(new Waiting(
                            ticket.run().id(),
                            wait.index(),
                            ticket.run().shard(),
                            Wanted.of(where, position.seen()),
                            position.since(),
                            one.type()));
            if (host.await(match)
                    .filter(message -> message.accepted().isBefore(before))
                    .isPresent()) {
                return true;
            }
        }
        return false;
    }
}
