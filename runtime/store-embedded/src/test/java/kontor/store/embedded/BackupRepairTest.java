package kontor.store.embedded;

import static kontor.store.embedded.BackedUp.figure;
import static kontor.store.embedded.BackedUp.ship;
import static kontor.store.embedded.BackedUp.until;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import kontor.store.content.BackedUpFiles;
import kontor.store.content.FileMirror;
import kontor.store.content.FileSettings;
import kontor.store.place.Place;
import kontor.store.place.Places;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A running store notices what its backup has lost, and sends it again. */
final class BackupRepairTest {
    private static final String CONTENT = "3f/file_3f" + "0".repeat(30) + ".0123456789ab";

    private BackedUp site = new BackedUp(Path.of(""));
    private Place backup = Places.folder(Path.of(""));

    @BeforeEach
    void oneFile(@TempDir Path root) {
        site = new BackedUp(root);
        backup = Places.folder(site.backup);
        var files = Places.folder(root.resolve("files"));
        files.put(CONTENT, new byte[10]);
        var settings = new FileSettings(files, root.resolve("spool"), 100, Duration.ofDays(1), () -> "");
        site.mirrors =
                List.of(new FileMirror(settings, new BackedUpFiles(site.target().place())));
    }

    private void delete(String text) {
        site.items(text).forEach(backup::delete);
    }

    private boolean hasFile() {
        return backup.read("files/" + CONTENT)
                .filter(bytes -> bytes.length == 10)
                .isPresent();
    }

    private static void awaitHealth(EmbeddedStore store) {
        until(() -> figure(store, "failing") == 0 && figure(store, "lag_seconds") == 0);
    }

    @Test
    void anEmptiedDestinationHasTheFilesAgainWhenItIsHealthy() {
        try (var store = site.open(site.newFolder())) {
            ship(store, "a");
            delete("");
            ship(store, "b");
            until(() -> figure(store, "bases_total") == 2);
            awaitHealth(store);

            assertThat(hasFile()).isTrue();
        }
        assertThat(site.thingsAt(null)).containsExactly("a", "b");
    }

    @Test
    void aDestinationThatIsEmptiedButForTheHeadIsRepairedThoughAnEarlierTimelineIsGone() {
        site.open(site.newFolder()).close();
        try (var store = site.open(site.restore(null))) {
            ship(store, "a");
            List.of("files/", "timelines/", "heads/00000001", "writers/").forEach(this::delete);
            until(() -> figure(store, "bases_total") >= 2 && hasFile());
            awaitHealth(store);
        }
        assertThat(site.thingsAt(null)).containsExactly("a");
        assertThat(site.audit()).singleElement().asString().contains("heads/00000001 is missing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"files/", ".base", ".log", "writers/"})
    void theBackupFailsUntilALostItemIsMadeUpFor(String item) {
        site.upkeep = Duration.ofMillis(20);
        try (var store = site.open(site.newFolder())) {
            ship(store, "a", "b");
            site.onWrite = name -> {
                if (!name.startsWith("heads/")) {
                    throw BackedUp.away();
                }
            };
            delete(item);
            until(() -> figure(store, "failing") == 1);

            site.comeBack();
            awaitHealth(store);
        }
        assertThat(hasFile()).isTrue();
        assertThat(site.items("writers/")).hasSize(1);
        assertThat(site.thingsAt(null)).containsExactly("a", "b");
    }

    @Test
    void aFileThatIsCutIsSentAgain() {
        site.upkeep = Duration.ofMillis(20);
        try (var _ = site.open(site.newFolder())) {
            backup.put("files/" + CONTENT, new byte[9]);

            until(this::hasFile);
        }
    }

    @Test
    void aBaseThatIsCutIsReplaced() {
        site.upkeep = Duration.ofMillis(20);
        try (var store = site.open(site.newFolder())) {
            ship(store, "a");
            backup.put(site.items(".base").getFirst(), new byte[9]);

            until(() -> figure(store, "bases_total") == 2);
            awaitHealth(store);
        }
        assertThat(site.thingsAt(null)).containsExactly("a");
    }

    @Test
    void aBaseThatWasLostWhileTheStoreWasClosedIsReplacedAtItsStart() {
        var data = site.newFolder();
        try (var store = site.open(data)) {
            ship(store, "a");
        }
        delete(".base");
        try (var store = site.open(data)) {
            until(() -> figure(store, "bases_total") == 1);
            awaitHealth(store);
        }
        assertThat(site.audit()).isEmpty();
    }

    @Test
    void theRetentionKeepsABaseWhoseSuccessorIsAltered() throws IOException {
        site.upkeep = Duration.ofMillis(5);
        Instant moment;
        try (var store = site.open(site.newFolder())) {
            ship(store, "a");
            site.leap = Duration.ofDays(2);
            until(() -> figure(store, "bases_total") == 2);
            DamagedBackupTest.Harm.ALTERED.to(
                    site.backup.resolve(site.items(".base").getLast()));
            ship(store, "b");
            moment = site.now();

            site.leap = Duration.ofDays(20);
            until(() -> figure(store, "bases_total") == 3);
            ship(store, "c", "d");
        }
        assertThat(site.thingsAt(moment)).containsExactly("a", "b");
    }
}
