package kontor.store.embedded;

import static kontor.store.embedded.BackedUp.addThings;
import static kontor.store.embedded.BackedUp.copy;
import static kontor.store.embedded.BackedUp.figure;
import static kontor.store.embedded.BackedUp.ship;
import static kontor.store.embedded.BackedUp.until;
import static kontor.testkit.contract.StoreFixtures.THING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kontor.sdk.KontorException;
import kontor.store.embedded.backup.EmbeddedBackup;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node writes a backup, and each restore begins a timeline of its own. */
final class BackupOwnershipTest {
    private BackedUp site = new BackedUp(Path.of(""));
    private Path data = Path.of("");

    @BeforeEach
    void oneThing(@TempDir Path root) {
        site = new BackedUp(root);
        data = site.newFolder();
        try (var store = site.open(data)) {
            addThings(store, "a");
        }
    }

    /** On a slow machine the start does not wait for the place's answer, and the refusal comes later. */
    private void assertRefused(Path folder, String words) {
        String refusal;
        try (var _ = site.open(folder, List.of(THING), true)) {
            var trouble = folder.resolve("spool/trouble");
            until(() -> trouble.toFile().length() > 0);
            refusal = Files.readString(trouble);
        } catch (KontorException | IOException e) {
            refusal = e.toString();
        }
        assertThat(refusal).contains("KON-3721", words);
    }

    @Test
    void anotherStoreIsRefusedAndChangesNothing() {
        var before = site.items("");

        assertRefused(site.newFolder(), "holds the backup of another store");

        assertThat(site.items("")).isEqualTo(before);
    }

    @Test
    void aRenamedFolderContinuesItsBackup() throws IOException {
        try (var store = site.open(Files.move(data, data.resolveSibling("renamed")))) {
            addThings(store, "b");
        }

        assertThat(site.items(".base")).hasSize(1);
        assertThat(site.thingsAt(null)).containsExactly("a", "b");
    }

    @Test
    void aCopyOfAStoppedFolderAndThenTheOneLeftBehindAreRefusedUntilTheyAreDeclaredARestore() {
        var copied = copy(data, site.newFolder());
        assertRefused(copied, "was last written from another copy");

        new EmbeddedBackup().declareRestore(copied);
        try (var store = site.open(copied)) {
            addThings(store, "b");
        }

        assertRefused(data, "was last written from another copy");
        assertThat(site.thingsAt(null)).containsExactly("a", "b");

        new EmbeddedBackup().declareRestore(data);
        site.open(data).close();
        assertThat(site.thingsAt(null)).containsExactly("a");
    }

    @Test
    void aBackupWithoutAHeartbeatIsContinuedInPlaceAndNotByACopy() {
        // As version 0.2.0 leaves it.
        var usual = site.heartbeat;
        site.heartbeat = Duration.ZERO;
        site.open(data).close();
        site.heartbeat = usual;
        var before = site.items("");

        assertRefused(copy(data, site.newFolder()), "use-as production");
        assertThat(site.items("")).isEqualTo(before);

        try (var store = site.open(data)) {
            addThings(store, "b");
        }
        assertThat(site.items(".base")).hasSize(1);
        assertThat(site.thingsAt(null)).containsExactly("a", "b");
    }

    @Test
    void aCopyAndARestoredCopyAreRefusedWhileTheNodeLives() {
        var copied = copy(data, site.newFolder());
        try (var store = site.open(data)) {
            // Each head makes the next one due.
            site.onWrite = _ -> site.leap = site.leap.plusSeconds(1);
            ship(store, "b");

            assertRefused(site.restore(null), "is being written by another node");
            assertRefused(copied, "is being written by another node");

            ship(store, "c");
        }
        assertThat(site.thingsAt(null)).containsExactly("a", "b", "c");
    }

    @Test
    void aNodeWithASlowHeartbeatIsNotTakenForDeadBetweenTwoOfThem() {
        site.heartbeat = Duration.ofMinutes(5);
        try (var store = site.open(data)) {
            var restored = site.restore(null);
            site.leap = Duration.ofMinutes(4);
            // The heartbeat comes while the copy watches the head.
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(() -> site.leap = Duration.ofMinutes(5));

            assertRefused(restored, "is being written by another node");
            assertThat(figure(store, "owned")).isOne();
        }
    }

    @Test
    void aNodeThatWasTakenForDeadStopsShippingAndItsLatePieceDoesNotCount() {
        try (var old = site.open(data)) {
            var restored = site.restore(null);
            var stuck = new CompletableFuture<Thread>();
            var back = new CompletableFuture<Boolean>();
            site.onWrite = name -> {
                if (name.endsWith(".log") && stuck.complete(Thread.currentThread())) {
                    back.join();
                }
            };
            addThings(old, "late");
            stuck.join();
            site.leap = Duration.ofMinutes(1);
            try (var heir = site.open(restored)) {
                back.complete(true);
                addThings(old, "lost");
                ship(heir, "b");
                until(() -> figure(old, "failing") == 1);
                assertThat(figure(old, "owned")).isZero();
            }
        }
        assertThat(site.thingsAt(null)).containsExactly("a", "b");
        assertThat(site.audit()).isEmpty();
    }

    @Test
    void eachMomentIsRestoredFromTheTimelineThatTheNodeWasOn() {
        var early = site.now();
        Instant abandoned;
        try (var store = site.open(data)) {
            addThings(store, "wrong");
            abandoned = site.now();
        }
        var between = site.now();
        Instant second;
        try (var store = site.open(site.restore(early))) {
            addThings(store, "b");
            second = site.now();
            addThings(store, "c");
        }

        assertThat(site.thingsAt(early)).containsExactly("a");
        assertThat(site.thingsAt(abandoned)).containsExactly("a", "wrong");
        assertThat(site.thingsAt(between)).containsExactly("a", "wrong");
        assertThat(site.thingsAt(second)).containsExactly("a", "b");
        assertThat(site.thingsAt(null)).containsExactly("a", "b", "c");
        assertThatThrownBy(() -> site.restore(Instant.EPOCH)).hasMessageContaining("does not cover");
    }

    @Test
    void aTimelineWhoseBaseNeverArrivedDoesNotPassForTheAbandonedOne() {
        site.onWrite = name -> {
            if (name.endsWith(".base")) {
                throw BackedUp.away();
            }
        };
        try (var store = site.open(site.restore(null), List.of(THING), true)) {
            until(() -> figure(store, "failing") == 1);
            assertThat(figure(store, "lag_seconds")).isPositive();
        }
        assertThatThrownBy(() -> site.restore(null)).hasMessageContainingAll("its base has not arrived", "--at");
    }

    @Test
    void anEntryThatACrashLeftInTheLogAloneContinuesTheTimeline() throws IOException {
        crashAfterUnshippedWrites(1);

        assertThat(site.items(".base")).hasSize(1);
        assertThat(site.thingsAt(null)).containsExactly("a", "b", "c");
    }

    @Test
    void aSpoolThatAPowerCutHasShortenedCostsANewBase() throws IOException {
        crashAfterUnshippedWrites(Integer.MAX_VALUE);

        assertThat(site.items(".base")).hasSize(2);
        assertThat(site.thingsAt(null)).containsExactly("a", "b", "c");
    }

    /** Puts the files of a running store back into its folder, with the spool's last file cut by some bytes. */
    private void crashAfterUnshippedWrites(int cut) throws IOException {
        var crashed = site.newFolder();
        try (var store = site.open(data)) {
            site.goAway();
            addThings(store, "b", "c");
            // A read waits for the tables, so that no file changes during the copy.
            store.lastPosition().toCompletableFuture().join();
            copy(data, crashed);
        }
        for (var name : List.of("kontor.db", "kontor.db-wal", "kontor.db-log")) {
            Files.write(data.resolve(name), Files.readAllBytes(crashed.resolve(name)));
        }
        try (var files = Files.list(data.resolve("spool"))) {
            var last = files.filter(file -> file.toString().endsWith(".changes"))
                    .max(Comparator.naturalOrder())
                    .orElseThrow();
            var bytes = Files.readAllBytes(last);
            Files.write(last, Arrays.copyOf(bytes, Math.max(0, bytes.length - cut)));
        }
        site.comeBack();
        site.open(data).close();
    }
}
