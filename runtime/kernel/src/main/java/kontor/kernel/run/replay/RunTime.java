package kontor.kernel.run.replay;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import kontor.kernel.message.Message;
import kontor.kernel.run.Cancellations;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.Ticket;
import kontor.kernel.run.Undo;
import kontor.sdk.Rule.Guarantee;

/**
 * The time that a rule sees. A step that the shard ends moves it. After other waits, the next {@code now()} reads the clock as a step.
 *
 * <p>Whether that step is taken follows from the run's record alone. An attempt that decided otherwise than an interrupted one would give
 * another index to an unrecorded write, and so repeat it.
 */
public final class RunTime {
    /** The target of the steps that {@code now()} takes. */
    public static final String PRESENT = "now";

    /** A shorter wait in a queue is not worth a step. */
    private static final Duration NOTICEABLE = Duration.ofSeconds(1);

    private final Ticket ticket;
    private final RunHost host;
    private final RunJournal journal;
    private final Instant start;
    private Instant now;
    private boolean keepsTick;
    private boolean hasWaited;
    private boolean hasTimeOfCompensation;

    /** The step from which the run reads again after a conflict, until it has taken the time anew. */
    private int repeatedFrom = Integer.MAX_VALUE;

    RunTime(Ticket ticket, RunHost host, EachLevels levels, RunJournal journal) {
        this.ticket = ticket;
        this.host = host;
        this.journal = journal;
        this.start = levels.startedAt();
        this.now = start;
        this.keepsTick = levels.message().source().equals(Message.SCHEDULES);
    }

    Instant start() {
        return start;
    }

    Instant now() {
        return now;
    }

    /** Notes a wait whose end the run does not learn from a step: for a command, or for its own start as a branch or row. */
    void waited() {
        hasWaited = ticket.run().release().guarantees().movesTimeAfterWaits();
    }

    /** Notes that the run reads again from a step on. A query that ends at its time must then see the rows of those who came first. */
    void repeatsFrom(int step) {
        repeatedFrom = ticket.run().has(Guarantee.CURRENT_TIME) ? step : Integer.MAX_VALUE;
    }

    /** Notes the end of a step for which the run was suspended. */
    void woke(StepKind kind, Instant at) {
        keepsTick &= kind != StepKind.SLEEP && kind != StepKind.NEXT;
        if (!(keepsTick && ticket.run().has(Guarantee.CURRENT_TIME))) {
            now = at.isBefore(now) ? now : at;
        }
        hasWaited = false;
        hasTimeOfCompensation = journal.compensations().isCompensating();
    }

    void set(Instant clock) {
        now = clock;
        hasWaited = false;
        repeatedFrom = journal.index() < repeatedFrom ? repeatedFrom : Integer.MAX_VALUE;
        hasTimeOfCompensation = journal.compensations().isCompensating();
    }

    /** Returns the value for a new step. It is never before the attempt's start, so one step is enough even if the clock has gone back. */
    Instant present() {
        return Collections.max(List.of(
                now,
                host.clock(),
                Objects.requireNonNullElse(ticket.run().release().resumedAt(), now)));
    }

    /** Whether {@code now()} takes a step at this point. */
    boolean needsStep() {
        if (journal.isCollecting() || journal.recordedAt(journal.next()) != null) {
            return !journal.isCollecting() && !journal.continuesOtherThan(StepKind.CLOCK, PRESENT);
        }
        return host.precedent().readsClock(journal.next(), isOutdated() && journal.mayInsertStep());
    }

    /** Whether the run compensates because it was cancelled, which has ended a wait of any length. */
    private boolean isAfterCancellation() {
        var compensations = journal.compensations();
        return compensations.isCompensating()
                && !hasTimeOfCompensation
                && ticket.run().release().guarantees().movesTimeAfterWaits()
                && Cancellations.isReason(Undo.error(compensations.marker()));
    }

    private boolean isOutdated() {
        return !keepsTick
                && (hasWaited
                        || journal.next() >= repeatedFrom
                        || isAfterCancellation()
                        || (ticket.run().release().resumedAt() instanceof Instant resumed
                                && !resumed.isBefore(now.plus(NOTICEABLE))));
    }
}
