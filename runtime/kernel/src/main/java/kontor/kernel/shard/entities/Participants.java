package kontor.kernel.shard.entities;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.TransactionRow.Committing;
import kontor.kernel.flow.TransactionRow.Reservation;
import kontor.kernel.message.Cause;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Message;
import kontor.kernel.message.TransactionSignal;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.core.Moment;
import kontor.kernel.shard.core.Outbox;
import kontor.kernel.shard.core.ShardContext;
import org.jspecify.annotations.Nullable;

/**
 * The reservations of the shard's entities. It stores them, and ends each only by its coordinator's decision. The messages that a commit
 * causes are held back until every shard has applied it, so that the rules which they start see the whole transaction.
 */
public final class Participants {
    /** A request that has waited this long may be of an attempt that has ended. Many such may be queued, so it asks at once. */
    private static final Duration LONG_WAIT = Duration.ofMillis(500);

    /** A reservation asks its coordinator at its second nudge, and then at this interval. */
    private static final int NUDGES_BETWEEN_INQUIRIES = 3;

    private final ShardContext context;
    private final Outbox outbox;
    private final Map<String, Share> shares = new LinkedHashMap<>();

    /** The shares that are committed, by the run and step that cause their messages. */
    private final Map<String, Share> committed = new HashMap<>();

    private final Deque<Message> released = new ArrayDeque<>();
    private int applying;

    /** The part of one transaction that is on this shard. */
    private static final class Share {
        final String transaction;
        final int coordinator;
        String step;
        final Map<String, Reservation> reservations = new LinkedHashMap<>();

        /** The events that entities have yet to write, by the names of their reservations. */
        final Map<String, EntityVersion> unapplied = new LinkedHashMap<>();

        final List<Message> deferred = new ArrayList<>();

        @Nullable
        Committing commit;

        int nudges;

        Share(Reservation first) {
            transaction = first.transaction();
            coordinator = first.coordinator();
            step = stepOf(first.cause());
        }
    }

    public Participants(ShardContext context, Outbox outbox) {
        this.context = context;
        this.outbox = outbox;
    }

    private static String stepOf(Cause cause) {
        return cause.run() + "." + cause.step();
    }

    /** An entity that has written its change before the restart reports that again. */
    public void recover(List<FlowRow> rows, Instant now, Out out) {
        for (var row : rows) {
            if (row instanceof Reservation reservation) {
                add(reservation);
            }
        }
        for (var row : rows) {
            if (row instanceof Committing commit) {
                begin(Objects.requireNonNull(shares.get(commit.signal().transaction())), commit, out);
            }
        }
        // Their coordinators have mostly restarted, too.
        for (var share : List.copyOf(shares.values())) {
            if (share.commit == null) {
                inquire(share, now, out);
                out.boundary();
            }
        }
    }

    private Share add(Reservation reservation) {
        var share = shares.computeIfAbsent(reservation.transaction(), _ -> new Share(reservation));
        share.reservations.put(reservation.name(), reservation);
        // An earlier step may have reserved other entities in order to read them.
        if (reservation.change() != null) {
            share.step = stepOf(reservation.cause());
        }
        return share;
    }

    public void reserved(Reservation reservation, Instant now, Out out) {
        var share = add(reservation);
        out.event(new ShardEvent.FlowMoved(reservation.name(), reservation));
        if (reservation.askedAt().plus(LONG_WAIT).isBefore(now)) {
            inquire(share, now, out);
        }
    }

    /** A reservation that has been released meanwhile stays so: its row may already be that of the next transaction. */
    public void extended(Reservation reservation, Instant now, Out out) {
        if (shares.get(reservation.transaction()) instanceof Share share
                && share.commit == null
                && share.reservations.containsKey(reservation.name())) {
            reserved(reservation, now, out);
        }
    }

    // --- committing

    public void commit(TransactionSignal.Commit signal, Instant now, Out out) {
        var share = shares.get(signal.transaction());
        if (share == null) {
            post(
                    signal.coordinator(),
                    new TransactionSignal.Applied(signal.transaction(), context.shard(), false),
                    now,
                    out);
            return;
        }
        if (share.commit == null) {
            var commit = new Committing(signal);
            out.event(new ShardEvent.FlowMoved(commit.name(), commit));
            // An entity that was only read has nothing to wait for.
            for (var reservation : List.copyOf(share.reservations.values())) {
                if (reservation.change() == null) {
                    unreserve(share, reservation, out);
                }
            }
            begin(share, commit, out);
        }
        reportIfApplied(share, now, out);
    }

    private void begin(Share share, Committing commit, Out out) {
        share.commit = commit;
        committed.put(share.step, share);
        for (var link : commit.signal().links()) {
            var name = Reservation.nameOf(link.event().noun(), link.event().id());
            if (share.reservations.containsKey(name)) {
                share.unapplied.put(name, link.next());
                applying++;
            }
        }
        apply(share, out);
    }

    private void apply(Share share, Out out) {
        share.unapplied.forEach((name, next) -> {
            var reservation = Objects.requireNonNull(share.reservations.get(name));
            // The change waits for a release that has its noun again.
            if (context.model().noun(reservation.entity().noun()) != null) {
                out.effect(new Effect.Apply(reservation, next));
            }
        });
    }

    /** Keeps a message that an entity has caused if its transaction has not been applied everywhere, and returns whether it did. */
    public boolean holdsBack(Message message) {
        var share = committed.isEmpty() || message.cause() == null ? null : committed.get(stepOf(message.cause()));
        return share != null && share.deferred.add(message);
    }

    public void applied(Reservation reservation, Instant now, Out out) {
        var share = shares.get(reservation.transaction());
        if (share == null || share.unapplied.remove(reservation.name()) == null) {
            return;
        }
        applying--;
        // Otherwise the messages of the entity's next write could overtake those that are held back.
        if (share.deferred.isEmpty()) {
            unreserve(share, reservation, out);
        }
        reportIfApplied(share, now, out);
    }

    private void reportIfApplied(Share share, Instant now, Out out) {
        if (share.unapplied.isEmpty()) {
            boolean holds = !share.reservations.isEmpty();
            if (!holds) {
                end(share, out);
            }
            post(share.coordinator, new TransactionSignal.Applied(share.transaction, context.shard(), holds), now, out);
        }
    }

    // --- ending

    /** A share that is being applied again after a restart gets another release for its next report. */
    public void release(String transaction, Out out) {
        var share = shares.get(transaction);
        if (share != null && share.unapplied.isEmpty()) {
            end(share, out);
        }
    }

    private void end(Share share, Out out) {
        shares.remove(share.transaction);
        List.copyOf(share.reservations.values()).forEach(reservation -> unreserve(share, reservation, out));
        if (share.commit != null) {
            committed.remove(share.step);
            out.event(new ShardEvent.FlowMoved(share.commit.name(), null));
            released.addAll(share.deferred);
        }
    }

    private static void unreserve(Share share, Reservation reservation, Out out) {
        share.reservations.remove(reservation.name());
        out.event(new ShardEvent.FlowMoved(reservation.name(), null));
        out.effect(new Effect.Unreserve(reservation));
    }

    /** Returns a message that was held back and may now start its runs; null if there is none. */
    @Nullable
    public Message nextReleased() {
        return released.poll();
    }

    /** Asks about reservations whose coordinator may have forgotten them, and repeats what an entity may have lost. */
    public void nudge(Instant now, Out out) {
        for (var share : List.copyOf(shares.values())) {
            if (share.nudges > 0) {
                remind(share, out);
            }
            if (share.nudges++ % NUDGES_BETWEEN_INQUIRIES != 1) {
                continue;
            }
            if (share.commit == null) {
                inquire(share, now, out);
            } else {
                apply(share, out);
            }
        }
    }

    private void remind(Share share, Out out) {
        for (var reservation : share.reservations.values()) {
            if (context.model().noun(reservation.entity().noun()) != null) {
                out.effect(new Effect.Remind(reservation.entity()));
            }
        }
    }

    private void inquire(Share share, Instant now, Out out) {
        post(share.coordinator, new TransactionSignal.Inquire(share.transaction, context.shard()), now, out);
    }

    private void post(int shard, TransactionSignal signal, Instant now, Out out) {
        outbox.post(shard, new Envelope.Transaction(signal), Moment.of(now), out);
    }

    /** Whether an entity is about to write, so that its event can share the record of the decision. */
    public boolean isApplying() {
        return applying > 0;
    }

    /** The number of reserved entities. */
    public int size() {
        return shares.values().stream()
                .mapToInt(share -> share.reservations.size())
                .sum();
    }
}
