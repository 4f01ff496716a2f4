package kontor.store.postgres;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import kontor.kernel.backend.Slot;
import kontor.kernel.message.Envelope;
import kontor.kernel.shard.ShardEvent;
import org.jspecify.annotations.Nullable;

/** The {@link Changes} of lanes, envelopes and the other small rows of shards. */
final class SlotChanges {
    private final Map<Peers, Slot.Lane> lanes = new HashMap<>();
    private final Map<Peers, Map<Long, Envelope>> posted = new HashMap<>();
    private final Map<SlotKey, Optional<Slot>> slots = new LinkedHashMap<>();

    private record Peers(int shard, int peer) {}

    /** Raises the numbers of a lane to at least these. The envelopes that are sent are deleted. */
    void raise(int shard, Slot.Lane lane) {
        lanes.merge(
                new Peers(shard, lane.peer()),
                lane,
                (a, b) -> new Slot.Lane(a.peer(), Math.max(a.taken(), b.taken()), Math.max(a.sent(), b.sent())));
    }

    void post(int shard, ShardEvent.Posted envelope) {
        posted.computeIfAbsent(new Peers(shard, envelope.to()), _ -> new HashMap<>())
                .put(envelope.sequence(), envelope.envelope());
    }

    /** Puts a slot, or deletes it if it is null. */
    void put(SlotKey key, @Nullable Slot slot) {
        slots.put(key, Optional.ofNullable(slot));
    }

    void addTo(Changes changes) {
        var envelopes = new Unnest("shard int, peer int, sequence bigint, body text");
        posted.forEach((peers, all) -> all.forEach((sequence, envelope) ->
                envelopes.add(peers.shard(), peers.peer(), sequence, Bodies.of(envelope, Envelope.class))));
        changes.add(
                "INSERT INTO {schema}.outbox SELECT * FROM ",
                envelopes,
                " ON CONFLICT (shard, peer, sequence) DO UPDATE SET body = excluded.body");
        addLanes(changes);
        addSlots(changes);
    }

    private void addLanes(Changes changes) {
        var raised = new Unnest("shard int, peer int, taken bigint, sent bigint");
        var sent = new Unnest("shard int, peer int, sent bigint");
        lanes.forEach((peers, lane) -> {
            raised.add(peers.shard(), peers.peer(), lane.taken(), lane.sent());
            if (lane.sent() > 0) {
                sent.add(peers.shard(), peers.peer(), lane.sent());
            }
        });
        changes.add(
                "INSERT INTO {schema}.lane AS l SELECT * FROM ",
                raised,
                " ON CONFLICT (shard, peer) DO UPDATE"
                        + " SET taken = greatest(l.taken, excluded.taken), sent = greatest(l.sent, excluded.sent)");
        changes.delete("{schema}.outbox", sent, "t.shard = u.shard AND t.peer = u.peer AND t.sequence <= u.sent");
    }

    private void addSlots(Changes changes) {
        var put = new Unnest(SlotKey.COLUMNS + ", due numeric, type text, form text, digest bigint, body text");
        var deleted = new Unnest(SlotKey.COLUMNS);
        slots.forEach((key, slot) -> slot.ifPresentOrElse(one -> add(put, key, one), () -> key.addTo(deleted)));
        changes.add(
                "INSERT INTO {schema}.slot(shard, kind, name, step, due, type, form, digest, body) SELECT * FROM ",
                put,
                " ON CONFLICT (shard, kind, name, step) DO UPDATE SET due = excluded.due, type = excluded.type,"
                        + " form = excluded.form, digest = excluded.digest, body = excluded.body");
        changes.delete(
                "{schema}.slot",
                deleted,
                "t.shard = u.shard AND t.kind = u.kind AND t.name = u.name AND t.step = u.step");
    }

    private static void add(Unnest rows, SlotKey key, Slot slot) {
        var wait = slot instanceof Slot.Wait(var waiting) ? waiting : null;
        var address = wait == null ? null : wait.address();
        rows.add(
                key.shard(),
                key.kind(),
                key.name(),
                key.step(),
                slot instanceof Slot.Delayed(var delayed) ? delayed.due() : null,
                wait == null ? null : wait.type(),
                address == null ? null : Bodies.digest(address.form()),
                address == null ? null : address.digest(),
                Bodies.of(slot));
    }
}
