package kontor.node.restore;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.access.KeyRing;
import kontor.kernel.model.Timeline;
import kontor.kernel.port.Meters;
import kontor.store.embedded.Backups;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways in which people put an old store back, and those in which they do not. */
@Tag("when-node-changes")
final class TimelinesTest {
    @TempDir
    Path folder;

    private final List<String> warnings = new ArrayList<>();

    private Timeline start(String data) {
        warnings.clear();
        try (var store = EmbeddedStore.open(folder.resolve(data), List.of(), 4, Settings.standard(), Meters.NONE)) {
            new Timelines(store, () -> KeyRing.EMPTY, folder.resolve(data), InstantSource.system(), warnings::add)
                    .start();
            return Timelines.of(store.plain());
        }
    }

    /** Overwrites files in place, as {@code cp} does. */
    private void copy(String from, String to, String... files) throws IOException {
        Files.createDirectories(folder.resolve(to));
        for (var name : files) {
            var source = folder.resolve(from).resolve(name);
            var target = Files.write(folder.resolve(to).resolve(name), Files.readAllBytes(source));
            Files.setLastModifiedTime(target, Files.getLastModifiedTime(source));
        }
    }

    @Test
    void startingAgainAndAgainOrRenamingTheFolderIsNoRestore() throws IOException {
        var first = start("data");
        for (int i = 0; i < 18; i++) {
            assertThat(start("data")).isEqualTo(first);
        }
        Files.move(folder.resolve("data"), folder.resolve("renamed"));

        assertThat(start("renamed")).isEqualTo(first);
        assertThat(first.restores()).isEmpty();
        assertThat(warnings).isEmpty();
    }

    @Test
    void eachCopyOfAFolderBeginsATimelineOfItsOwnAndWarnsOnce() throws IOException {
        start("data");
        copy("data", "one", "kontor.db", "timeline");
        copy("data", "other", "kontor.db");

        var one = start("one");
        assertThat(warnings.getFirst()).startsWith("KON-3072").contains("its folder is a copy");
        assertThat(start("other").marked("1")).isNotIn("1", one.marked("1"));
        assertThat(start("one")).isEqualTo(one);
        assertThat(warnings).isEmpty();
    }

    @Test
    void aCopyThatOverwritesTheFilesInPlaceIsNoticed() throws IOException {
        start("data");
        copy("data", "copy", "kontor.db", "timeline");
        start("data");
        copy("copy", "data", "kontor.db", "timeline");

        assertThat(start("data").restores()).hasSize(1);
    }

    @Test
    void aBackupIsNoticedThoughNoStartCameBetween() throws IOException {
        start("data");
        Backups.copy(
                folder.resolve("data"),
                Files.createDirectory(folder.resolve("copy")).resolve("kontor.db"));
        copy("copy", "data", "kontor.db");

        assertThat(start("data").restores()).hasSize(1);
        assertThat(warnings.getFirst()).contains("from a backup of 2");
        assertThat(start("data").restores()).hasSize(1);
    }

    @Test
    void aStoreThatIsOlderThanItsFolderIsNoticed() throws IOException {
        start("data");
        copy("data", "copy", "kontor.db");
        start("data");
        copy("copy", "data", "kontor.db");

        assertThat(start("data").restores()).hasSize(1);
        assertThat(warnings.getFirst()).contains("does not know the start");
    }

    @Test
    void aCrashBeforeTheWitnessIsReplacedIsNoRestore() throws IOException {
        start("data");
        var kept = Files.createLink(folder.resolve("kept"), folder.resolve("data/timeline"));
        start("data");
        Files.move(kept, folder.resolve("data/timeline"), StandardCopyOption.REPLACE_EXISTING);

        assertThat(start("data").restores()).isEmpty();
    }
}
