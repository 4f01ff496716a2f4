package kontor.store.disk;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.created;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.zip.ZipInputStream;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store.Aggregation;
import kontor.kernel.where.Filter;
import kontor.sdk.Indexed;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.journal.JournalStore;
import kontor.store.personal.KeysWorkload;
import kontor.testkit.contract.StoreFixtures;

/** The workloads of {@link DiskFaultsTest}. Together they reach every place where the embedded store writes. */
final class Workloads {
    private static final int MIB = 1 << 20;

    /** With a short WAL and a small cache. */
    private static final Settings SMALL =
            new Settings(1, 64 * MIB, MIB, MIB, 0, 80, Duration.ofMinutes(5), 64 * MIB, false);

    private Workloads() {}

    static Workload named(String name) {
        return switch (name) {
            case "checkpoints" -> new Checkpoints();
            case "recovery" -> new Recovery();
            case "migration" -> new Migration();
            case "sorting" -> new Sorting();
            case "keys" -> new KeysWorkload(folder -> open(folder));
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static EmbeddedStore open(Path folder, NounModel... nouns) {
        return EmbeddedStore.open(folder.resolve("data"), List.of(nouns), SHARDS, SMALL);
    }

    private static SqlConnection connect(Path folder, String mode) throws SQLException {
        return new SqlConnection(
                DriverManager.getConnection("jdbc:sqlite:file:" + folder.resolve("data/kontor.db") + "?mode=" + mode));
    }

    /** A new store. Each checkpoint that syncs, in the background, by the writer and at the end, follows one that a reader has held up. */
    private static final class Checkpoints implements Workload {
        @Override
        public JournalStore open(Path folder) {
            return Workloads.open(folder);
        }

        @Override
        public void run(Trial trial) throws SQLException {
            for (int round = 0; round < 12 || (round < 20 && !trial.hasUnsyncedPages()); round++) {
                trial.write();
                try (var reader = connect(trial.folder(), "ro")) {
                    if (!trial.hasUnsyncedPages()) {
                        reader.exec("BEGIN");
                        reader.number("SELECT count(*) FROM k_meta");
                    }
                    // The writer looks at its WAL after every fourth commit.
                    IntStream.range(0, 3).forEach(_ -> trial.write());
                }
            }
        }
    }

    /** A killed store, with writes in the database file, the WAL and the log, and with free pages. It is pruned and backed up. */
    private static final class Recovery implements Workload {
        @Override
        public void prepare(Path folder) throws Exception {
            var live = folder.resolveSibling("killed");
            try (var store = open(live)) {
                await(store.write(created("in-file", "{'id':'x'}", 1)));
            }
            try (var db = connect(live, "rw")) {
                db.exec("CREATE TABLE pruned AS SELECT zeroblob(1040 * 4096)");
                db.exec("DROP TABLE pruned");
            }
            var data = Files.createDirectory(folder.resolve("data"));
            try (var store = open(live)) {
                await(store.write(created("in-wal", "{'id':'x'}", 2)));
                await(store.lastPosition());
                for (var name : List.of("kontor.db", "kontor.db-wal")) {
                    Files.copy(live.resolve("data").resolve(name), data.resolve(name));
                }
                await(store.write(created("in-log", "{'id':'x'}", 3)));
                Files.copy(live.resolve("data/kontor.db-log"), data.resolve("kontor.db-log"));
            }
            Files.createDirectories(folder.resolve("backup/data"));
        }

        @Override
        public JournalStore open(Path folder) {
            return Workloads.open(folder, THING);
        }

        @Override
        public void run(Trial trial) {
            trial.expect((store, _) -> assertThings(store, 3));
            trial.write();
            trial.step(() -> await(trial.store().prune(Instant.EPOCH)), (_, _) -> {});
            var backup = trial.folder().resolve("backup/data/kontor.db");
            trial.step(() -> await(trial.store().backup(backup.toString())), (_, folder) -> assertBackup(folder));
            trial.write();
        }

        private static void assertBackup(Path folder) {
            try (var copy = connect(folder.resolve("backup"), "ro")) {
                assertThat(copy.number("SELECT count(*) FROM Thing")).isEqualTo(3);
                assertThat(copy.list("PRAGMA integrity_check", row -> row.getString(1)))
                        .containsExactly("ok");
            } catch (SQLException e) {
                throw new AssertionError(e);
            }
        }
    }

    private static void assertThings(JournalStore store, long count) {
        assertThat(await(store.count("Thing", Filter.EVERY))).isEqualTo(count);
        assertThat(await(store.verify(_ -> {}))).isEmpty();
    }

    /** A killed store of the oldest format, which the start rewrites whole. */
    private static final class Migration implements Workload {
        @Override
        public void prepare(Path folder) throws Exception {
            var data = Files.createDirectory(folder.resolve("data"));
            var resource = Objects.requireNonNull(getClass().getResourceAsStream("/released/embedded-format-2.zip"));
            try (var zip = new ZipInputStream(resource)) {
                for (var entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                    Files.copy(zip, data.resolve(entry.getName()));
                }
            }
        }

        @Override
        public JournalStore open(Path folder) {
            return Workloads.open(folder, THING);
        }

        @Override
        public void run(Trial trial) {
            trial.expect((store, _) -> assertThings(store, 14));
            trial.write();
        }
    }

    /** A noun. */
    public record Note(String id, String text) {}

    /** The same noun in the next release. */
    public record IndexedNote(String id, @Indexed String text) {}

    /** Groups and a new index over more rows than the cache holds. Only SQLite's temporary files fail, which are in the data folder. */
    private static final class Sorting implements Workload {
        private static final NounModel NOTE = StoreFixtures.noun("Note", Note.class);
        private static final int ROWS = 1200;

        @Override
        public void prepare(Path folder) throws SQLException {
            open(folder).close();
            try (var db = connect(folder, "rw")) {
                db.update("""
                        WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?)
                        INSERT INTO Note(id, _version, _head, _created, _updated, _deleted, _hash, text)
                        SELECT i, 0, 0, 0, 0, 0, '', printf('%900d', i % 7) FROM n""", ROWS);
            }
        }

        @Override
        public String only() {
            return "/data/etilqs_";
        }

        @Override
        public JournalStore open(Path folder) {
            return Workloads.open(folder, NOTE);
        }

        @Override
        public void run(Trial trial) {
            var byText = new Aggregation(Aggregation.Function.COUNT, null, "text");
            trial.write();
            trial.step(
                    () -> assertThat(await(trial.store().aggregate("Note", Filter.EVERY, byText, 10)))
                            .hasSize(7),
                    (_, _) -> {});
            trial.step(
                    () -> trial.store().adopt(List.of(StoreFixtures.noun("Note", IndexedNote.class))),
                    (store, _) ->
                            assertThat(await(store.count("Note", Filter.EVERY))).isEqualTo(ROWS));
            trial.write();
        }
    }
}
