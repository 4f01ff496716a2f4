package kontor.kernel.shard.core;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import kontor.kernel.flow.GateSignal;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.PendingMessages;
import kontor.kernel.port.Store.Due;
import kontor.kernel.run.RunHost;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardSnapshot;
import kontor.kernel.shard.ShardSnapshot.DelayedMessage;
import kontor.kernel.shard.ShardSnapshot.Outgoing;

/**
 * The envelopes that a shard sends to other shards and receives from them. Each envelope has a sequence number for its
 * destination, and the receiver keeps a watermark for each source forever, so every envelope takes effect once and in
 * order.
 */
public final class Outbox {
    /** The maximum number of envelopes under way to one shard. */
    public static final int WINDOW = 256;

    private final ShardContext context;
    private final Receiver receiver;
    private final Map<Integer, Deque<Outgoing>> waiting = new TreeMap<>();
    private final Map<Integer, Long> posted = new HashMap<>();
    private final Map<Integer, Long> sent = new HashMap<>();
    private final Map<Integer, Long> watermarks = new HashMap<>();
    private final Map<Integer, Long> delivered = new TreeMap<>();
    private final Map<Integer, Long> oldestAtLastNudge = new HashMap<>();
    // A delayed message's timer may have been set twice: from the record that delayed it, and from the store.
    private final RecentValues undelayed = new RecentValues();
    private final Set<String> dueDelayed = new HashSet<>();
    private int size;

    /** Takes an envelope that has arrived at its shard. */
    @FunctionalInterface
    public interface Receiver {
        void receive(Envelope envelope, Moment now, Out out);
    }

    public Outbox(ShardContext context, Receiver receiver, ShardSnapshot snapshot) {
        this.context = context;
        this.receiver = receiver;
        posted.putAll(snapshot.posted());
        watermarks.putAll(snapshot.taken());
        snapshot.outbox().forEach(this::add);
    }

    private void add(Outgoing outgoing) {
        waiting.computeIfAbsent(outgoing.to(), _ -> new ArrayDeque<>()).add(outgoing);
        posted.merge(outgoing.to(), outgoing.sequence(), Math::max);
        size++;
    }

    public int size() {
        return size;
    }

    // --- sending

    /** Sends a message of a run: now or later, to its subject's shard or, without a subject, to this one. */
    public void send(RunHost.Outgoing send, Instant now, Out out) {
        var due = send.due();
        if (due != null && due.isAfter(now)) {
            var message = PendingMessages.delayed(context.model(), send.message());
            out.event(new ShardEvent.Delayed(message, due));
            out.effect(new Effect.Timer(new Due(due, null, Due.outline(message))));
            return;
        }
        route(send.message(), send.local(), now, out);
    }

    private void route(Message message, boolean local, Instant now, Out out) {
        post(
                local ? context.shard() : Ids.shard(message.subject(), context.shards()),
                new Envelope.Sent(message, context.clock().stamp(now)),
                Moment.of(now),
                out);
    }

    public void recoverDelayed(DelayedMessage delayed, Out out) {
        out.effect(new Effect.Timer(new Due(delayed.due(), null, Due.outline(delayed.message()))));
    }

    /** Notes that a delayed message is due. Returns false if that was already noted. */
    public boolean isNewlyDue(Message message) {
        return undelayed.get(message.id()) == null && dueDelayed.add(message.id());
    }

    public void noteSent(Message delayed) {
        dueDelayed.remove(delayed.id());
        undelayed.add(delayed.id(), "");
    }

    public void undelay(Message message, Instant now, Out out) {
        noteSent(message);
        out.event(new ShardEvent.Undelayed(message.id()));
        route(PendingMessages.due(context.model(), message), message.subject().equals(message.id()), now, out);
    }

    /** Posts a signal of flow control. */
    public void signal(int to, GateSignal signal, Instant now, Out out) {
        post(to, new Envelope.Flow(signal), Moment.of(now), out);
    }

    /** Posts an envelope. An envelope for this shard is received in the same record. */
    public void post(int to, Envelope envelope, Moment now, Out out) {
        if (to == context.shard()) {
            receiver.receive(envelope, now, out);
            return;
        }
        var outgoing = new Outgoing(to, posted.getOrDefault(to, 0L) + 1, envelope);
        add(outgoing);
        out.event(new ShardEvent.Posted(to, outgoing.sequence(), envelope));
        pump(to, out);
    }

    // Keeps at most a window of envelopes under way to one shard.
    private void pump(int to, Out out) {
        var queue = waiting.get(to);
        if (queue == null) {
            return;
        }
        var last = queue.getFirst().sequence() + WINDOW - 1;
        var from = sent.getOrDefault(to, 0L);
        var next = queue.stream()
                .takeWhile(outgoing -> outgoing.sequence() <= last)
                .filter(outgoing -> outgoing.sequence() > from)
                .toList();
        if (!next.isEmpty()) {
            sent.put(to, next.getLast().sequence());
            out.effect(new Effect.Post(to, next));
        }
    }

    public void acknowledged(int by, long sequence, Out out) {
        var queue = waiting.get(by);
        while (queue != null && !queue.isEmpty() && queue.getFirst().sequence() <= sequence) {
            queue.removeFirst();
            size--;
            delivered.put(by, sequence);
        }
        if (queue != null && queue.isEmpty()) {
            waiting.remove(by);
            oldestAtLastNudge.remove(by);
        }
        pump(by, out);
    }

    /** Adds the deferred acknowledgements to a record that is written anyway. They only save a resend. */
    public void addDeferred(Out out) {
        delivered.forEach((to, sequence) -> out.event(new ShardEvent.Delivered(to, sequence)));
        delivered.clear();
    }

    /** Resends envelopes that were already unacknowledged at the previous nudge, and records deferred acknowledgements. */
    public void nudge(Out out) {
        undelayed.nudge();
        waiting.forEach((to, queue) -> {
            var oldest = queue.getFirst().sequence();
            if (oldest == oldestAtLastNudge.getOrDefault(to, 0L)) {
                out.effect(new Effect.Post(to, queue.stream().limit(WINDOW).toList()));
            }
            oldestAtLastNudge.put(to, oldest);
        });
        addDeferred(out);
    }

    public void resend(Out out) {
        List.copyOf(waiting.keySet()).forEach(to -> pump(to, out));
    }

    // --- receiving

    public void deliver(int from, List<Outgoing> envelopes, Instant now, Out out) {
        long watermark = watermarks.getOrDefault(from, 0L);
        for (var outgoing : envelopes) {
            if (outgoing.sequence() == watermark + 1) {
                watermark = outgoing.sequence();
                receiver.receive(outgoing.envelope(), Moment.of(now), out);
                if (out.isFull()) {
                    advance(from, watermark, out);
                    out.boundary();
                }
            }
        }
        advance(from, watermark, out);
        out.effect(new Effect.Acknowledge(from, watermark));
    }

    private void advance(int from, long watermark, Out out) {
        if (watermark > watermarks.getOrDefault(from, 0L)) {
            watermarks.put(from, watermark);
            out.event(new ShardEvent.Taken(from, watermark));
        }
    }
}
