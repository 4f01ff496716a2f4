package kontor.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The data folders and the backups of earlier releases open whole. These tests need only a JDK. */
@Tag("slow")
@Isolated
class ReleasedDataTest {
    @TempDir
    Path folder;

    static List<String> releases() throws IOException {
        return Libraries.releases();
    }

    static List<ReleasedStore> continuousBackups() throws IOException {
        return ReleasedStore.backedUp("embedded");
    }

    static List<ReleasedStore> clusterBackups() throws IOException {
        return ReleasedStore.backedUp("postgres");
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aNodeStartsWithTheConfigurationFileAndTheDataFolderOfAReleaseAndLosesNothing(String release) throws Exception {
        var store = new ReleasedStore(release, "embedded");
        store.unpackData(folder);
        var upgrade = new Upgrade(store, folder, "");

        upgrade.useCopyAsProduction();

        upgrade.assertNothingIsLost();
    }

    @ParameterizedTest
    @MethodSource({"continuousBackups", "clusterBackups"})
    void aBackupIsRestoredWholeIntoADataFolder(ReleasedStore store) throws Exception {
        var upgrade = new Upgrade(store, folder, "");

        upgrade.restore();

        upgrade.assertNothingIsLost();
    }

    @Test
    void theComparisonNamesWhatANodeLacksOrAnswersDifferently() throws Exception {
        var store = new ReleasedStore("cd435e9", "embedded");
        var recorded = store.answers();
        var run = recorded.sleepingRuns().getFirst();
        recorded.json().withObject("/entities/Card~1c1/state").put("points", 7).put("colour", "red");
        recorded.json().get("histories").withArrayProperty("Card/c1").addObject();
        recorded.json().withObject("/runs/" + run).put("state", "waiting");
        recorded.json().withObject("/events").putObject("lost");

        assertThat(recorded.lostIn(store.answers()))
                .containsExactlyInAnyOrder(
                        "entities.Card/c1.state.points was 7 and is 0",
                        "entities.Card/c1.state.colour is gone",
                        "histories.Card/c1 had 2 items and has 1",
                        "runs." + run + ".state was \"waiting\" and is \"sleeping\"",
                        "events.lost is gone");
    }
}
