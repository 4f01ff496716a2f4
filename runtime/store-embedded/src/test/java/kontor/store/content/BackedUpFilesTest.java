package kontor.store.content;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import kontor.store.place.Places;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackedUpFilesTest {
    private static final Instant DELETED = Instant.parse("2026-11-30T02:00:00Z");
    private static final Duration RETENTION = Duration.ofDays(7);

    @Test
    void aDeletedFileStaysAsLongAsAnArchiveFromBeforeItsDeletion(@TempDir Path folder) {
        var backup = Places.folder(folder.resolve("backup"));
        var manifest = "archives/20261129T020000.000Z-0123abcd/manifest.json";
        backup.put(manifest, new byte[1]);
        var files = new BackedUpFiles(backup);
        files.place().put("3f/file_3f" + "0".repeat(30) + ".0123456789ab", new byte[1]);
        var later = DELETED.plus(Duration.ofDays(30));

        try (var store = EmbeddedStore.open(folder.resolve("data"), List.of(), 1, Settings.standard())) {
            files.prune(store, _ -> false, DELETED, RETENTION);
            files.prune(store, _ -> false, later, RETENTION);
            assertThat(files.place().list("")).hasSize(1);

            backup.delete(manifest);
            files.prune(store, _ -> false, later, RETENTION);
            assertThat(files.place().list("")).isEmpty();
        }
    }

    @Test
    void aFileThatIsNotedAsDeletedGoesAfterTheRetentionAndNoOtherIsLookedAt(@TempDir Path folder) {
        var files = new BackedUpFiles(Places.folder(folder.resolve("backup")));
        var noted = "3f/file_3f" + "0".repeat(30) + ".0123456789ab";
        files.place().put(noted, new byte[1]);
        files.place().put(noted.replace("3f", "4f"), new byte[1]);
        files.noteDeleted(noted, DELETED);

        try (var store = EmbeddedStore.open(folder.resolve("data"), List.of(), 1, Settings.standard())) {
            files.pruneNoted(store, DELETED.plus(RETENTION), RETENTION);
            assertThat(files.place().list("")).hasSize(2);

            files.pruneNoted(store, DELETED.plus(RETENTION).plusSeconds(1), RETENTION);
            assertThat(files.place().list("")).singleElement().asString().contains("file_4f");
        }
    }
}
