package kontor.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import kontor.testkit.simulation.PlantedBug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link EditionSimulationTest} finds known bugs of shared turns and checked writes. */
@Tag("slow")
class PlantedEditionBugsTest {
    private static final Path KERNEL = Path.of("../kernel/src/main/java/kontor/kernel");

    enum Bug {
        NOBODY_LENDS_A_TURN("rush", "shard/scheduling/TurnQueue", "run.lends = lends;", ""),
        A_RETRY_IS_OVERTAKEN(
                "simulate", "shard/scheduling/TurnOrder", "sharing(run.rule()) != null && !run.lacksEntity()", "false"),
        AN_ENTITY_COMPARES_NOTHING("simulate", "entity/Expectations", "expected.version() != state.version()", "false");

        final String scenario;
        final String file;
        final String right;
        final String wrong;

        Bug(String scenario, String file, String right, String wrong) {
            this.scenario = scenario;
            this.file = file;
            this.right = right;
            this.wrong = wrong;
        }
    }

    @ParameterizedTest
    @EnumSource(Bug.class)
    void aPlantedBugIsFound(Bug bug, @TempDir Path folder) throws Exception {
        var found = new PlantedBug(KERNEL.resolve(bug.file + ".java"), bug.right, bug.wrong)
                .find(folder, EditionSimulationTest.class, bug.scenario, 0, EditionSimulationTest.SEEDS);

        assertThat(found).isInstanceOf(AssertionError.class);
    }
}
