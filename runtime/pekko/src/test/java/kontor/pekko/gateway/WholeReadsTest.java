package kontor.pekko.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import kontor.kernel.port.Write;
import kontor.pekko.FaultyNode;
import kontor.pekko.Pantry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class WholeReadsTest {
    @TempDir
    Path folder;

    private static long count(FaultyNode node, String jar) {
        return Objects.requireNonNull(node.jar(jar).state()).path("count").asLong();
    }

    private static List<Long> both(FaultyNode node) {
        return node.gateway()
                .betweenTransactions(Set.of("Jar"), () -> List.of(count(node, "cask"), count(node, "jug")));
    }

    @Test
    void aStoppedShardDelaysAReadOnlyIfSomeReleaseMayUseTransactions() {
        try (var node = FaultyNode.open(folder)) {
            node.mayTransact = false;
            int starts = node.store().calls("shard");
            node.store().fail("shard");
            node.store().refuse(_ -> true);
            node.submit(List.of(Pantry.message("poured", "cask", 1)));
            FaultyNode.await("a failed restart", () -> node.store().calls("shard") > starts);

            assertThat(node.gateway().betweenTransactions(Set.of("Member"), node::members))
                    .isEmpty();
            assertThatThrownBy(() -> node.gateway().betweenTransactions(Set.of("Member"), () -> {
                        node.mayTransact = true;
                        return node.members();
                    }))
                    .hasMessageContaining("a shard is not running");
            node.store().heal();
        }
    }

    @Test
    void aReadIsRepeatedIfATransactionBeginsAndEndsDuringIt() {
        try (var node = FaultyNode.open(folder)) {
            node.ran(Pantry.message("poured", "cask", 1));
            var read = node.gateway().betweenTransactions(Set.of("Jar"), () -> {
                long cask = count(node, "cask");
                if (cask == -1) {
                    node.ran(Pantry.message("poured", "cask", 2));
                }
                return List.of(cask, count(node, "jug"));
            });

            assertThat(read).containsExactly(-3L, 3L);
        }
    }

    @Test
    void aTransactionThatARestartFindsHalfAppliedIsNotShownAndDelaysNoOtherNoun() {
        try (var node = FaultyNode.open(folder)) {
            node.store().separateShards();
            node.restart();
            node.ran(Pantry.message("poured", "cask", 1));
            node.store()
                    .fill(write -> Write.entitiesOf(write).stream()
                            .anyMatch(one -> one.id().equals("jug")));
            node.submit(List.of(Pantry.message("poured", "cask", 2)));
            FaultyNode.await("one half", () -> count(node, "cask") == -3);
            node.restart();

            assertThatThrownBy(() -> both(node)).hasMessageContaining("could show a part");
            assertThat(node.gateway().betweenTransactions(Set.of("Member"), node::members))
                    .isEmpty();

            node.store().heal();
            node.awaitRunsEnded();
            assertThat(both(node)).containsExactly(-3L, 3L);
        }
    }

    @Test
    void aReadThatOutlastsItsHoldFailsAndTheTransactionsContinue() {
        try (var node = FaultyNode.open(folder)) {
            assertThatThrownBy(() -> node.gateway()
                            .betweenTransactions(Set.of("Jar"), () -> node.ran(Pantry.message("poured", "cask", 1))))
                    .hasFieldOrPropertyWithValue("code", "KON-1575");
            assertThat(count(node, "jug")).isEqualTo(2);
        }
    }
}
