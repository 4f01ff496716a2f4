package kontor.kernel.shard.children;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.GateSignal;
import kontor.kernel.flow.GateSignal.Visit;
import kontor.kernel.flow.GateSignal.Visit.Compensation;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Json;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.Branches;
import kontor.kernel.run.Cancellations;
import kontor.kernel.run.JointUndo;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.RunRecord;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.EachState;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.core.LoadedRun;
import kontor.kernel.shard.core.Moment;
import kontor.kernel.shard.core.Outbox;
import kontor.kernel.shard.core.PendingReads;
import kontor.kernel.shard.core.ShardContext;
import org.jspecify.annotations.Nullable;

/**
 * Takes a parent's outcome to the branches and rows that await it, a few pages at a time and the last page first. Each visit starts at the
 * parent's shard, so it arrives after its page. It is stored until it is over, and begins again after a crash.
 */
public final class PageVisits {
    /** Begins the key under which the runs of a page are read. */
    public static final String KEY = "page ";

    /** How many pages of a parent complete at a time. */
    private static final int COMPLETING = 64;

    private final ShardContext context;
    private final Outbox outbox;
    private final PendingReads reads;
    private final EachSteps each;
    private final Set<String> names = new HashSet<>();
    /** By the key of a page until that has been read, and then by each run that they wait for. */
    private final Map<String, List<OpenVisit>> waiting = new HashMap<>();

    public static final class OpenVisit {
        public Visit visit;
        /** The runs that have compensated during this visit, with or without success. */
        public final Set<String> tried = new HashSet<>();

        private int open;

        private OpenVisit(Visit visit) {
            this.visit = visit;
        }
    }

    public PageVisits(ShardContext context, Outbox outbox, PendingReads reads, EachSteps each) {
        this.context = context;
        this.outbox = outbox;
        this.reads = reads;
        this.each = each;
    }

    // --- at the parent

    /** Lets the children of a run complete that has ended without compensating. */
    public void keep(LoadedRun parent, Moment now, Out out) {
        if (parent.hasUndos()) {
            var all = JointUndo.pending(parent.steps);
            for (var one : all) {
                begin(parent.run, one, Math.min(one.pages(), Math.ceilDiv(COMPLETING, all.size())), null, now, out);
            }
        }
    }

    /** Compensates the children of an earlier step. The parent's step waits for the lanes as an {@code each} does for its pages. */
    public void undo(RunRecord parent, int step, JointUndo children, Moment now, Out out) {
        int lanes = Math.min(children.pages(), children.atOnce());
        var inFlight = children.firstPages(lanes).stream()
                .map(page -> page % lanes)
                .sorted()
                .toList();
        each.open(parent.id(), step, new EachState("", Json.object(), null, true, lanes, inFlight, 0, 0), now, out);
        // Only an operator's word overrides the plain cancellation that the children got together with their parent.
        var by = Cancellations.anyWithoutUndo(parent) ? parent.cancelledBy() : Branches.stopper(parent.id());
        var operation = children.keepsCompleted()
                ? new OperationRecord(Operation.CANCEL, Branches.stopper(parent.id()), now.date())
                : new OperationRecord(Operation.UNDO, by, now.date());
        begin(parent, children, lanes, new Compensation(operation, step, 0, List.of()), now, out);
    }

    private void begin(
            RunRecord parent, JointUndo children, int lanes, @Nullable Compensation undo, Moment now, Out out) {
        for (int page : children.firstPages(lanes)) {
            post(new Visit(parent.id(), context.shard(), children.step(), page, lanes, undo), now, out);
        }
    }

    private void post(Visit visit, Moment now, Out out) {
        outbox.signal(Ids.shard(pageOf(visit), context.shards()), visit, now.clock(), out);
    }

    private static String pageOf(Visit visit) {
        return EachPage.id(visit.parent(), visit.step(), visit.page());
    }

    /** Continues a lane, unless its compensation was cancelled. */
    public void visited(Visit visit, Moment now, Out out) {
        var undo = visit.undo();
        if (undo != null && !each.isOpen(visit.parent(), undo.step())) {
            return;
        }
        if (visit.page() >= visit.lanes()) {
            post(visit.at(visit.page() - visit.lanes(), undo), now, out);
        } else if (undo != null) {
            each.done(
                    new Envelope.PageDone(visit.parent(), undo.step(), visit.page(), 0, undo.failed(), undo.failures()),
                    now,
                    out);
        }
    }

    // --- at the page

    public void recover(List<FlowRow> rows, Out out) {
        for (var row : rows) {
            if (row instanceof FlowRow.Visiting visiting) {
                open(visiting, out);
            }
        }
    }

    public void arrived(Visit visit, Out out) {
        var row = new FlowRow.Visiting(visit);
        if (!names.contains(row.name())) {
            out.event(new ShardEvent.FlowMoved(row.name(), row));
            open(row, out);
        }
    }

    private void open(FlowRow.Visiting row, Out out) {
        names.add(row.name());
        await(KEY + pageOf(row.visit()), new OpenVisit(row.visit()), out);
    }

    private void await(String key, OpenVisit visit, Out out) {
        visit.open++;
        waiting.computeIfAbsent(key, _ -> new ArrayList<>()).add(visit);
        reads.request(key, out);
    }

    /** Takes the runs of a page. It has none if it was never handed out, or if they had nothing to undo and were deleted. */
    public void read(String key, List<String> runs, Moment now, Out out) {
        if (reads.isCurrent(key, out)) {
            for (var visit : of(key)) {
                runs.reversed().forEach(run -> await(run, visit, out));
                done(key, visit, now, out);
            }
        }
    }

    /** Returns the visits that wait for a run. */
    public List<OpenVisit> of(String run) {
        return List.copyOf(waiting.getOrDefault(run, List.of()));
    }

    /** Reads a run again if a visit waits for it. */
    public void changed(String run, Out out) {
        if (waiting.containsKey(run)) {
            reads.request(run, out);
        }
    }

    /** Notes that a visit has nothing more to do for a run. */
    public void done(String run, OpenVisit visit, Moment now, Out out) {
        waiting.computeIfPresent(run, (_, visits) -> visits.remove(visit) && visits.isEmpty() ? null : visits);
        if (--visit.open == 0) {
            var name = new FlowRow.Visiting(visit.visit).name();
            names.remove(name);
            out.event(new ShardEvent.FlowMoved(name, null));
            outbox.signal(visit.visit.shard(), new GateSignal.Visited(visit.visit), now.clock(), out);
        }
    }
}
