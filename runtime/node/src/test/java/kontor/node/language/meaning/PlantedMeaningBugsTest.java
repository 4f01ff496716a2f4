package kontor.node.language.meaning;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import kontor.testkit.simulation.PlantedBug;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link DrawnProgramsTest} finds wrong meanings, which no crash would show. */
@Tag("slow")
class PlantedMeaningBugsTest {
    private static final String KERNEL = "../kernel/src/main/java/kontor/kernel/run/";

    enum Bug {
        THE_EVENT_OF_A_BRANCH_COUNTS_AGAIN(KERNEL + "step/BranchSteps", "steps.seen().addTo(result);", ""),
        TIME_STANDS_STILL_DURING_A_COMMAND(
                KERNEL + "replay/RunTime",
                "hasWaited = ticket.run().release().guarantees().movesTimeAfterWaits();",
                "hasWaited = false;"),
        THE_PARENT_OVERTAKES_A_STOPPED_BRANCH(
                KERNEL + "step/BranchSteps", "steps.has(Guarantee.AWAIT_STOPPED_BRANCHES)", "false"),
        A_LATER_EVENT_WINS(KERNEL + "WaitSteps", "steps.has(Guarantee.EARLIEST_EVENT_WINS)", "false"),
        THE_EVENT_OF_A_STOPPED_SCOPE_COUNTS_AGAIN(
                KERNEL + "step/StoppedBody",
                "steps.seen().takeFrom(found, steps::currentNameOf);",
                "",
                "rehearseChoices"),
        A_CONTINUATION_FORGETS_ITS_EVENTS(
                KERNEL + "replay/SeenMessages", "inheritedStart = handover.start();", "", "rehearseChoices"),
        A_REHEARSAL_RECEIVES_AN_EARLIER_EVENT(
                "../virtual/src/main/java/kontor/testkit/virtual/VirtualContext", "time.plusNanos(actions)", "time");

        final String file;
        final String right;
        final String wrong;
        final String finder;

        Bug(String file, String right, String wrong) {
            this(file, right, wrong, "rehearse");
        }

        Bug(String file, String right, String wrong, String finder) {
            this.finder = finder;
            this.file = file;
            this.right = right;
            this.wrong = wrong;
        }
    }

    @ParameterizedTest
    @EnumSource(Bug.class)
    void aPlantedBugIsFound(Bug bug, @TempDir Path folder) throws Exception {
        var found = new PlantedBug(Path.of(bug.file + ".java"), bug.right, bug.wrong)
                .find(folder, DrawnProgramsTest.class, bug.finder, 0, DrawnProgramsTest.SEEDS);

        assertThat(found).hasMessageStartingWith("only the first ");
    }
}
