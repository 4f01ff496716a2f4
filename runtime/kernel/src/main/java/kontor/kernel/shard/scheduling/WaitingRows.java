package kontor.kernel.shard.scheduling;

import java.time.Instant;
import kontor.kernel.flow.GateSignal;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.children.OpenPages;
import kontor.kernel.shard.core.LoadedRun;
import kontor.kernel.shard.core.Outbox;
import kontor.kernel.shard.gates.PassTable;

/** Tells the run that has an {@code each} when the remaining rows of a page only wait, so that they hold up no further page. */
public final class WaitingRows {
    private final Outbox outbox;
    private final OpenPages pages;
    private final Turns turns;
    private final PassTable table;

    public WaitingRows(Outbox outbox, OpenPages pages, Turns turns, PassTable table) {
        this.outbox = outbox;
        this.pages = pages;
        this.turns = turns;
        this.table = table;
    }

    /** Reports those again that wait, because an earlier version may have begun them. */
    public void recover(Instant now, Out out) {
        for (var page : pages.ids()) {
            report(page, now, out);
            out.boundary();
        }
    }

    /** Looks at the page of a run that has left memory, and has been counted if it has ended. */
    public void left(LoadedRun loaded, Instant now, Out out) {
        var run = loaded.run;
        if (run.row() != null) {
            pages.left(run, loaded.waitsForOtherRuns());
            report(run.message(), now, out);
        }
    }

    private void report(String id, Instant now, Out out) {
        // Rows at a gate count as working, or a limit would queue all rows at once.
        if (pages.beginsToWait(id, run -> turns.find(run) != null || table.has(run)) instanceof EachPage page) {
            outbox.signal(page.shard(), new GateSignal.Yield(page.parent(), page.step(), page.page()), now, out);
        }
    }
}
