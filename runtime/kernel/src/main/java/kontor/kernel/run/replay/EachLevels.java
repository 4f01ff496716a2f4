package kontor.kernel.run.replay;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import kontor.kernel.message.Message;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.Ticket;
import kontor.kernel.run.Undo;
import kontor.kernel.shard.EachPage;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * A run's position in nested {@code each} steps; a branch counts as a row. A run that is not a row has no levels. A row's run executes its
 * parent's body from the top: it replays the parent's steps under the parent's id until it reaches the row's
 * {@code each}.
 */
public final class EachLevels {
    private final Ticket ticket;
    private final List<EachPage> levels = new ArrayList<>();
    private int level;

    EachLevels(Ticket ticket, RunHost host) {
        this.ticket = ticket;
        for (var page = withParent(ticket.message(), host); page != null; page = page.within()) {
            levels.addFirst(page);
        }
    }

    /** Ends a child that an operator retries after its parent's compensation. Its work and its undo could hit those of its successor. */
    public static void requireStillNeeded(Ticket ticket, RunHost host) {
        var run = ticket.run();
        if (run.operations().isEmpty()
                || !EachPage.isJoint(ticket.message())
                || Undo.pending(ticket.steps()) > 0
                || !host.hasStore()) {
            return;
        }
        var page = Objects.requireNonNull(EachPage.in(ticket.message()));
        boolean isOver = host.await(host.store().parked(page.parent())).stream()
                .flatMap(parent -> parent.steps().stream())
                .anyMatch(step -> step.index() > page.step() && StepKind.UNDONE.is(step));
        if (isOver) {
            host.finish(
                    RunHost.Progress.NONE,
                    new RunHost.End.Stopped(
                            Code.BRANCH_STOPPED,
                            "its parent " + page.parent() + " has been compensated; retry the parent instead"));
        }
    }

    private static @Nullable EachPage withParent(Message message, RunHost host) {
        var page = EachPage.in(message);
        if (page == null || page.prefix() != null) {
            return page;
        }
        var parent = host.await(host.parent(page));
        if (parent.isEmpty()) {
            host.finish(
                    RunHost.Progress.NONE,
                    new RunHost.End.Stopped(
                            Code.PARENT_DELETED,
                            "the run " + page.parent()
                                    + ", whose each(...) or all(...) this run belongs to, was deleted by retention; cancel this run, and send the message again"));
        }
        return page.carrying(
                parent.orElseThrow(), withParent(parent.orElseThrow().message(), host));
    }

    /** The message that triggered the rule; for a row, the outermost parent's. */
    Message message() {
        return levels.isEmpty() ? ticket.message() : levels.getFirst().message();
    }

    /**
     * The message of the nearest run that is no branch. A branch waits for the messages that its parent would wait for,
     * and those who wait for its parent wait for it.
     */
    public Message origin() {
        var message = ticket.message();
        for (int i = levels.size() - 1; i >= 0 && levels.get(i).branch(); i--) {
            message = levels.get(i).message();
        }
        return message;
    }

    /** Whether the run is neither a row nor a branch. */
    public boolean isRoot() {
        return levels.isEmpty();
    }

    /** Whether the run is a branch of an {@code all} or {@code first}. */
    boolean isBranch() {
        return !levels.isEmpty() && levels.getLast().branch();
    }

    /** Returns the parent's step that has started this branch or row; null unless the run has reached its own steps. */
    public @Nullable StepRecord ownCall() {
        return levels.isEmpty() || !isOwn() || prefix().isEmpty() ? null : prefix().getLast();
    }

    /** When the outermost parent began. */
    Instant startedAt() {
        if (!levels.isEmpty()) {
            return levels.getFirst().startedAt();
        }
        // The time of a tick's run is its tick, however late the run starts.
        var message = ticket.message();
        return message.source().equals(Message.SCHEDULES)
                ? message.time()
                : ticket.run().startedAt();
    }

    /** The steps that the parent had recorded. */
    List<StepRecord> prefix() {
        return levels.isEmpty()
                ? List.of()
                : Objects.requireNonNull(levels.getLast().prefix());
    }

    /** The run whose steps are being taken. */
    String runId() {
        return level == levels.size() ? ticket.run().id() : levels.get(level).parent();
    }

    /** Returns the run that has taken a step: this one, or one of its parents. */
    public String runAt(int step) {
        return levels.stream()
                .filter(one -> step < one.step())
                .map(EachPage::parent)
                .findFirst()
                .orElse(ticket.run().id());
    }

    /** Whether the {@code each} at this step is the one whose row comes next. */
    public boolean isNext(int step) {
        return level < levels.size() && levels.get(level).step() == step;
    }

    /** The step of that {@code each}; past all steps when there is none. */
    int nextEach() {
        return isOwn() ? Integer.MAX_VALUE : levels.get(level).step();
    }

    /** Whether the steps are the run's own, not a parent's. */
    boolean isOwn() {
        return level == levels.size();
    }

    /** Enters the row and returns its id. */
    String enter() {
        level++;
        var row =
                level == levels.size() ? ticket.run().row() : levels.get(level).row();
        return required(row);
    }

    private static String required(@Nullable String row) {
        if (row == null) {
            throw new IllegalStateException("a run of an each page has a row");
        }
        return row;
    }
}
