package kontor.kernel.shard.children;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Message;
import kontor.kernel.message.RowFailure;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Guarantees;
import kontor.kernel.run.Branches;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.EachPage;
import kontor.sdk.Rule.Guarantee;
import org.jspecify.annotations.Nullable;

/** The pages of {@code each} steps whose rows are visited here, until the last of their runs has ended. */
public final class OpenPages {
    private static final int STUCK_FRACTION = 10;

    private final Map<String, Page> pages = new HashMap<>();

    private static final class Page {
        final Message message;
        final EachPage page;

        /** A branch that waits keeps its place, so only the next tick of a schedule needs to know, or the next message of its subject. */
        final boolean reportsWaiting;

        final boolean holdsSubject;

        int open;
        int completed;
        int failed;
        List<RowFailure> failures;
        /** The rows that back off, are blocked, or wait for runs that they have started. It is empty after a crash. */
        final Set<String> stuck = new HashSet<>();
        /** The ids of its runs, from when they are first needed until it has reported that they wait. */
        @Nullable
        List<String> runs;

        boolean waits;

        Page(Message message, int open, int completed, int failed) {
            // Thousands of pages may wait, and need nothing of their parent but its address.
            this.message = message.withoutData();
            var whole = Wire.of(message.data(), EachPage.class);
            this.page = whole.withoutParent();
            var guarantees = whole.code() == null
                    ? Guarantees.NONE
                    : whole.code().release().guarantees();
            boolean isOfSchedule = whole.message().source().equals(Message.SCHEDULES);
            this.holdsSubject = whole.branch() && !isOfSchedule && guarantees.has(Guarantee.SUBJECT_ORDER);
            this.reportsWaiting =
                    !whole.branch() || holdsSubject || (isOfSchedule && guarantees.has(Guarantee.TICKS_WHILE_WAITING));
            this.open = open;
            this.completed = completed;
            this.failed = failed;
            // After a crash only the number is known.
            this.failures = failed == 0 ? List.of() : List.of(RowFailure.UNKNOWN);
        }
    }

    /** A page whose runs have all ended, and the shard to report that to. */
    public record Report(int shard, Envelope.PageDone done) {}

    public void open(Message message, int open, int completed, int failed) {
        pages.put(message.id(), new Page(message, open, completed, failed));
    }

    /** Returns all runs of a page that is still open, including those that have ended. */
    public List<String> runs(Envelope.PageCancelled cancelled) {
        var page = pages.get(EachPage.id(cancelled.run(), cancelled.step(), cancelled.page()));
        return page == null ? List.of() : runsOf(page);
    }

    private static List<String> runsOf(Page page) {
        return page.page.ids().stream()
                .map(row -> EachPage.run(page.message, page.page.rule(), row))
                .toList();
    }

    public List<String> ids() {
        return pages.keySet().stream().sorted().toList();
    }

    /** Notes whether a row that leaves memory is stuck. */
    public void left(RunRecord row, boolean waitsForOtherRuns) {
        if (pages.get(row.message()) instanceof Page page) {
            // Like its parent, a branch lets later messages pass if it lacks an entity, or waits long for other runs.
            boolean isStuck = page.holdsSubject
                    ? row.state() == RunState.RETRYING && !row.lacksEntity()
                    : row.state() == RunState.RETRYING || row.state() == RunState.BLOCKED || waitsForOtherRuns;
            if (isStuck) {
                page.stuck.add(row.id());
            } else {
                page.stuck.remove(row.id());
            }
        }
    }

    /**
     * Returns a page of an {@code each} the first time that its remaining rows only wait; otherwise null. If many are stuck, as when a partner
     * is down, further rows would only join them.
     */
    @Nullable
    public EachPage beginsToWait(String id, Predicate<String> isAtWork) {
        var page = pages.get(id);
        if (page == null
                || page.waits
                || !page.reportsWaiting
                || page.stuck.size() * STUCK_FRACTION > page.page.ids().size()) {
            return null;
        }
        var runs = page.runs == null ? runsOf(page) : page.runs;
        page.waits = runs.reversed().stream().noneMatch(isAtWork);
        page.runs = page.waits ? null : runs;
        return page.waits ? page.page : null;
    }

    /** Counts a run as open again that was counted as completed. */
    public void reopened(RunRecord run) {
        var page = pages.get(run.message());
        if (page != null) {
            page.open++;
            page.completed--;
        }
    }

    /** Counts a run that has ended. Returns the report of its page if it was the last run, otherwise null. */
    @Nullable
    public Report ended(RunRecord run, boolean hasUndos) {
        var page = run.row() == null ? null : pages.get(run.message());
        if (page == null) {
            return null;
        }
        page.open--;
        if (run.state() == RunState.COMPLETED) {
            page.completed++;
        } else if (page.page.branch() || !run.endedWithItsPerson()) {
            page.failed++;
            page.failures = RowFailure.joined(page.failures, failures(run));
        }
        if (page.open > 0) {
            return null;
        }
        pages.remove(run.message());
        var each = page.page;
        var done = new Envelope.PageDone(
                each.parent(), each.step(), each.page(), page.completed, page.failed, page.failures);
        return new Report(
                each.shard(),
                each.branch()
                        ? done.of(new Envelope.BranchEnd(
                                run.id(),
                                run.startedAt(),
                                Branches.outcome(run),
                                hasUndos && run.state() == RunState.COMPLETED))
                        : done);
    }

    // A cancelled row has no error and is not listed: the cancellation was deliberate.
    private static List<RowFailure> failures(RunRecord run) {
        return run.error() == null || run.row() == null
                ? List.of()
                : List.of(new RowFailure(run.row(), run.id(), run.error().code()));
    }
}
