package kontor.kernel.shard.scheduling;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.TurnRow;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardSnapshot.ListedRun;
import kontor.kernel.shard.scheduling.Turns.Mailbox;

/** Puts the stored {@link EventPlaces} back between the runs of a recovering shard, while these queue in their {@link RecoveryOrder}. */
public final class RecoveredEvents {
    private final TurnOrder order;
    private final Turns turns;
    private final EventPlaces events;
    private final Map<Mailbox, Stored> byMailbox = new LinkedHashMap<>();

    /** The runs that precede an event and have not queued yet. */
    private final Set<String> ahead = new HashSet<>();

    private static final class Stored {
        final List<TurnRow.Event> rows = new ArrayList<>();
        final List<String> woken = new ArrayList<>();
        int restored;
    }

    public RecoveredEvents(TurnOrder order, Turns turns, EventPlaces events) {
        this.order = order;
        this.turns = turns;
        this.events = events;
    }

    /** Takes the rows, and deletes those whose rules no longer share their turns. */
    public void begin(List<FlowRow> rows, List<ListedRun> runs, Out out) {
        var predecessors = new HashSet<String>();
        rows.stream()
                .filter(TurnRow.Event.class::isInstance)
                .map(TurnRow.Event.class::cast)
                .sorted(Comparator.comparingLong(TurnRow.Event::number))
                .forEach(row -> {
                    if (order.mailboxOf(row.rule(), row.subject()) instanceof Mailbox mailbox) {
                        byMailbox
                                .computeIfAbsent(mailbox, _ -> new Stored())
                                .rows
                                .add(row);
                        Optional.ofNullable(row.after()).ifPresent(predecessors::add);
                    } else {
                        out.event(new ShardEvent.FlowMoved(row.name(), null));
                        out.boundary();
                    }
                });
        runs.stream()
                .filter(run -> run.lacksTurnSince() == null && predecessors.contains(run.id()))
                .forEach(run -> ahead.add(run.id()));
    }

    /** Restores the events that precede a run. Returns false for a run that one of them may have woken, which queues when it has been read. */
    public boolean reach(ListedRun run) {
        var mailbox = byMailbox.isEmpty() || run.isRow() ? null : order.mailboxOf(run.rule(), run.subject());
        var stored = mailbox == null ? null : byMailbox.get(mailbox);
        if (mailbox == null || stored == null) {
            return true;
        }
        if (run.state() == RunState.RUNNING
                && run.lacksTurnSince() instanceof Instant since
                && !since.isBefore(stored.rows.getFirst().accepted())
                && turns.find(run.id()) == null) {
            stored.woken.add(run.id());
            return false;
        }
        restore(
                mailbox,
                stored,
                row -> run.hasNotBegun()
                        && !ahead.contains(row.after())
                        && !row.accepted().isAfter(run.startedAt()));
        ahead.remove(run.id());
        return true;
    }

    /** Restores the events that no run follows. */
    public void end() {
        byMailbox.forEach((mailbox, stored) -> {
            restore(mailbox, stored, _ -> true);
            stored.woken.forEach(run -> events.place(run, stored.rows));
        });
    }

    private void restore(Mailbox mailbox, Stored stored, Predicate<TurnRow.Event> isDue) {
        while (stored.restored < stored.rows.size() && isDue.test(stored.rows.get(stored.restored))) {
            events.add(stored.rows.get(stored.restored++), mailbox);
        }
    }
}
