package kontor.kernel.flow;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.TreeSet;
import kontor.kernel.model.Model;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The gates that a shard owns. A signal only changes an entry; permits are given in {@link #step}, one at a time, so that the
 * shard can end a record between any two. A gate exists only while it has entries.
 */
public final class Gates {
    /** A clock that goes back by less than this only lengthens waits by that amount. */
    private static final Duration TOLERANCE = Duration.ofSeconds(10);

    private final Map<GateId, Gate> gates = new LinkedHashMap<>();
    private final SequencedSet<Gate> changed = new LinkedHashSet<>();
    private final TreeSet<Gate> timed =
            new TreeSet<>(Comparator.comparing((Gate gate) -> Objects.requireNonNull(gate.due))
                    .thenComparingLong(gate -> gate.serial));
    private long numbers;

    /** No entry is dated later. */
    private Instant latest = Instant.EPOCH;

    /** The shard, as its gates see it. Both calls belong to the shard's current record. */
    public interface Host extends Gate.Host {
        /** Puts a row, or deletes it. */
        @Override
        void store(String name, @Nullable FlowRow row);

        @Override
        void send(int shard, GateSignal signal);
    }

    /** Loads a stored entry. */
    public void recover(GateEntry entry) {
        numbers = Math.max(numbers, entry.number());
        touch(entry.request().stage().gate(), entry.at()).add(entry);
    }

    private Gate touch(GateId id, Instant at) {
        latest = at.isAfter(latest) ? at : latest;
        var gate = gates.computeIfAbsent(id, _ -> new Gate(id, ++numbers));
        changed.add(gate);
        return gate;
    }

    public void enter(GateRequest request, Instant now, Host host) {
        touch(request.stage().gate(), now).enter(++numbers, request, now, host);
    }

    /** Grants a permit without a signal, if one is free and no run waits for it. */
    public boolean tryEnter(GateRequest request, Model model, Instant now, Host host) {
        return touch(request.stage().gate(), now).tryEnter(++numbers, request, model, now, host);
    }

    public void leave(GateSignal.Leave leave, Instant now, Host host) {
        touch(leave.gate(), now).leave(leave.run(), leave.used(), now, host);
    }

    /** Makes every gate check its rule again. */
    public void review() {
        changed.addAll(gates.values());
    }

    /** Makes one decision, at each gate in rotation; returns false when there is none left to make. */
    public boolean step(Model model, Instant now, Host host) {
        if (now.plus(TOLERANCE).isBefore(latest)) {
            latest = now;
            gates.values().forEach(gate -> gate.rewind(now));
            review();
        }
        while (!timed.isEmpty() && !Objects.requireNonNull(timed.first().due).isAfter(now)) {
            var gate = timed.removeFirst();
            gate.due = null;
            changed.add(gate);
        }
        while (!changed.isEmpty()) {
            var gate = changed.removeFirst();
            if (gate.step(model, now, host)) {
                changed.add(gate);
                return true;
            }
            settle(gate, model);
        }
        return false;
    }

    private void settle(Gate gate, Model model) {
        if (gate.due != null) {
            timed.remove(gate);
        }
        gate.due = gate.nextDue(model);
        if (gate.due != null) {
            timed.add(gate);
        } else if (gate.isEmpty()) {
            gates.remove(gate.id);
        }
    }

    /** When {@link #step} has something to do without a signal; null for never. */
    public @Nullable Instant nextDue() {
        return timed.isEmpty() ? null : timed.first().due;
    }

    /** Whether a gate may have a decision to make now. */
    public boolean isBusy() {
        return !changed.isEmpty();
    }

    public boolean isEmpty() {
        return gates.isEmpty();
    }

    public boolean has(GateId id) {
        return gates.containsKey(id);
    }

    /** Returns what holds the runs that wait at a gate. */
    @ApiStatus.Internal
    public Hold holdAt(GateId id) {
        return new Hold(Hold.Reason.GATE, gates.get(id) instanceof Gate gate ? gate.oldestHolder() : null, null);
    }

    /** The queues of all gates, added up over their keys. */
    public List<FlowFigures.Queue> figures() {
        return FlowFigures.Queue.sum(
                gates.values().stream().map(gate -> FlowFigures.Queue.of(gate.id, gate.queued(), gate.permitsInUse())));
    }
}
