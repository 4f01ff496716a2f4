package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes of entities are compared by meaning. */
@Tag("slow")
class EqualChangesTest {
    @TempDir
    Path folder;

    @Test
    void anEqualStateIsNoEventAlsoAfterARestart() {
        try (var node = FaultyNode.open(folder)) {
            node.ran(Pantry.message("labelled", "jar", 25));
            node.restart();
            node.ran(Pantry.message("labelled", "jar", 0));
            assertThat(node.jar("jar").version()).isOne();
        }
    }

    @Test
    void aRetriedStepThatIsSerializedDifferentlyFindsItsEarlierEffect() {
        try (var node = FaultyNode.open(folder)) {
            // The record that would end the run is lost, after the entity was written.
            var records = new AtomicInteger();
            node.store().refuse(write -> write instanceof ShardRecord && records.incrementAndGet() == 2);
            node.submitUntilAccepted(List.of(Pantry.message("labelled", "jar", 1)));
            node.awaitRunsEnded();
            assertThat(node.runs(RunState.COMPLETED)).isOne();
            assertThat(node.jar("jar").version()).isOne();
        }
    }

    @Test
    void anEntityCanBeCreatedAgainUnderAnIdThatItsRunHasMade() {
        try (var node = FaultyNode.open(folder)) {
            assertThat(node.ran(Pantry.message("renewed", "any", 0)).state()).isEqualTo(RunState.COMPLETED);
        }
    }
}
