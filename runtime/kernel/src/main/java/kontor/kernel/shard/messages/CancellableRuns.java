package kontor.kernel.shard.messages;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
import kontor.kernel.run.Retention;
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
    private final Dispatcher dispatcher;
    private final PendingReads reads;

    /** By subject and by run. */
    private final Map<String, Map<String, Cancellable>> bySubject = new HashMap<>();

    /** Those of them that a message has cancelled, in that order. */
    private final Map<String, Map<String, Cancellable>> cancelled = new HashMap<>();

    /** During a recovery, the cancelled runs that have no place yet, by subject. */
    private final Map<String, List<Cancellable>> unplaced = new HashMap<>();

    /** By cancelled run, the places that hold up the rules which it continues. */
    private final Map<String, List<String>> standIns = new HashMap<>();

    private long lastNumber;

    public CancellableRuns(
            ShardContext context, Outbox outbox, TurnOrder order, Dispatcher dispatcher, PendingReads reads) {
        this.dispatcher = dispatcher;
        this.context = context;
        this.outbox = outbox;
        this.order = order;
        this.reads = reads;
    }

    // --- recovery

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
                if (one.cancelledAt() != null) {
                    unplaced.computeIfAbsent(one.subject(), _ -> new ArrayList<>(1))
                            .add(one);
                }
            }
        }
    }

    /** Restores the places of the runs that were cancelled before a recovered run was accepted. A recovery does not list those that sleep. */
    public void placeBefore(ListedRun run) {
        if (run.hasNotBegun() && unplaced.get(run.subject()) instanceof List<Cancellable> rows) {
            var earlier = rows.stream()
                    .filter(row ->
                            row.cancelledAt() != null && !row.cancelledAt().isAfter(run.startedAt()))
                    .toList();
            rows.removeAll(earlier);
            earlier.forEach(this::place);
        }
        if (run.hasNotBegun() && !run.isRow()) {
            holdUp(run.rule(), run.subject(), run.startedAt());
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
            reserve(row);
            reads.answered(row.run());
        }
    }

    private boolean reserve(Cancellable row) {
        return order.reserve(row.run(), row.rule(), row.subject(), Objects.requireNonNull(row.cancelledAt()));
    }

    // --- runs

    private void add(Cancellable row) {
        lastNumber = Math.max(lastNumber, row.number());
        bySubject.computeIfAbsent(row.subject(), _ -> HashMap.newHashMap(1)).put(row.run(), row);
        if (row.cancelledAt() == null) {
            remove(cancelled, row);
        } else {
            cancelled
                    .computeIfAbsent(row.subject(), _ -> LinkedHashMap.newLinkedHashMap(1))
                    .put(row.run(), row);
        }
    }

    private static void remove(Map<String, Map<String, Cancellable>> from, Cancellable row) {
        from.computeIfPresent(
                row.subject(), (_, rows) -> rows.remove(row.run()) != null && rows.isEmpty() ? null : rows);
    }

    private void save(Cancellable row, Out out) {
        add(row);
        out.event(new ShardEvent.FlowMoved(row.name(), row));
    }

    private void delete(Cancellable row, Out out) {
        remove(bySubject, row);
        remove(cancelled, row);
        out.event(new ShardEvent.FlowMoved(row.name(), null));
    }

    /** Notes a run that has been accepted or retried. It also gets the cancellations of the run that it continues, or of its own last attempt. */
    public void opened(RunRecord run, String predecessor, Out out) {
        var own = typesOf(run.rule());
        var inherited = find(run.subject(), predecessor) instanceof Cancellable row
                ? typesOf(row).stream().filter(type -> !own.contains(type)).toList()
                : List.<String>of();
        if (run.row() == null && !own.isEmpty()) {
            placeCancelled(run.subject());
            holdUp(run.rule(), run.subject(), Instant.MAX);
        }
        if (run.row() == null && !(own.isEmpty() && inherited.isEmpty())) {
            save(new Cancellable(run.id(), run.rule(), run.subject(), lastNumber + 1, null, null, inherited), out);
        }
    }

    /** A cancelled run that has waited for long has given up its place, and takes it again before the run that replaces it. */
    private void placeCancelled(String subject) {
        for (var row : cancelled.getOrDefault(subject, Map.of()).values()) {
            if (reserve(row)) {
                reads.answered(row.run());
            }
        }
    }

    /** Lets a new run wait for the cancelled continuations of its rule's runs, which may be of other rules. */
    private void holdUp(String rule, String subject, Instant accepted) {
        for (var row : cancelled.getOrDefault(subject, Map.of()).values()) {
            if (!row.inherited().isEmpty()
                    && !Objects.requireNonNull(row.cancelledAt()).isAfter(accepted)
                    && !Collections.disjoint(typesOf(row), typesOf(rule))
                    && order.standIn(row.run(), row.rule(), rule, subject) instanceof String place) {
                standIns.computeIfAbsent(row.run(), _ -> new ArrayList<>(1)).add(place);
            }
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

    public void ended(RunRecord run, Out out) {
        if (find(run.subject(), run.id()) instanceof Cancellable row) {
            if (run.state() == RunState.FAILED) {
                save(row.at(run.endedAt(), null), out);
            } else {
                delete(row, out);
            }
            if (standIns.remove(run.id()) instanceof List<String> places) {
                places.forEach(place -> dispatcher.forget(place, out));
            }
        }
    }

    /** Cancels the runs that a message concerns. The newest goes first, so that none gets the turn of another. */
    void accepted(Message message, Instant now, Out out) {
        if (!context.model().cancels(message.type())) {
            return;
        }
        var type = context.model().lexicon().currentName(message.type());
        var concerned = bySubject.getOrDefault(message.subject(), Map.of()).values().stream()
                .filter(row -> row.cancelledAt() == null && typesOf(row).contains(type))
                .sorted(Comparator.comparingLong(Cancellable::number).reversed())
                .toList();
        for (var row : concerned) {
            if (row.failedAt() == null) {
                save(row.at(null, now), out);
                order.reserve(row.run(), row.rule(), row.subject(), now);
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
