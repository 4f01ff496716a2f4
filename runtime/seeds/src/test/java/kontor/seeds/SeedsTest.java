package kontor.seeds;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Objects;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class SeedsTest {
    private final Properties before = (Properties) System.getProperties().clone();

    @BeforeEach
    void clearProperties() {
        System.clearProperty("kontor.seed");
        System.clearProperty("kontor.seeds");
        System.clearProperty("kontor.seeds.sample");
    }

    @AfterEach
    void restoreProperties() {
        System.setProperties(before);
    }

    @Test
    void aBuildPlaysTheFixedSeedsAndEachFoundOneOnce() {
        assertThat(Seeds.areFixed()).isTrue();
        assertThat(Seeds.first(3, 81, 2).stream()).containsExactly(0L, 1L, 2L, 81L);
        assertThat(Seeds.one(7)).isEqualTo(7);
    }

    @Test
    void aGivenCountChangesOnlyTheRanges() {
        System.setProperty("kontor.seeds", "2");

        assertThat(Seeds.from(5, 100, 81).stream()).containsExactly(5L, 6L, 81L);
        assertThat(Seeds.of(7).stream()).containsExactly(7L);
    }

    @Test
    void aGivenSeedIsTheOnlyOneAndIsReadEachTime() {
        for (long seed = 42; seed < 44; seed++) {
            System.setProperty("kontor.seed", Long.toString(seed));

            assertThat(Seeds.areFixed()).isFalse();
            assertThat(Seeds.first(3, 81).stream()).containsExactly(seed);
            assertThat(Seeds.of(7, 8).stream()).containsExactly(seed);
            assertThat(Seeds.one(7)).isEqualTo(seed);
        }
    }

    @Test
    void aSampleIsTheFirstTenthOfASimulatorsSeedsUnlessACountOrASeedIsGiven() throws Throwable {
        Sampling.around(() -> assertThat(Seeds.first(25, 81).count()).isEqualTo(26));
        System.setProperty("kontor.seeds.sample", "true");

        assertThat(Seeds.first(25, 81).count()).as("outside a simulator").isEqualTo(26);
        Sampling.around(() -> {
            assertThat(Seeds.first(25, 81).stream()).containsExactly(0L, 1L, 2L);
            assertThat(Seeds.first(1).stream()).containsExactly(0L);
            assertThat(Seeds.areFixed()).isFalse();
            System.setProperty("kontor.seeds", "30");
            assertThat(Seeds.first(25).count()).isEqualTo(30);
            System.setProperty("kontor.seed", "42");
            assertThat(Seeds.first(25).stream()).containsExactly(42L);
        });
    }

    @Test
    void aMistypedSeedIsRefused() {
        System.setProperty("kontor.seed", "42)");

        assertThatThrownBy(() -> Seeds.first(3)).hasMessageContaining("'42)', but must be a whole number");
    }

    @Test
    void aFailureNamesItsSeed() {
        assertThatThrownBy(() -> Seeds.first(5).forEach(seed -> Objects.checkIndex(seed, 3)))
                .hasMessageStartingWith("seed 3 fails (-Dkontor.seed=3)")
                .hasCauseInstanceOf(IndexOutOfBoundsException.class);
    }
}
