package kontor.kernel.shard.messages;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.FlowRow.Cancellable;
import kontor.kernel.flow.GateSignal;
import kontor.kernel.message.Message;
import kontor.kernel.model.RuleModel;
import kontor.kernel.run.Cancellations;
import kontor.kernel.run.Retention;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.core.Outbox;
import kontor.kernel.shard.core.ShardContext;
import org.jspecify.annotations.Nullable;

/**
 * The runs of the rules that have {@code cancelOn}, by subject. The message that cancels them comes to the same shard, so they are cancelled in the record
 * that accepts it, wherever they are. A failed run stays, because an operator's retry would do its work after all.
 */
public final class CancellableRuns {
    private final ShardContext context;
    private final Outbox outbox;
    private final Map<String, List<Cancellable>> bySubject = new HashMap<>();
    private long lastNumber;

    public CancellableRuns(ShardContext context, Outbox outbox) {
        this.context = context;
        this.outbox = outbox;
    }

    /** Takes the stored rows, and deletes those of failed runs that retention may have deleted. */
    public void recover(List<FlowRow> rows, Instant now, Out out) {
        for (var row : rows) {
            if (row instanceof Cancellable one
                    && one.failedAt() != null
                    && one.failedAt().plus(Retention.FAILED).isBefore(now)) {
                out.event(new ShardEvent.FlowMoved(one.name(), null));
                out.boundary();
            } else if (row instanceof Cancellable one) {
                add(one);
            }
        }
    }

    private void add(Cancellable row) {
        lastNumber = Math.max(lastNumber, row.number());
        bySubject.computeIfAbsent(row.subject(), _ -> new ArrayList<>(1)).add(row);
    }

    /** Notes a run that has been accepted or retried. */
    public void opened(RunRecord run, Out out) {
        put(run, null, out);
    }

    private void put(RunRecord run, @Nullable Instant failedAt, Out out) {
        if (run.row() == null
                && context.model().rule(run.rule()) instanceof RuleModel rule
                && !rule.flow().openRuns().cancelledBy().isEmpty()) {
            remove(run);
            var row = new Cancellable(run.id(), rule.name(), run.subject(), lastNumber + 1, failedAt);
            add(row);
            out.event(new ShardEvent.FlowMoved(row.name(), row));
        }
    }

    private @Nullable Cancellable remove(RunRecord run) {
        var rows = bySubject.isEmpty() ? null : bySubject.get(run.subject());
        var row = rows == null
                ? null
                : rows.stream()
                        .filter(one -> one.run().equals(run.id()))
                        .findFirst()
                        .orElse(null);
        if (rows != null && rows.remove(row) && rows.isEmpty()) {
            bySubject.remove(run.subject());
        }
        return row;
    }

    public void ended(RunRecord run, Out out) {
        if (remove(run) instanceof Cancellable row) {
            out.event(new ShardEvent.FlowMoved(row.name(), null));
            if (run.state() == RunState.FAILED) {
                put(run, run.endedAt(), out);
            }
        }
    }

    /** Cancels the runs that a message concerns. The newest goes first, so that none gets the turn of another. */
    void accepted(Message message, Instant now, Out out) {
        var model = context.model();
        if (!model.cancels(message.type()) || !(bySubject.get(message.subject()) instanceof List<Cancellable> rows)) {
            return;
        }
        var type = model.lexicon().currentName(message.type());
        var cancelled = rows.stream()
                .filter(row -> model.rule(row.rule()) instanceof RuleModel rule
                        && rule.flow().openRuns().cancelledBy().contains(type))
                .sorted(Comparator.comparingLong(Cancellable::number).reversed())
                .toList();
        rows.removeAll(Set.copyOf(cancelled));
        if (rows.isEmpty()) {
            bySubject.remove(message.subject());
        }
        for (var row : cancelled) {
            out.event(new ShardEvent.FlowMoved(row.name(), null));
            outbox.signal(
                    context.shard(),
                    new GateSignal.Cancel(row.run(), Cancellations.byMessage(message, now), row.failedAt() != null),
                    now,
                    out);
        }
    }
}
