package kontor.pekko;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.eventstream.EventStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pekko drops messages when its queue to another node is full. This class keeps the steps in flight well below that limit, and
 * counts drops.
 */
final class RemoteTraffic {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteTraffic.class);

    /** An eighth of {@code outbound-message-queue-size}. */
    private static final int MAX_STEPS = 8_192;

    private static final int LOG_EVERY = 10_000;

    private final Semaphore steps = new Semaphore(MAX_STEPS, true);
    private final AtomicLong dropped = new AtomicLong();

    RemoteTraffic(ActorSystem<?> system) {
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

    /** Blocks a run's thread until its step may be sent. */
    <T> CompletionStage<T> bounded(Supplier<CompletionStage<T>> step) {
        steps.acquireUninterruptibly();
        return step.get().whenComplete((_, _) -> steps.release());
    }

    long dropped() {
        return dropped.get();
    }
}
