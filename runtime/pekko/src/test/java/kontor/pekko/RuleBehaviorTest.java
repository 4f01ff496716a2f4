package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import kontor.kernel.run.RunState;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.PoisonPill;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of a rule's actor. Its timeouts and cancellations are tested with those of runs. */
@Tag("slow")
class RuleBehaviorTest {
    @TempDir
    Path folder;

    /** Returns the actor of the rule that these tests use, if a shard has one. */
    private static Optional<ActorRef> actorOfRule(FaultyNode node) {
        return node.system()
                .classicSystem()
                .actorSelection("/system/sharding/*/*/*/Pantry.rationed-*")
                .resolveOne(Duration.ofSeconds(1))
                .handle((actor, _) -> Optional.ofNullable(actor))
                .toCompletableFuture()
                .join();
    }

    @Test
    void aRuleHasAnActorWhileItIsActiveAndGetsAnotherWhenItIsNeededAgain() {
        try (var node = FaultyNode.open(folder, Duration.ofHours(1), Duration.ofSeconds(1), Duration.ofSeconds(30))) {
            node.submitUntilAccepted(List.of(Pantry.message("rationed", "jar", 1_500)));
            FaultyNode.await("the rule's actor", () -> actorOfRule(node).isPresent());
            FaultyNode.await("its end", () -> actorOfRule(node).isEmpty());

            assertThat(node.runs(RunState.COMPLETED)).isOne();
            assertThat(node.ran(Pantry.message("rationed", "jar", 1)).state()).isEqualTo(RunState.COMPLETED);
            assertThat(node.slow.together).containsExactly(1, 1);
        }
    }

    @Test
    void aRunWhoseActorHasFailedContinuesFromTheStore() {
        try (var node = FaultyNode.open(folder)) {
            node.submitUntilAccepted(List.of(Pantry.message("rationed", "jar", 3_000)));
            FaultyNode.await("the call", () -> !node.slow.together.isEmpty());
            node.slow.hurry();

            actorOfRule(node).orElseThrow().tell(PoisonPill.getInstance(), ActorRef.noSender());

            node.awaitRunsEnded();
            assertThat(node.runs(RunState.COMPLETED)).isOne();
        }
    }
}
