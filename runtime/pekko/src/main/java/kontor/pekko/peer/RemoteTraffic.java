package kontor.pekko.peer;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import kontor.kernel.run.RunHost.EntityAnswer;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pekko drops messages when its queue to another node is full. This class keeps the steps in flight well below that limit, counts
 * drops, and ends the wait for a node that has died or a shard that has moved.
 */
public final class RemoteTraffic {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteTraffic.class);

    /** An eighth of {@code outbound-message-queue-size}. */
    private static final int MAX_STEPS = 8_192;

    private static final int LOG_EVERY = 10_000;

    /** The region sends to a dead node until it has heard of the death, too. */
    private static final Executor ONCE_THE_REGION_KNOWS = CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS);

    /** The steps that have waited in a region for a moving shard are answered in this time. */
    private static final Executor AFTER_BUFFERED_STEPS = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);

    private record Step(int shard, @Nullable Address home, CompletableFuture<EntityAnswer> answer) {}

    private final Semaphore steps = new Semaphore(MAX_STEPS, true);
    private final Set<Step> inFlight = ConcurrentHashMap.newKeySet();
    private final AtomicLong dropped = new AtomicLong();

    public RemoteTraffic(ActorSystem<?> system) {
        var counter = system.systemActorOf(
                Behaviors.<Dropped>receiveMessage(drop -> {
                    if (dropped.getAndIncrement() % LOG_EVERY == 0) {
                        LOG.warn(
                                "a message for {} was dropped, and its sender will ask again: {}",
                                drop.recipient().path().address(),
                                drop.reason());
                    }
                    return Behaviors.same();
                }),
                "drops",
                Props.empty());
        system.eventStream().tell(new EventStream.Subscribe<>(Dropped.class, counter));
    }

    /** Sends a step to the shard that was last seen at {@code home}. Blocks a run's thread until the step may be sent. */
    public CompletionStage<EntityAnswer> send(
            int shard, @Nullable Address home, Supplier<CompletionStage<EntityAnswer>> request) {
        steps.acquireUninterruptibly();
        var step = new Step(shard, home, new CompletableFuture<>());
        inFlight.add(step);
        return step.answer().applyToEither(request.get(), answer -> answer).whenComplete((_, _) -> {
            inFlight.remove(step);
            steps.release();
        });
    }

    /** Ends the wait of the steps that may have gone to a dead node. Their runs repeat them, as after a timeout. */
    public void giveUp(Address dead) {
        var unavailable = new EntityAnswer.Unavailable("the node " + dead.hostPort() + " has died before it answered");
        ONCE_THE_REGION_KNOWS.execute(() -> inFlight.stream()
                .filter(step -> step.home() == null || step.home().equals(dead))
                .forEach(step -> step.answer().complete(unavailable)));
    }

    /** Ends the wait of the steps that were sent to a shard before it started, unless they are answered soon. */
    public void started(int shard) {
        var earlier = inFlight.stream().filter(step -> step.shard() == shard).toList();
        if (!earlier.isEmpty()) {
            var unavailable = new EntityAnswer.Unavailable("shard " + shard + " has moved before it answered");
            AFTER_BUFFERED_STEPS.execute(
                    () -> earlier.forEach(step -> step.answer().complete(unavailable)));
        }
    }

    public long dropped() {
        return dropped.get();
    }
}
