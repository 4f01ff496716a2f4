package kontor.node.simulation.lives;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import kontor.seeds.Seeds;
import kontor.seeds.Simulator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Retention changes nothing that a run does. Under edits, a run has the effects of one release alone, or it stops visibly after the check has
 * objected. {@code -Dkontor.seed=42} plays one seed, and {@code -Dkontor.seeds=50} plays more. The output has the story of each failed life.
 */
@Tag("slow")
class DrawnLivesTest {
    private static final Logger LOG = LoggerFactory.getLogger(DrawnLivesTest.class);

    /** A seed has about a hundred lives. In this one, open runs meet every kind of edit. */
    private static final int FIRST_SEED = 8;

    @Test
    @Simulator
    @Timeout(1_800)
    void aRunComputesTheRightResultThroughYearsOfPruningAndEdits() {
        var failures = new LinkedHashMap<String, String>();
        var moves = new Moves();
        Seeds.from(FIRST_SEED, 1, 7, 9, 1888538180, 1086127687).forEach(seed -> {
            var oracles = Oracles.play(Plot.draw(seed));
            assertThat(oracles.pruned().pruned()).as("pruned messages").isPositive();
            for (var finding : oracles.findings()) {
                var summary = "-Dkontor.seed=" + seed + " " + finding.summary();
                LOG.warn("{}\n{}", summary, finding.story());
                failures.put(summary, finding.story());
            }
            moves.addAll(oracles.pruned().moves());
        });
        LOG.warn("{}", moves);

        assertThat(failures)
                .withFailMessage(() -> "%d lives fail:\n%s\nThe first:\n%s"
                        .formatted(
                                failures.size(),
                                String.join("\n", failures.keySet()),
                                failures.firstEntry().getValue()))
                .isEmpty();
        // A node that kept every run on its release would satisfy both oracles.
        if (Seeds.areFixed()) {
            assertThat(moves.percent(edit -> edit.isHarmless))
                    .as(moves::toString)
                    .isGreaterThanOrEqualTo(85);
            assertThat(Edit.values())
                    .as(moves::toString)
                    .allMatch(edit -> !edit.isHarmless || moves.percent(edit::equals) >= 50);
        }
    }
}
