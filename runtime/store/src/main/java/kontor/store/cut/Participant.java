package kontor.store.cut;

import static kontor.kernel.port.Futures.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import kontor.kernel.backend.Parallel;
import kontor.store.cut.Order.Phase;
import kontor.store.cut.Report.State;
import kontor.store.spi.Timing;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's side of a backup: it reads the orders, works the {@link WriteGate}, and reports. */
final class Participant {
    private static final Logger LOG = LoggerFactory.getLogger(Participant.class);

    private static final Duration IDLE_POLL = Duration.ofSeconds(1);
    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration HELD_POLL = Duration.ofMillis(10);
    private static final Duration REPORT_PERIOD = Duration.ofMillis(200);

    /** The period of reports without keys, which show that the node is alive. */
    private static final Duration HEARTBEAT = Duration.ofSeconds(2);

    /** A backup that does not repeat its order for this long is taken for dead. */
    static final Duration ABANDONED = Duration.ofSeconds(60);

    /** Keeps a report near a megabyte if all ids have their greatest length. */
    private static final int KEYS_IN_A_REPORT = 1_000;

    private final Shards store;
    private final Board board;
    private final WriteGate gate;
    private final Timing timing;
    private final Map<Integer, Long> claimed = new ConcurrentHashMap<>();

    private volatile boolean closed;
    private long lastOrder;
    private String lastAttempt = "";
    private @Nullable Session session;

    Participant(Shards store, Board board, WriteGate gate, Timing timing) {
        this.store = store;
        this.board = board;
        this.gate = gate;
        this.timing = timing;
    }

    /** Claims a shard. Its epoch is reported only once the claim has applied all earlier writes. */
    CompletionStage<Long> own(int shard) {
        return store.own(shard).thenApply(epoch -> {
            claimed.merge(shard, epoch, Math::max);
            return epoch;
        });
    }

    boolean hasEverClaimed() {
        return !claimed.isEmpty();
    }

    void start() {
        timing.later(Duration.ZERO, this::poll);
    }

    void close() {
        closed = true;
        gate.endNotes();
    }

    // Each poll schedules the next, so only one runs at a time.
    private void poll() {
        try {
            if (!closed) {
                follow();
            }
        } catch (RuntimeException e) {
            // Keys may be lost, so the node stays silent for the rest of the attempt, which voids it.
            if (session != null && !closed) {
                LOG.warn("this node cannot take part in the backup, which will begin again: {}", e.toString());
            }
            leave();
        }
        if (closed) {
            leave();
        } else {
            timing.later(session == null ? IDLE_POLL : session.token == null ? POLL : HELD_POLL, this::poll);
        }
    }

    private void follow() {
        board.orderAfter(lastOrder).ifPresent(posted -> {
            obey(posted.order());
            lastOrder = posted.number();
        });
        if (session != null && timing.passed(ABANDONED, session.orderedAt)) {
            LOG.warn(
                    "a backup command has not been heard from for {} s, and was probably killed;"
                            + " this node resumes its cleanup, and later backups are not affected",
                    ABANDONED.toSeconds());
            leave();
        }
        if (session != null) {
            session.reportIfDue();
        }
    }

    private void obey(Order order) {
        if (order.phase() == Phase.END || !order.attempt().equals(lastAttempt)) {
            leave();
        }
        if (order.phase() == Phase.NOTE && !order.attempt().equals(lastAttempt)) {
            gate.beginNotes();
            session = new Session(board.enlist(order.attempt()), order.hold());
            lastAttempt = order.attempt();
        }
        if (session != null) {
            session.obey(order);
        }
    }

    private void leave() {
        session = null;
        gate.endNotes();
    }

    private Map<Integer, Long> owned() {
        var owned = new TreeMap<>(claimed);
        owned.entrySet().removeIf(shard -> !store.owns(shard.getKey(), shard.getValue()));
        return owned;
    }

    private Map<Integer, Long> confirmed() {
        var confirmed = new ConcurrentHashMap<Integer, Long>();
        await(Parallel.all(
                owned().entrySet(),
                shard -> store.stillOwns(shard.getKey(), shard.getValue())
                        .thenApply(ours -> ours ? confirmed.put(shard.getKey(), shard.getValue()) : null)));
        return confirmed;
    }

    /** This node's part in one attempt. */
    private final class Session {
        private final long node;
        private final List<String> keys = new ArrayList<>();
        private long reports;
        private int hold;
        private @Nullable Object token;
        private State state = State.BUSY;
        private Duration orderedAt = timing.elapsed();
        private Duration reportedAt = timing.elapsed();

        Session(long node, int hold) {
            this.node = node;
            this.hold = hold;
        }

        void obey(Order order) {
            orderedAt = timing.elapsed();
            if (order.hold() > hold && order.phase() == Phase.HOLD) {
                hold = order.hold();
                state = State.NOTING;
                if (token != null) {
                    gate.release(token);
                }
                var mine = gate.hold();
                token = mine;
                timing.later(Duration.ofMillis(order.limitMillis()), () -> gate.release(mine));
            } else if (order.hold() > hold || (order.phase() == Phase.NOTE && token != null)) {
                boolean kept = token != null && gate.release(token) && order.hold() == hold && state == State.HELD;
                hold = order.hold();
                token = null;
                report(kept ? State.KEPT : State.LAPSED, kept ? confirmed() : owned(), take());
            }
        }

        void reportIfDue() {
            var notes = take();
            var next = stateAfter(notes);
            if (next != state
                    || reports == 0
                    || timing.passed(keys.isEmpty() ? HEARTBEAT : REPORT_PERIOD, reportedAt)) {
                report(next, owned(), notes);
            }
        }

        private State stateAfter(WriteGate.Notes notes) {
            if (token == null) {
                return notes.busy() ? State.BUSY : State.NOTING;
            }
            return notes.still() ? State.HELD : gate.holds(token) ? State.NOTING : State.LAPSED;
        }

        private WriteGate.Notes take() {
            var notes = gate.takeNotes();
            keys.addAll(notes.keys());
            return notes;
        }

        // Only the last part has the new state, which vouches for all keys before it.
        private void report(State next, Map<Integer, Long> epochs, WriteGate.Notes notes) {
            var parts = keys.isEmpty() ? List.of(List.<String>of()) : Parallel.chunks(keys, KEYS_IN_A_REPORT);
            for (int i = 0; i < parts.size(); i++) {
                var shown = i == parts.size() - 1 ? next : State.BUSY;
                board.report(node, ++reports, new Report(parts.get(i), shown, hold, epochs, notes.migrations()));
            }
            keys.clear();
            state = next;
            reportedAt = timing.elapsed();
        }
    }
}
