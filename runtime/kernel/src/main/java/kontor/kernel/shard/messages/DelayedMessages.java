package kontor.kernel.shard.messages;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.CompletionStage;
import kontor.kernel.message.Message;
import kontor.kernel.port.ShardStore;
import kontor.kernel.port.Store.Due;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.core.DueWork;
import kontor.kernel.shard.core.Outbox;
import kontor.kernel.shard.core.PendingReads;
import org.jspecify.annotations.Nullable;

/** The delayed messages of a shard that are due. The timer of a large one has only its {@linkplain Due#outline outline}, so it is read first. */
public final class DelayedMessages {
    /** Begins the key of an {@link Effect.Load}, which continues with the shard, the time and the id. */
    public static final String KEY = "delayed ";

    private final int shard;
    private final Outbox outbox;
    private final PendingReads reads;
    private final DueWork timers;

    /** They are sent in this order, whichever read ends first. */
    private final SequencedMap<String, Message> due = new LinkedHashMap<>();

    public DelayedMessages(int shard, Outbox outbox, PendingReads reads, DueWork timers) {
        this.shard = shard;
        this.outbox = outbox;
        this.reads = reads;
        this.timers = timers;
    }

    public void send(Instant at, Message message, Instant now, Out out) {
        if (due.isEmpty() && !Due.isOutline(message)) {
            undelay(message, now, out);
            return;
        }
        var key = KEY + shard + " " + at + " " + message.id();
        due.put(key, message);
        timers.begin(key);
        if (Due.isOutline(message)) {
            reads.request(key, out);
        }
    }

    public static CompletionStage<ShardCommand> load(ShardStore store, String key) {
        var parts = key.split(" ", 4);
        return store.delayed(Integer.parseInt(parts[1]), Instant.parse(parts[2]), parts[3])
                .thenApply(found -> new ShardCommand.DelayedRead(key, found.orElse(null)));
    }

    /** Takes the result of a read; null if the message has been sent already. */
    public void read(String key, @Nullable Message message, Instant now, Out out) {
        if (!reads.isCurrent(key, out)) {
            return;
        }
        if (message != null) {
            due.replace(key, message);
        } else if (due.remove(key) instanceof Message gone) {
            outbox.noteSent(gone);
            timers.finished(key);
        }
        while (!due.isEmpty() && !Due.isOutline(due.firstEntry().getValue())) {
            var next = due.pollFirstEntry();
            timers.finished(next.getKey());
            undelay(next.getValue(), now, out);
        }
    }

    private void undelay(Message message, Instant now, Out out) {
        outbox.undelay(message, now, out);
        out.boundary();
    }
}
