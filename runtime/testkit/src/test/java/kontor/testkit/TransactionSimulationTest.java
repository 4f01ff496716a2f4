package kontor.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.Consumer;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Transactions under the faults of {@link SimulatorTest}, with cancellations, timeouts, pauses and a new release. A fenced owner is a shard
 * that dies before or after a write without learning which. {@code -Dkontor.seed=42} runs one seed, {@code -Dkontor.seeds=5000} more.
 */
@Tag("slow")
class TransactionSimulationTest {
    static final int SEEDS = 100;

    @Test
    @Simulator
    void historiesAreSerializableWhateverHappens() {
        long committed = Seeds.first(SEEDS).stream()
                .parallel()
                .map(TransactionSimulationTest::simulate)
                .sum();
        if (Seeds.areFixed()) {
            assertThat(committed).as("committed transactions").isPositive();
        }
    }

    @Test
    @Simulator
    void transactionsThatWantTheSameEntitiesEndWithoutATimeout() {
        Seeds.first(SEEDS / 5).stream().parallel().forEach(TransactionSimulationTest::rush);
    }

    static int simulate(long seed) {
        return judge(seed, true, BankSimulation::run);
    }

    static int rush(long seed) {
        return judge(seed, false, BankSimulation::rush);
    }

    private static int judge(long seed, boolean faults, Consumer<BankSimulation> life) {
        try {
            var simulation = new BankSimulation(seed, faults);
            life.accept(simulation);
            var verdict = new BankVerdict(simulation);
            int committed = verdict.check();
            simulation.node.advance(Duration.ofSeconds(2));
            verdict.checkNothingIsLeft();
            return committed;
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError("seed " + seed + " fails (-Dkontor.seed=" + seed + "): " + e.getMessage(), e);
        }
    }
}
