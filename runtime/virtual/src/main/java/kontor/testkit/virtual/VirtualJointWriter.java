package kontor.testkit.virtual;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.port.Store;
import kontor.kernel.shard.log.JointLog;
import kontor.kernel.shard.log.JointWrite;

/** Carries out the writes of a {@link JointLog} on a virtual node. They outlive a shard that dies alone. */
record VirtualJointWriter(VirtualContext context) implements JointLog.Host {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    @Override
    public void soon(Runnable action) {
        context.task(action);
    }

    @Override
    public void retryLater(Runnable action) {
        context.timers.at(context.now().plus(PAUSE), action);
    }

    // A short rest lets a write meet the shards that have yet to learn of the loss before it.
    @Override
    public void afterRest(Runnable action) {
        context.task(() -> context.delayed(action));
    }

    @Override
    public CompletionStage<Void> write(JointWrite write) {
        var written = new CompletableFuture<Void>();
        mayCrash(Point.Kind.BEFORE_WRITE, write);
        slowly(() -> {
            var refusal = context.chance.refusal();
            // A store that is unreachable may have taken the write.
            if (refusal == null || (!Store.lacksRoom(refusal) && context.chance.next(2) == 0)) {
                store(write);
            }
            mayCrash(Point.Kind.AFTER_WRITE, write);
            slowly(() -> {
                var _ = refusal == null ? written.complete(null) : written.completeExceptionally(refusal);
            });
        });
        return written;
    }

    // A disk takes as long as many messages between shards, so that whole transactions get ahead of it.
    private void slowly(Runnable action) {
        context.task(() -> {
            if (context.chance.next(8) == 0) {
                context.delayed(action);
            } else {
                slowly(action);
            }
        });
    }

    private void mayCrash(Point.Kind kind, JointWrite write) {
        write.records().forEach(record -> context.task(() -> context.point(kind, record.shard(), "a joint write")));
    }

    private void store(JointWrite write) {
        var writes = context.store.joinsWrites() ? List.of(write) : write.records();
        writes.forEach(one -> context.join(context.store.write(one)));
        write.segments().forEach(segment -> context.witness.wrote(segment, context.now()));
    }
}
