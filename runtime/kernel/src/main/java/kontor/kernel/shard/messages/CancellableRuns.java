package kontor.kernel.shard.messages;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.FlowRow.Cancellable;
import kontor.kernel.flow.GateSignal;
import kontor.kernel.message.Message;
import kontor.kernel.model.RuleModel;
import kontor.kernel.run.Cancellations;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardSnapshot.ListedRun;
import kontor.kernel.shard.core.Outbox;
import kontor.kernel.shard.core.PendingReads;
import kontor.kernel.shard.core.ShardContext;
import kontor.kernel.shard.scheduling.Dispatcher;
import kontor.kernel.shard.scheduling.TurnOrder;
import org.jspecify.annotations.Nullable;

/**
 * The runs of the rules that have {@code cancelOn}, by subject. The message that cancels them comes to the same shard, so they are cancelled in the record
 * that accepts it, wherever they are. A failed run stays, because an operator's retry would do its work after all.
 */
public final class CancellableRuns {
    private final ShardContext context;
    private final Outbox outbox;
    private final TurnOrder order;
    private final PendingReads reads;
    private final ReplacingRuns replacing;

    /** By subject and by run. */
    private final Map<String, Map<String, Cancellable>> bySubject = new HashMap<>();

    /** During a recovery, the cancelled runs that have no place yet, by subject. */
    private final Map<String, List<Cancellable>> unplaced = new HashMap<>();

    private long lastNumber;

    public CancellableRuns(
            ShardContext context, Outbox outbox, TurnOrder order, Dispatcher dispatcher, PendingReads reads) {
        this.replacing = new ReplacingRuns(context, order, dispatcher);
        this.context = context;
        this.outbox = outbox;
        this.order = order;
        this.reads = reads;
    }

    // --- recovery

    /** Takes the stored rows, and deletes those of failed runs that retention may have deleted. */
    public void recover(List<FlowRow> rows, Instant now, Out out) {
        for (var row : rows) {
            if (row instanceof Cancellable one && ReplacingRuns.isExpired(one, now)) {
                out.event(new ShardEvent.FlowMoved(one.name(), null));
                out.boundary();
            } else if (row instanceof Cancellable one) {
                add(one);
                if (one.cancelledAt() != null && one.failedAt() == null) {
                    unplaced.computeIfAbsent(one.subject(), _ -> new ArrayList<>(1))
                            .add(one);
                }
            }
        }
    }

    /** Restores the places of the runs that were cancelled before a recovered run was accepted. A recovery does not list those that sleep. */
    public void placeBefore(ListedRun run, Out out) {
        if (run.hasNotBegun() && find(run.subject(), run.id()) instanceof Cancellable row) {
            replacing.opened(row, out);
        }
        if (run.hasNotBegun() && unplaced.get(run.subject()) instanceof List<Cancellable> rows) {
            var earlier = rows.stream()
                    .filter(row ->
                            row.cancelledAt() != null && !row.cancelledAt().isAfter(run.startedAt()))
                    .toList();
            rows.removeAll(earlier);
            earlier.forEach(this::place);
        }
    }

    /** Restores the remaining places. */
    public void placeRest() {
        unplaced.values().forEach(rows -> rows.forEach(this::place));
        unplaced.clear();
    }

    private void place(Cancellable row) {
        // Its own recovery may have ended it.
        if (find(row.subject(), row.run()) != null) {
            order.reserve(row.run(), row.rule(), row.subject(), Objects.requireNonNull(row.cancelledAt()));
            reads.answered(row.run());
        }
    }

    // --- runs

    private void add(Cancellable row) {
        lastNumber = Math.max(lastNumber, row.number());
        ReplacingRuns.put(bySubject, row);
        if (row.cancelledAt() != null) {
            replacing.cancelled(row);
        }
    }

    private void save(Cancellable row, Out out) {
        add(row);
        out.event(new ShardEvent.FlowMoved(row.name(), row));
    }

    private void delete(Cancellable row, Out out) {
        ReplacingRuns.remove(bySubject, row);
        out.event(new ShardEvent.FlowMoved(row.name(), null));
    }

    /** Notes a run that has been accepted. It also gets the cancellations of the run that it continues, if there is one. */
    void opened(RunRecord run, @Nullable String predecessor, Out out) {
        var inherited = predecessor != null && find(run.subject(), predecessor) instanceof Cancellable row
                ? typesOf(row)
                : List.<String>of();
        if (run.row() == null && !(inherited.isEmpty() && typesOf(run.rule()).isEmpty())) {
            var row =
                    new Cancellable(run.id(), run.rule(), run.subject(), lastNumber + 1, null, null, inherited, false);
            save(row, out);
            if (predecessor == null) {
                replacing.opened(row, out);
            }
        }
    }

    /** Notes that an operator retries a run which had ended. It is not held back. */
    public void reopened(RunRecord run, Out out) {
        if (find(run.subject(), run.id()) instanceof Cancellable row) {
            save(row.at(null, row.cancelledAt()), out);
        } else {
            opened(run, run.id(), out);
        }
    }

    private @Nullable Cancellable find(String subject, String run) {
        return bySubject.getOrDefault(subject, Map.of()).get(run);
    }

    private List<String> typesOf(String rule) {
        return context.model().rule(rule) instanceof RuleModel known
                ? known.flow().openRuns().cancelledBy()
                : List.of();
    }

    private List<String> typesOf(Cancellable row) {
        return Stream.concat(
                        typesOf(row.rule()).stream(),
                        row.inherited().stream().map(context.model().lexicon()::currentName))
                .distinct()
                .toList();
    }

    public void ended(RunRecord run, boolean hasUndos, Out out) {
        if (find(run.subject(), run.id()) instanceof Cancellable row) {
            boolean hasFailed = run.state() == RunState.FAILED;
            if (hasFailed) {
                save(row.failed(run.endedAt(), hasUndos), out);
            } else {
                delete(row, out);
            }
            if (!(hasFailed && hasUndos)) {
                replacing.ended(row, out);
            }
        }
    }

    /** Cancels the runs that a message concerns. The newest goes first, so that none gets the turn of another. */
    void accepted(Message message, Instant now, Out out) {
        if (!context.model().cancels(message.type())) {
            return;
        }
        var type = context.model().lexicon().currentName(message.type());
        var cancelled = bySubject.getOrDefault(message.subject(), Map.of()).values().stream()
                .filter(row -> row.cancelledAt() == null && typesOf(row).contains(type))
                .sorted(Comparator.comparingLong(Cancellable::number).reversed())
                .toList();
        for (var row : cancelled) {
            if (row.failedAt() == null) {
                save(row.at(null, now), out);
                order.reserve(row.run(), row.rule(), row.subject(), now);
            } else if (row.owesUndo()) {
                save(row.at(row.failedAt(), now), out);
            } else {
                delete(row, out);
            }
            outbox.signal(
                    context.shard(),
                    new GateSignal.Cancel(row.run(), Cancellations.byMessage(message, now), row.failedAt() != null),
                    now,
                    out);
        }
    }
}
