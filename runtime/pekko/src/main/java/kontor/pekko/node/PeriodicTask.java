package kontor.pekko.node;

import java.time.Duration;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tasks that are repeated for as long as the node runs. */
public final class PeriodicTask {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTask.class);

    private PeriodicTask() {}

    /** Runs a task now, and again after each pause. Pekko's scheduler alone would cancel it at its first exception. */
    public static void start(ActorSystem<?> system, String name, Duration pause, Runnable task) {
        Runnable guarded = () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                LOG.error("{} failed; it is repeated", name, e);
            }
        };
        system.scheduler().scheduleWithFixedDelay(Duration.ZERO, pause, guarded, system.executionContext());
    }
}
