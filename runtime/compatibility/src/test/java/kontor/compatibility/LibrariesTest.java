package kontor.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A program that was written against an earlier release still links and compiles, and no type joins that promise by accident. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LibrariesTest {
    private final Map<String, Libraries> releases = new TreeMap<>();
    private Libraries built;

    @BeforeAll
    void read(@TempDir Path scratch) throws IOException {
        built = Libraries.built(scratch);
        for (var release : Libraries.releases()) {
            releases.put(release, Libraries.releasedWithNode(release));
        }
    }

    @Test
    void theLibrariesHaveAllThatEarlierReleasesHad() {
        assertThat(releases)
                .containsKeys("fae7243", "1aa8919", "cd435e9", "774a409", "1a1876a")
                .allSatisfy((name, release) -> assertThat(Breaks.between(release, built))
                        .as("changes that break programs written against %s", name)
                        .isEmpty());
    }

    @Test
    void eachNewPublicTypeIsForAuthorsOrIsMarkedAsInternal() {
        var released = releases.values().stream().map(Libraries::surface).toList();
        assertThat(built.surface().growthSince(released))
                .as(
                        "new public types outside the SDK, the client and the package kontor.testkit, which the next release"
                                + " would make permanent. Make each package-private, or annotate it with @ApiStatus.Internal;"
                                + " see docs/reference/stability.md#new-types")
                .isEmpty();
    }

    @Test
    void theCheckFindsTheTypesThatWereAddedAfterAnEarlierRelease() {
        assertThat(built.surface().growthSince(List.of(releases.get("cd435e9").surface())))
                .contains("kontor.pekko.Joining")
                .doesNotContain("kontor.pekko.PekkoNode", "kontor.sdk.Policy", "kontor.ingress.access.KeyClaims");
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
    void aPackageThatAVersionMarksAsInternalMayChangeAfterIt() {
        assertThat(built.surface().types())
                .contains("kontor.sdk.builtin.Invoice$Credit")
                .noneMatch(type ->
                        type.startsWith("kontor.kernel.run.agent.") || type.startsWith("kontor.sdk.spi.Backoff"));
    }
}
