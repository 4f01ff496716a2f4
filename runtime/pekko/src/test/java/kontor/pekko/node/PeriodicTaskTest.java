package kontor.pekko.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("when-pekko-changes")
class PeriodicTaskTest {
    @Test
    void aTaskThatThrowsIsRepeated() throws InterruptedException {
        var system = ActorSystem.create(Behaviors.empty(), "repeated");
        var runs = new CountDownLatch(3);
        try {
            PeriodicTask.start(system, "failing", Duration.ofMillis(50), () -> {
                runs.countDown();
                throw new IllegalStateException("on purpose");
            });
            assertThat(runs.await(180, TimeUnit.SECONDS)).isTrue();
        } finally {
            system.terminate();
        }
    }
}
