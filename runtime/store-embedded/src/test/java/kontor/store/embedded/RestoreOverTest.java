package kontor.store.embedded;

import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.created;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import kontor.kernel.where.Filter;
import kontor.sdk.KontorException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy is restored over the store of a killed node, whose write-ahead log is still in the folder. */
@Tag("when-store-changes")
final class RestoreOverTest {
    /** Restarts the WAL every few writes. */
    private static final Settings SHORT_LOG =
            new Settings(1, 1 << 20, 1 << 20, 1 << 20, 0, 40, Duration.ofMinutes(3), 1 << 26, false);

    @TempDir
    Path folder;

    private Path killed;
    private Path copy;

    @BeforeEach
    void folders() throws IOException {
        killed = Files.createDirectories(folder.resolve("killed"));
        copy = folder.resolve("copy.db");
    }

    private static <T> T got(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private EmbeddedStore open(Path of) {
        return EmbeddedStore.open(of, List.of(THING), SHARDS, SHORT_LOG);
    }

    private static void write(EmbeddedStore store, int from, int to) {
        for (int i = from; i < to; i++) {
            got(store.write(created("t" + i, "{'id':'t','views':" + i + "}", i)));
            // A read forces a commit of the tables.
            got(store.lastPosition());
        }
    }

    /** Copies the files of a running node, as kill -9 would leave them. */
    private void kill(Path live) throws IOException {
        for (var name : List.of("kontor.db-log", "kontor.db", "kontor.db-wal", "kontor.db-shm")) {
            Files.copy(live.resolve(name), killed.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private void restore() throws IOException {
        Files.copy(copy, killed.resolve("kontor.db"), StandardCopyOption.REPLACE_EXISTING);
    }

    private long count() {
        try (var store = open(killed)) {
            assertThat(got(store.verify(done -> {}))).isEmpty();
            return got(store.count("Thing", Filter.EVERY));
        }
    }

    private Path aside() {
        return killed.resolve("kontor.db-wal.set-aside");
    }

    @Test
    void aBackupIsRestoredAsItWas() throws IOException {
        var live = folder.resolve("live");
        try (var store = open(live)) {
            write(store, 0, 30);
            got(store.backup(copy.toString()));
            write(store, 30, 33);
            kill(live);
        }
        restore();
        assertThat(count()).isEqualTo(30);
        assertThat(aside()).exists();
        assertThat(count()).as("the next start").isEqualTo(30);
    }

    @Test
    void theFileOfAStoppedNodeIsRestoredAsItWas() throws IOException {
        var live = folder.resolve("live");
        try (var store = open(live)) {
            write(store, 0, 30);
        }
        Files.copy(live.resolve("kontor.db"), copy);
        try (var store = open(live)) {
            write(store, 30, 33);
            kill(live);
        }
        restore();
        assertThat(count()).isEqualTo(30);
        assertThat(aside()).exists();
    }

    @Test
    void aFileCopiedWhileTheNodeWorkedIsNotMixedWithALaterLog() throws IOException {
        var live = folder.resolve("live");
        try (var store = open(live)) {
            write(store, 0, 30);
            Files.copy(live.resolve("kontor.db"), copy);
            double logs = store.figures().get("store_checkpoints_total");
            for (int i = 30; store.figures().get("store_checkpoints_total") < logs + 3; i += 10) {
                write(store, i, i + 10);
            }
            write(store, 5000, 5003);
            kill(live);
        }
        restore();
        // Such a copy lacks the content of the WAL at that time. It is read alone or refused, never mixed with newer
        // pages.
        try {
            assertThat(count()).isLessThanOrEqualTo(30);
        } catch (KontorException refusal) {
            assertThat(refusal.code()).isEqualTo("KON-3004");
        }
        assertThat(aside()).exists();
    }

    @Test
    void aCopyWithItsWalKeepsTheWritesInIt() throws IOException {
        var live = folder.resolve("live");
        try (var store = open(live)) {
            for (int i = 0; i < 25; i++) {
                write(store, i, i + 1);
                kill(live);
                assertThat(count()).isEqualTo(i + 1);
            }
        }
        assertThat(aside()).doesNotExist();
    }

    @Test
    void aDamagedLogOfAnotherFileIsSetAsideToo() throws IOException {
        var live = folder.resolve("live");
        try (var store = open(live)) {
            write(store, 0, 5);
            got(store.backup(copy.toString()));
            write(store, 5, 8);
            kill(live);
        }
        restore();
        var wal = Files.readAllBytes(killed.resolve("kontor.db-wal"));
        wal[32 + 24 + 5] ^= 1;
        Files.write(killed.resolve("kontor.db-wal"), wal);
        assertThat(count()).isEqualTo(5);
    }

    @Test
    void aBackupOfTheTwoIsRefused() throws IOException {
        var live = folder.resolve("live");
        try (var store = open(live)) {
            write(store, 0, 5);
            got(store.backup(copy.toString()));
            write(store, 5, 8);
            kill(live);
        }
        restore();
        assertThatThrownBy(() -> Backups.copy(killed, folder.resolve("mixed.db")))
                .isInstanceOfSatisfying(
                        KontorException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo("KON-3071"));
    }
}
