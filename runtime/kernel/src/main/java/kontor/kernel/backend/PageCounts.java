package kontor.kernel.backend;

import kontor.kernel.message.Message;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardSnapshot.OpenPage;

/**
 * The numbers of runs on a page of an {@code each}. A run that ended because its person was forgotten is in none of them.
 *
 * @param open runs that have not ended
 * @param completed runs that completed, or that only await their parent
 * @param failed runs that ended otherwise
 */
public record PageCounts(int open, int completed, int failed) {
    public static final PageCounts NONE = new PageCounts(0, 0, 0);

    /** Counts the runs of a page. */
    public static PageCounts of(Iterable<RunRecord> runs) {
        var counts = NONE;
        for (var run : runs) {
            counts = counts.plus(run, 1);
        }
        return counts;
    }

    /** Adds a run (1), or takes it away (-1). */
    public PageCounts plus(RunRecord run, int change) {
        if (run.endedWithItsPerson()) {
            return this;
        }
        if (!run.state().ended() && !run.awaitsParent()) {
            return new PageCounts(open + change, completed, failed);
        }
        return run.state() == RunState.COMPLETED || run.awaitsParent()
                ? new PageCounts(open, completed + change, failed)
                : new PageCounts(open, completed, failed + change);
    }

    /** Returns the page of a message with these counts. */
    public OpenPage page(Message message) {
        return new OpenPage(message, open, completed, failed);
    }
}
