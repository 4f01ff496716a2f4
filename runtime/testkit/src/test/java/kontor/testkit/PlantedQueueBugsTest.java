package kontor.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import kontor.testkit.simulation.PlantedBug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The simulation of queues finds a restart that starts queued runs, a job that does, and a stop that a crash loses. */
@Tag("slow")
class PlantedQueueBugsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shard/scheduling/Dispatcher | !run.equals(loaded.run)  | false | deploy
            shard/scheduling/Dispatcher | !run.equals(loaded.run)  | false | cancelAfterRestart
            shard/core/Pauses     | cancellations.isEmpty()  | true  | cancelByJob
            rows/RowChanges  | return isFound ?         | return true ? | stopBranches
            """)
    void aPlantedBugIsFound(String file, String right, String wrong, String scenario, @TempDir Path folder)
            throws Exception {
        var found = new PlantedBug(Path.of("../kernel/src/main/java/kontor/kernel", file + ".java"), right, wrong)
                .find(folder, QueueSimulationTest.class, scenario, 0, QueueSimulationTest.SEEDS);

        assertThat(found).isInstanceOf(AssertionError.class);
    }
}
