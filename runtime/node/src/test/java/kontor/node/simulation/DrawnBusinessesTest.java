package kontor.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import kontor.seeds.Chaos;
import kontor.seeds.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Businesses that a seed draws keep every {@link Promise}. A failure names its seed, and prints the business and its history;
 * {@code -Dkontor.seed=42} plays just that one, {@code -Dkontor.seeds=5000} plays more.
 */
@Tag("slow")
class DrawnBusinessesTest {
    private static final int SEEDS = 40;
    private static final int LONG_SEEDS = 1_000;

    private final Simulator simulator = new Simulator(Club.jars());

    @Test
    @kontor.seeds.Simulator
    void everyPromiseHoldsWhereFeaturesMeet() throws IOException {
        var usual = Chaos.size(SEEDS, LONG_SEEDS);
        for (long seed : Seeds.first(usual, 988, 131622098, 86933640, 2015126482).stream()
                .toArray()) {
            var report = simulator.play(seed);
            assertThat(report.broken()).withFailMessage(report::toString).isEmpty();
        }
    }

    @Test
    void aSeedReplaysExactly() throws IOException {
        var first = simulator.play(0).history();
        var second = simulator.play(1).history();

        assertThat(first).isNotEqualTo(second).isEqualTo(simulator.play(0).history());
        assertThat(second).isEqualTo(simulator.play(1).history());
    }
}
