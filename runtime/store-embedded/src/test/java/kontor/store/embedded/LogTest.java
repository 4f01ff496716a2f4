package kontor.store.embedded;

import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.updated;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import kontor.kernel.entity.EntityState;
import kontor.kernel.port.Meters;
import kontor.seeds.SeededTest;
import kontor.store.embedded.log.LogFile;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.journal.PlainJournal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every write that the log has acknowledged survives a power cut, is in a backup, and is visible to every read. */
@Tag("when-store-changes")
final class LogTest {
    private static final String LOG_FILE = "kontor.db-log";

    private final FaultyDisk disk = new FaultyDisk();
    private final Path folder;
    private final Path live;
    private final EmbeddedStore store;
    private final Random random = new Random(1);
    private volatile EntityState acknowledged = EntityState.NONE;

    LogTest(@TempDir Path folder) {
        this.folder = folder;
        this.live = folder.resolve("live");
        this.store = EmbeddedStore.open(live, List.of(THING), SHARDS, Settings.standard(), Meters.NONE, disk::over);
    }

    @AfterEach
    void close() {
        store.close();
    }

    private static <T> T got(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private void write(int times, int letters) {
        for (int i = 0; i < times; i++) {
            long version = acknowledged.version() + 1;
            var stored = version == 1
                    ? created("x", "{'id':'x'}", 1)
                    : updated("x", acknowledged, "{'tags':['" + version + "ä".repeat(letters) + "']}", version);
            got(store.write(stored));
            acknowledged = stored.after();
        }
    }

    private Path copyTables() throws IOException {
        var copy = Files.createTempDirectory(folder, "copy");
        for (var name : List.of("kontor.db", "kontor.db-wal")) {
            Files.copy(live.resolve(name), copy.resolve(name));
        }
        return copy;
    }

    /** A folder whose tables lack all ten entries of its log. */
    private Path crashed() throws IOException {
        var copy = copyTables();
        write(10, 1);
        Files.copy(live.resolve(LOG_FILE), copy.resolve(LOG_FILE));
        return copy;
    }

    /** Alters a random byte of an entry, and returns the offset of that entry. */
    private int alter(Path of, int place) throws IOException {
        var bytes = Files.readAllBytes(of.resolve(LOG_FILE));
        var entries = LogFile.entries(bytes);
        int begin = place == 1 ? 0 : entries.get(place - 2).end();
        bytes[random.nextInt(begin, entries.get(place - 1).end())] ^= (byte) random.nextInt(1, 256);
        Files.write(of.resolve(LOG_FILE), bytes);
        return begin;
    }

    private static long version(Path of) {
        return version(of, Settings.standard());
    }

    private static long version(Path of, Settings settings) {
        try (var opened = EmbeddedStore.open(of, List.of(THING), SHARDS, settings)) {
            assertThat(got(opened.verify(_ -> {}))).isEmpty();
            return got(opened.entity("Thing", "x")).orElse(EntityState.NONE).version();
        }
    }

    @SeededTest(1)
    void aPowerCutLosesNothingThatWasAcknowledged(long seed) {
        random.setSeed(seed);
        var cuts = new ConcurrentHashMap<Path, Long>();
        disk.beforeSync = () -> {
            if (random.nextInt(15) == 0) {
                var copy = copyTables();
                Files.write(copy.resolve(LOG_FILE), disk.afterPowerCut(random));
                cuts.put(copy, acknowledged.version());
            }
            return true;
        };
        // Enough for the file to wrap around.
        write(300, 10);
        write(150, 12_000);

        assertThat(cuts)
                .isNotEmpty()
                .allSatisfy((copy, version) ->
                        assertThat(version(copy)).as("seed %s", seed).isBetween(version, version + 1));
    }

    @Test
    void aStartReplaysTheLogOnceAndNeedsNoNouns() throws IOException {
        var copy = crashed();
        EmbeddedStore.open(copy, List.of(), SHARDS, Settings.standard()).close();

        assertThat(copy.resolve(LOG_FILE)).doesNotExist();
        assertThat(version(copy)).isEqualTo(10);
    }

    @SeededTest(1)
    void aTornLastEntryIsDropped(long seed) throws IOException {
        random.setSeed(seed);
        var copy = crashed();
        alter(copy, 10);
        assertThat(version(copy)).isEqualTo(9);
    }

    @SeededTest({1, 2, 3, 4, 5})
    void anAlteredEntryStopsStartAndBackupUnlessTheLossIsAccepted(long seed) throws IOException {
        random.setSeed(seed);
        var copy = crashed();
        int place = random.nextInt(1, 10);
        int begin = alter(copy, place);

        assertThatThrownBy(() -> Backups.copy(copy, folder.resolve("backup")))
                .asString()
                .contains("KON-3004");
        assertThatThrownBy(() -> version(copy))
                .asString()
                .contains("KON-3004", LOG_FILE, "byte " + begin, "entry " + place, "accept-loss");
        assertThat(version(copy, Settings.standard().acceptingLoss())).isEqualTo(place - 1);
    }

    @Test
    void aBackupAndACopyForReadingIncludeWritesThatAreOnlyInTheLog() throws IOException {
        var copy = crashed();
        var restored = Files.createDirectory(folder.resolve("restored"));
        var read = Files.createDirectory(folder.resolve("read"));
        Backups.copy(copy, restored.resolve("kontor.db"));
        Backups.copyForReading(copy, read);

        assertThat(List.of(version(restored), version(read))).containsOnly(10L);
    }

    @Test
    void theLogOfAFileThatABackupHasReplacedIsSetAside() throws IOException {
        var restored = Files.createDirectory(folder.resolve("restored"));
        write(3, 1);
        Backups.copy(live, restored.resolve("kontor.db"));
        write(3, 1);
        Files.copy(live.resolve(LOG_FILE), restored.resolve(LOG_FILE));

        assertThat(version(restored)).isEqualTo(3);
        assertThat(restored.resolve(LOG_FILE + ".set-aside")).exists();
    }

    @Test
    void aFullDiskRefusesOneWriteAndKeepsThoseBefore() {
        write(3, 1);
        disk.full = true;
        assertThatThrownBy(() -> write(1, 1)).hasMessageContaining("KON-3505");
        assertThat(got(store.entity("Thing", "x"))).contains(acknowledged);
        assertThat(got(store.history("Thing", "x", 0, 9))).hasSize(3);

        disk.full = false;
        write(2, 2);
        assertThat(got(store.history("Thing", "x", 0, 9))).hasSize(5);
        assertThat(got(store.verify(_ -> {}))).isEmpty();
    }

    @Test
    void afterAFailedFsyncNothingMoreIsWritten() {
        write(3, 1);
        disk.syncFails = true;
        assertThatThrownBy(() -> write(1, 1)).hasMessageContaining("KON-3500");
        disk.syncFails = false;
        assertThatThrownBy(() -> write(1, 1)).hasMessageContaining("KON-3500");
        assertThat(got(store.history("Thing", "x", 0, 9))).hasSize(3);
    }

    @Test
    void whileTheTablesCannotBeCommittedReadsStillSeeTheLog() throws SQLException {
        try (var other = new SqlConnection(DriverManager.getConnection("jdbc:sqlite:" + live.resolve("kontor.db")))) {
            other.exec("CREATE TRIGGER broken BEFORE INSERT ON k_meta BEGIN SELECT raise(ABORT, 'bad sector'); END");
        }
        write(1, 1);

        assertThat(got(store.history("Thing", "x", 0, 9))).hasSize(1);
        assertThat(store.trouble()).contains("bad sector");
    }

    @Test
    void aWriteThatIsRefusedHalfWayLeavesNothingAndSparesTheEntriesBefore() {
        var entry = new PlainJournal.Entry("twice", 1, 0, "", "", new PlainJournal.Packed(1, "", new byte[1]), null);
        write(3, 1);
        assertThatThrownBy(() -> got(store.plain().append(List.of(entry, entry))))
                .hasMessageContaining("KON-3009");
        write(1, 1);

        assertThat(got(store.plain().highest("twice"))).isZero();
        assertThat(got(store.history("Thing", "x", 0, 9))).hasSize(4);
    }
}
