package kontor.store.embedded.maintenance;

import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.message;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import kontor.kernel.model.Json;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.where.Filter;
import kontor.store.embedded.Backups;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk space of deleted rows is reclaimed. */
@Tag("when-store-changes")
final class VacuumTest {
    private static final int MIB = 1 << 20;

    @TempDir
    Path folder;

    private static <T> T got(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private EmbeddedStore open() {
        return EmbeddedStore.open(folder, List.of(THING), SHARDS, Settings.standard());
    }

    private long size() throws IOException {
        return Files.size(folder.resolve("kontor.db"));
    }

    /** Writes messages of 100 KB each, which can be pruned once they are old. */
    private static void messages(EmbeddedStore store, int count) {
        var data = Json.object().put("text", "x".repeat(100_000));
        for (int i = 0; i < count; i++) {
            var message = message("m-" + i, "Thing.asked", "x", data, i);
            got(store.write(new ShardRecord(0, i + 1, 1, List.of(new ShardEvent.Accepted(message, List.of())))));
        }
    }

    @Test
    void pruningShrinksTheFileWhileTheNodeRuns() throws IOException {
        try (var store = open()) {
            messages(store, 300);
            got(store.write(created("kept", "{'id':'kept','views':1}", 1)));
            assertThat(got(store.prune(at(1000)))).isEqualTo(299);
            // The checkpoint runs in the background.
            await(() -> size() < 6 * MIB);
            assertThat(got(store.count("Thing", Filter.EVERY))).isEqualTo(1);
        }
        assertThat(size()).isLessThan(6 * MIB);
        try (var store = open()) {
            assertThat(got(store.verify(done -> {}))).isEmpty();
        }
    }

    /** Turns auto_vacuum off, as in a store of an earlier release. */
    private void madeByAnEarlierRelease() throws SQLException {
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("kontor.db"));
                var statement = connection.createStatement()) {
            statement.execute("PRAGMA journal_mode = DELETE");
            statement.execute("PRAGMA auto_vacuum = NONE");
            statement.execute("VACUUM");
            assertThat(statement.executeQuery("PRAGMA auto_vacuum").getInt(1)).isZero();
            statement.execute("PRAGMA journal_mode = WAL");
        }
    }

    @Test
    void aStoreOfAnEarlierReleaseShrinksToo() throws IOException, SQLException {
        try (var store = open()) {
            messages(store, 100);
        }
        madeByAnEarlierRelease();
        try (var store = open()) {
            assertThat(got(store.prune(at(1000)))).isEqualTo(99);
        }
        assertThat(size()).isLessThan(6 * MIB);
    }

    @Test
    void aBackupOfALargeStoreOfAnEarlierReleaseShrinks() throws IOException, SQLException {
        try (var store = open()) {
            messages(store, 100);
        }
        madeByAnEarlierRelease();
        var file = folder.resolve("kontor.db");
        var copy = folder.resolve("compact.db");
        Backups.copy(folder, copy);
        Files.move(copy, file, StandardCopyOption.REPLACE_EXISTING);
        var usual = Settings.standard();
        var small = new Settings(
                1,
                usual.queueBytes(),
                usual.batchBytes(),
                usual.cacheBytes(),
                0,
                usual.checkpointPages(),
                usual.readLimit(),
                // Every file counts as large.
                0,
                false);
        try (var store = EmbeddedStore.open(folder, List.of(THING), SHARDS, small)) {
            assertThat(got(store.prune(at(1000)))).isEqualTo(99);
        }
        assertThat(size()).isLessThan(6 * MIB);
    }

    /** A condition on files. */
    private interface Condition {
        boolean holds() throws IOException;
    }

    private static void await(Condition condition) throws IOException {
        long end = System.nanoTime() + Duration.ofMinutes(3).toNanos();
        while (!condition.holds() && System.nanoTime() < end) {
            LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
        }
        assertThat(condition.holds()).isTrue();
    }
}
