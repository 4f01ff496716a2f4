package kontor.pekko.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.pekko.FaultyNode;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RemoteTrafficTest {
    private static final Address DEAD = new Address("pekko", "kontor", "dead", 1);
    private static final Address ALIVE = new Address("pekko", "kontor", "alive", 1);

    private final ActorSystem<Void> system =
            ActorSystem.create(Behaviors.empty(), "traffic", ConfigFactory.defaultReference());
    private final RemoteTraffic traffic = new RemoteTraffic(system);

    @AfterEach
    void stop() {
        system.terminate();
    }

    private CompletableFuture<EntityAnswer> send(Address home, CompletableFuture<EntityAnswer> answer) {
        return traffic.send(0, home, () -> answer).toCompletableFuture();
    }

    @Test
    void onlyStepsThatMayHaveGoneToADeadNodeAreGivenUp() {
        var toTheDead = send(DEAD, new CompletableFuture<>());
        var toAnybody = send(null, new CompletableFuture<>());
        var toTheLiving = send(ALIVE, new CompletableFuture<>());
        traffic.giveUp(DEAD);
        FaultyNode.await("the end of the wait", () -> toTheDead.isDone() && toAnybody.isDone());
        assertThat(toTheDead.join())
                .isInstanceOf(EntityAnswer.Unavailable.class)
                .asString()
                .contains("dead:1");
        assertThat(toTheLiving).isNotDone();
    }

    @Test
    void onlyStepsThatWereSentToAShardBeforeItStartedAreGivenUp() {
        var earlier = send(ALIVE, new CompletableFuture<>());
        var toAnotherShard = traffic.send(1, ALIVE, CompletableFuture::new).toCompletableFuture();

        traffic.started(0);
        var later = send(ALIVE, new CompletableFuture<>());

        assertThat(earlier.join()).isInstanceOf(EntityAnswer.Unavailable.class);
        assertThat(List.of(toAnotherShard, later)).noneMatch(CompletableFuture::isDone);
    }

    @Test
    void aTimeoutReachesTheRun() {
        var answer = new CompletableFuture<EntityAnswer>();
        var step = send(ALIVE, answer);
        answer.completeExceptionally(new TimeoutException());
        assertThat(step.exceptionNow()).isInstanceOf(TimeoutException.class);
    }
}
