package kontor.store.embedded;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.created;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Meters;
import kontor.kernel.where.Filter;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.backup.BackupPlan;
import kontor.store.embedded.backup.EmbeddedBackup;
import kontor.store.place.Place;
import kontor.store.place.Places;
import kontor.store.spi.BackupTarget;
import kontor.store.spi.Mirror;
import org.jspecify.annotations.Nullable;

/** Opens stores that are backed up into one folder, at a fast pace, with a clock that can leap and a place that can fail. */
final class BackedUp {
    static final Duration RETENTION = Duration.ofDays(7);

    final Path root;
    final Path backup;
    /** Sees each write to the place, before it and after it. */
    volatile Consumer<String> onWrite = _ -> {};

    volatile Duration leap = Duration.ZERO;
    long spoolBytes = 1 << 30;
    Duration upkeep = Duration.ofHours(1);
    List<Mirror> mirrors = List.of();
    Duration heartbeat = Duration.ofSeconds(2);
    private final AtomicInteger folders = new AtomicInteger();

    BackedUp(Path root) {
        this.root = root;
        this.backup = root.resolve("backup");
    }

    Instant now() {
        return Instant.now().plus(leap);
    }

    Path newFolder() {
        return root.resolve("folder-" + folders.incrementAndGet());
    }

    BackupTarget target() {
        return new BackupTarget(new Watched(Places.folder(backup)), RETENTION, spoolBytes)
                .preceded(() -> mirrors.forEach(Mirror::flush))
                .inspecting(mirrors);
    }

    /** Opens a store, and waits until it can be restored. */
    EmbeddedStore open(Path data) {
        var store = open(data, List.of(THING), true);
        awaitShipped(store);
        return store;
    }

    EmbeddedStore open(Path data, List<NounModel> nouns, boolean ships) {
        var plan = new BackupPlan(target(), ships, Duration.ofMillis(5), upkeep, this::now, heartbeat);
        return EmbeddedStore.open(
                data, nouns, SHARDS, Settings.standard(), Meters.NONE, UnaryOperator.identity(), plan);
    }

    static KontorException away() {
        return new KontorException(Code.PLACE_AWAY, "the place is away");
    }

    void goAway() {
        onWrite = _ -> {
            throw away();
        };
    }

    void comeBack() {
        onWrite = _ -> {};
    }

    static void addThings(EmbeddedStore store, String... ids) {
        for (var id : ids) {
            await(store.write(created(id, "{'id':'x','views':1}", 1)));
        }
    }

    /** Creates each thing in a piece of its own. */
    static void ship(EmbeddedStore store, String... ids) {
        for (var id : ids) {
            addThings(store, id);
            awaitShipped(store);
        }
    }

    static double figure(EmbeddedStore store, String name) {
        return Objects.requireNonNull(store.figures().get("store_backup_" + name));
    }

    static void awaitShipped(EmbeddedStore store) {
        until(() -> figure(store, "lag_seconds") == 0);
    }

    static void until(BooleanSupplier condition) {
        long deadline = System.nanoTime()
                + Duration.ofSeconds(Long.getLong("kontor.patience", 180)).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - deadline).as("the time left to wait").isNegative();
            LockSupport.parkNanos(2_000_000);
        }
    }

    Path restore(@Nullable Instant at) {
        var folder = newFolder();
        new EmbeddedBackup().restore(Places.folder(backup), folder, at, _ -> {});
        return folder;
    }

    /** Restores a moment, verifies the store, and returns the ids of its things. */
    List<String> thingsAt(@Nullable Instant at) {
        try (var store = EmbeddedStore.open(restore(at), List.of(THING), SHARDS, Settings.standard())) {
            assertThat(await(store.verify(_ -> {}))).isEmpty();
            return await(store.ids("Thing", Filter.EVERY, null, 10_000));
        }
    }

    List<String> audit() {
        return new EmbeddedBackup().audit(Places.folder(backup), _ -> {});
    }

    /** Returns the names of the backup's items that contain a text. */
    List<String> items(String text) {
        return Places.folder(backup).list("").stream()
                .map(Place.Item::name)
                .filter(name -> name.contains(text))
                .toList();
    }

    /** Copies a folder. The copy of an idle store's folder is what a killed process leaves. */
    static Path copy(Path from, Path to) {
        try (var files = Files.walk(from)) {
            for (var file : files.toList()) {
                if (!file.toString().contains("native")) {
                    Files.copy(file, to.resolve(from.relativize(file).toString()));
                }
            }
            return to;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the schema and every row of a closed store, but for the bookkeeping of its files. */
    static List<String> dump(Path data) throws SQLException {
        var lines = new ArrayList<String>();
        try (var db = DriverManager.getConnection("jdbc:sqlite:" + data.resolve("kontor.db"));
                var tables = db.createStatement();
                var schema = tables.executeQuery("SELECT type, name, sql FROM sqlite_schema")) {
            while (schema.next()) {
                lines.add(String.valueOf(schema.getString(3)));
                if (schema.getString(1).equals("table")) {
                    try (var query = db.createStatement();
                            var rows = query.executeQuery("SELECT * FROM \"" + schema.getString(2) + "\"")) {
                        while (rows.next()) {
                            var line = new StringBuilder(schema.getString(2));
                            for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                                var value = rows.getObject(i);
                                line.append('|')
                                        .append(
                                                value instanceof byte[] b
                                                        ? HexFormat.of().formatHex(b)
                                                        : value);
                            }
                            lines.add(line.toString());
                        }
                    }
                }
            }
        }
        lines.removeIf(line -> line.matches("k_meta\\|(log|backup|copied|clean).*"));
        Collections.sort(lines);
        return lines;
    }

    private final class Watched implements Place {
        private final Place inner;

        Watched(Place inner) {
            this.inner = inner;
        }

        private void write(String name, Runnable write) {
            onWrite.accept(name);
            write.run();
            onWrite.accept(name);
        }

        @Override
        public void put(String name, byte[] content) {
            write(name, () -> inner.put(name, content));
        }

        @Override
        public void put(String name, Path content) {
            write(name, () -> inner.put(name, content));
        }

        @Override
        public boolean putIfAbsent(String name, byte[] content) {
            var isStored = new boolean[1];
            write(name, () -> isStored[0] = inner.putIfAbsent(name, content));
            return isStored[0];
        }

        @Override
        public Optional<InputStream> open(String name) {
            return inner.open(name);
        }

        @Override
        public List<Item> list(String prefix) {
            return inner.list(prefix);
        }

        @Override
        public void delete(String name) {
            write(name, () -> inner.delete(name));
        }

        @Override
        public Place under(String prefix) {
            return new Watched(inner.under(prefix));
        }

        @Override
        public String address() {
            return inner.address();
        }
    }
}
