package kontor.testkit;

import static kontor.testkit.LateRequestsTest.SEEDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import kontor.testkit.simulation.PlantedBug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@link LateRequestsTest} finds known bugs in the dropping of abandoned requests. */
@Tag("slow")
class PlantedLateRequestBugsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            entity/Leases        | waits.getAsBoolean()                    | true                  | 4
            shard/entities/EntityCalls    | new Route(generation + 1)               | new Route(generation) | 22
            shard/entities/EntityCalls    | new Route(nonce)                        | new Route(0)          | 67
            shard/entities/EntityCalls    | .plus(route.lead())                     | ''                    | 3
            """)
    void aPlantedBugIsFound(String file, String right, String wrong, int firstSeed, @TempDir Path folder)
            throws Exception {
        var found = new PlantedBug(Path.of("../kernel/src/main/java/kontor/kernel", file + ".java"), right, wrong)
                .find(folder, LateRequestsTest.class, "simulate", firstSeed, SEEDS);

        assertThat(found).isInstanceOf(AssertionError.class);
    }
}
