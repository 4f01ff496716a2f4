package kontor.pekko.shard;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import kontor.kernel.backend.Parallel;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.log.JointLog;
import kontor.kernel.shard.log.JointWrite;
import kontor.pekko.node.NodeContext;
import kontor.sdk.KontorException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the writes of the {@link JointLog} of the shards behind one fence. */
record JointWriter(NodeContext node, WriteFence fence) implements JointLog.Host {
    private static final Logger LOG = LoggerFactory.getLogger(JointWriter.class);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration REST = Duration.ofMinutes(1);

    @Override
    public void soon(Runnable action) {
        node.system().executionContext().execute(action);
    }

    @Override
    public void retryLater(Runnable action) {
        after(PAUSE, action);
    }

    @Override
    public void afterRest(Runnable action) {
        after(REST, action);
    }

    // Pekko's scheduler would throw while the node stops.
    private static void after(Duration pause, Runnable action) {
        CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                .execute(action);
    }

    @Override
    public CompletionStage<Void> write(JointWrite write) {
        return Parallel.catching(() -> node.write(write, fence)).whenComplete((_, failure) -> {
            if (failure != null
                    && !(Futures.cause(failure) instanceof KontorException refusal && Store.lacksRoom(refusal))) {
                LOG.warn(
                        "{}; the joint write of the shards {} is refused, so they restart, and all shards write alone for a minute",
                        Futures.cause(failure).getMessage(),
                        write.segments().stream()
                                .map(ShardRecord::shard)
                                .distinct()
                                .sorted()
                                .toList());
            }
        });
    }
}
