package kontor.kernel.shard.log;

import kontor.kernel.message.Envelope;
import kontor.kernel.shard.Effect;

/**
 * Whether a shard's decisions are to be written now. While a run executes inside the shard, its next decision follows
 * soon and can share the record: so a message is one commit, from its acceptance to the end of its run.
 */
public final class Urgency {
    private boolean due;
    private boolean answerWaits;
    private boolean runContinues;
    private boolean hasEarly;

    public void note(Effect effect) {
        hasEarly |= mayLeaveEarly(effect);
        switch (effect) {
            case Effect.Inside _ -> runContinues();
            case Effect.Submitted _, Effect.Acknowledge _ -> answerWaits = true;
            case Effect.Synced _,
                    Effect.Operated _,
                    Effect.Post _,
                    Effect.Load _,
                    Effect.ReadPage _,
                    Effect.FindWaits _,
                    Effect.FindTick _ -> now();
            case Effect.Announce _,
                    Effect.Search _,
                    Effect.Timer _,
                    Effect.TickTimer _,
                    Effect.TicksMissed _,
                    Effect.GateTimer _ -> {
                // These can wait for the end of the run.
            }
        }
    }

    public void runContinues() {
        runContinues = true;
    }

    public void now() {
        due = true;
    }

    /** Notes the end of a command. An answer waits only as long as each command lets a run continue. */
    public void commandEnded() {
        due |= answerWaits && !runContinues;
        runContinues = false;
    }

    /** Returns whether an effect that need not wait for the disk has been added since the last call. */
    boolean takeEarly() {
        boolean had = hasEarly;
        hasEarly = false;
        return had;
    }

    public boolean isDue() {
        return due;
    }

    /** Notes that all decisions are on their way to the store. */
    public void reset() {
        due = false;
        answerWaits = false;
    }

    /** Whether an effect belongs to a transaction. The receivers of other envelopes may look for their senders' rows in the store. */
    static boolean mayLeaveEarly(Effect effect) {
        return switch (effect) {
            case Effect.Post post ->
                post.envelopes().stream().allMatch(one -> one.envelope() instanceof Envelope.Transaction);
            case Effect.Synced(LogTail.Waiter waiter) -> waiter.neighbour() != null;
            default -> false;
        };
    }
}
