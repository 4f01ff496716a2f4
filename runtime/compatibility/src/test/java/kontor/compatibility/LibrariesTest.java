package kontor.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that was written against the classes of an earlier release still links and compiles. */
class LibrariesTest {
    @Test
    void theLibrariesHaveAllThatEarlierReleasesHad(@TempDir Path scratch) throws IOException {
        var built = Libraries.built(scratch);
        assertThat(Libraries.releases())
                .contains("1aa8919", "cd435e9", "fae7243")
                .allSatisfy(release -> assertThat(Breaks.between(Libraries.releasedWithNode(release), built))
                        .as("changes that break programs written against %s", release)
                        .isEmpty());
    }

    @Test
    void theComparisonFindsWhatOneReleaseTookFromTheOther() throws IOException {
        assertThat(Breaks.between(Libraries.released("fae7243"), Libraries.released("1aa8919")))
                .containsExactly(
                        "kontor.kernel.model.Fit.parseTime(String, Class): METHOD_REMOVED",
                        "kontor.kernel.port.Tracing.traceparent(): METHOD_REMOVED",
                        "kontor.sdk.spi.Run.after(Instant, Period, ZoneId): METHOD_ADDED_TO_INTERFACE",
                        "kontor.testkit.contract.LogContract.oldMessagesGoWithTheirRunsUnlessOneIsOpen(): METHOD_REMOVED",
                        "new kontor.kernel.builtin.Handed(Handed$Outcome, String, Long): CONSTRUCTOR_REMOVED");
    }

    @Test
    void aPackageThatAVersionMarksAsInternalMayChangeAfterIt(@TempDir Path scratch) throws IOException {
        assertThat(Breaks.between(Libraries.built(scratch), Libraries.releasedWithNode("cd435e9")))
                .anyMatch(change -> change.startsWith("kontor.sdk.builtin.Invoice$Credit"))
                .noneMatch(change ->
                        change.startsWith("kontor.kernel.run.agent.") || change.startsWith("kontor.sdk.spi.Backoff"));
    }
}
