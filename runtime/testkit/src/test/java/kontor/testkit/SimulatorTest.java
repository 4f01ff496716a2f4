package kontor.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kontor.kernel.model.Model;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The protocol under crashes, loss, doubling, late and refused writes and jumping clocks, by seed. A failure names its seed; {@code -Dkontor.seed=42} runs just
 * that one, {@code -Dkontor.seeds=5000} runs more.
 */
@Tag("slow")
class SimulatorTest {
    static final int SEEDS = 200;
    private static final Model MODEL = RehearsalModel.model(List.of(Playground.class, Lockers.class));
    private static final Model SAGAS = RehearsalModel.model(List.of(Playground.class, Lockers.class, Sagas.class));

    @Test
    @Simulator
    void nothingIsLostOrDoubledWhateverHappens() {
        var seeds = Seeds.first(SEEDS, 2065505987).stream();
        seeds.parallel().forEach(SimulatorTest::simulate);
    }

    @Test
    @Simulator
    void everyBranchBeginsOnceAndReportsOnceWhateverHappens() {
        var model = RehearsalModel.model(List.of(Playground.class, Lockers.class, Forks.class));
        var seeds = Seeds.first(SEEDS / 5).stream();
        seeds.parallel().forEach(seed -> simulate(seed, new Simulation(model, seed, Forks.VERBS)));
    }

    @Test
    @Simulator
    void aPausedNodeDoesNothingAndAfterwardsEverythingOnce() {
        var seeds = Seeds.first(SEEDS / 5, 1435390268, 1223515847).stream();
        seeds.parallel().forEach(seed -> simulate(seed, new Simulation(MODEL, seed).withPauses()));
    }

    @Test
    @Simulator
    void aNodeThatCannotReadThePausesNowAndThenDoesEverythingOnce() {
        Seeds.first(SEEDS / 10).stream().parallel().forEach(seed -> {
            var simulation = seed % 5 < 2 ? new Simulation(SAGAS, seed, Sagas.VERBS) : new Simulation(MODEL, seed);
            simulate(seed, simulation.withPauses().withStalePauses());
        });
    }

    @Test
    @Simulator
    void branchesStandOrFallWithTheirParentWhateverHappens() {
        Seeds.first(SEEDS / 10).stream().parallel().forEach(SimulatorTest::simulateSagas);
    }

    @Test
    @Simulator
    void soDoThoseOfABatchThatLosesAMessage() {
        var seeds = Seeds.first(SEEDS / 20).stream();
        seeds.parallel().forEach(seed -> simulate(seed, new Simulation(SAGAS, seed, Sagas.BATCHED)));
    }

    @Test
    @Simulator
    void theStepsOfAnOlderNodeTakeEffectOnce() {
        Seeds.first(SEEDS / 20).stream().parallel().forEach(SimulatorTest::simulateOlderCallers);
    }

    @Test
    void aSeedReplaysExactly() {
        for (long seed = 0; seed < 5; seed++) {
            assertThat(simulate(seed)).isEqualTo(simulate(seed)).isNotEqualTo(simulate(seed + 1));
        }
    }

    static void simulateOlderCallers(long seed) {
        var simulation = new Simulation(MODEL, seed);
        simulation.dice.omitSenders();
        simulate(seed, simulation);
    }

    static void simulateSagas(long seed) {
        simulate(seed, new Simulation(SAGAS, seed, Sagas.VERBS));
    }

    /** Runs and checks a seed; returns all that happened. */
    static String simulate(long seed) {
        return simulate(seed, new Simulation(MODEL, seed));
    }

    private static String simulate(long seed, Simulation simulation) {
        try {
            simulation.run();
            new Verdict(simulation).check();
            new BranchVerdict(simulation).check();
            return simulation.transcript.text();
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(
                    "seed " + seed + " fails (run just this one with -Dkontor.seed=" + seed + "): " + e.getMessage(),
                    e);
        }
    }
}
