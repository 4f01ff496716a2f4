package kontor.store.embedded;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import kontor.files.FileLookup;
import kontor.kernel.archive.Archive;
import kontor.kernel.backend.Backend;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Meters;
import kontor.kernel.port.Store;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.backup.BackupPlan;
import kontor.store.embedded.backup.Recorder;
import kontor.store.embedded.backup.Shipping;
import kontor.store.embedded.log.ChangeListener;
import kontor.store.embedded.log.LogFile;
import kontor.store.embedded.log.LogWriter;
import kontor.store.embedded.log.WriteQueue;
import kontor.store.embedded.maintenance.FolderLock;
import kontor.store.embedded.maintenance.StoreStartup;
import kontor.store.embedded.query.ReaderPool;
import kontor.store.embedded.query.SqliteArchive;
import kontor.store.embedded.query.SqliteLists;
import kontor.store.embedded.schema.NounCatalog;
import kontor.store.embedded.schema.SqliteSchema;
import kontor.store.embedded.search.EmbeddingIndex;
import kontor.store.embedded.sqlite.EmbeddedMetrics;
import kontor.store.embedded.sqlite.LoggedStatements;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.sqlite.Sqlite;
import kontor.store.embedded.sqlite.SqliteLibrary;
import kontor.store.embedded.sqlite.WalGuard;
import kontor.store.embedded.table.TableLag;
import kontor.store.embedded.table.WriterTables;
import kontor.store.spi.Documents;
import kontor.store.spi.NodeStore;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store of one node: a log and a SQLite database in a folder. All pending writes become one log entry with one fsync. The tables are
 * committed later, and reads run in parallel.
 *
 * <p>The folder holds {@code kontor.db} (with {@code kontor.db-log} and {@code kontor.db-wal} while the node runs) and {@code lock}, and
 * {@code spool} if it has a continuous backup.
 */
public final class EmbeddedStore extends NodeStore {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedStore.class);

    private final Path folder;
    private final FolderLock lock;
    private final NounCatalog nouns;
    private final EmbeddedMetrics metrics;
    private final TableLag lag;
    private final LogWriter writer;
    private final ReaderPool readers;
    /** Runs reads that may be slow: {@code readers}, or a separate pool in the view that {@link #forPeople()} returns. */
    private final ReaderPool listReaders;

    private final @Nullable EmbeddedStore forPeople;
    private final EmbeddingIndex embeddings;
    /** Makes one backup at a time. */
    private final ExecutorService backups;

    private final @Nullable Recorder recorder;
    private final @Nullable Shipping shipping;

    private final Documents documents;
    private final Backend backend;

    private EmbeddedStore(
            FolderLock lock,
            Path folder,
            LogFile log,
            WalGuard wal,
            SqlConnection db,
            NounCatalog nouns,
            int shards,
            Settings settings,
            Meters meters,
            @Nullable Recorder recorder)
            throws SQLException {
        var file = file(folder);
        var queue = new WriteQueue(settings.queueBytes());
        this.lag = new TableLag(queue::wake);
        this.lock = lock;
        this.nouns = nouns;
        this.metrics = new EmbeddedMetrics(meters);
        this.readers = new ReaderPool(() -> Sqlite.reader(file, settings), lag, settings, metrics);
        this.listReaders = readers;
        this.embeddings = new EmbeddingIndex(readers, settings, metrics);
        var tables = new WriterTables(db, shards, lag, embeddings::changed);
        var listener = recorder == null ? ChangeListener.NONE : recorder;
        this.writer = new LogWriter(tables, log, wal, Sqlite.checkpointer(file), queue, settings, metrics, listener);
        this.recorder = recorder;
        this.shipping = recorder == null || !recorder.ships() ? null : new Shipping(recorder);
        this.folder = folder;
        this.backups = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name("kontor-store-house").factory());
        this.documents = new EmbeddedDocuments(writer::submit, readers::read);
        this.backend = ports();
        this.forPeople =
                new EmbeddedStore(this, new ReaderPool(() -> Sqlite.reader(file, settings), lag, settings, metrics));
    }

    // A view of the same store with other threads for lists and aggregates.
    private EmbeddedStore(EmbeddedStore same, ReaderPool listReaders) {
        this.lock = same.lock;
        this.nouns = same.nouns;
        this.metrics = same.metrics;
        this.lag = same.lag;
        this.writer = same.writer;
        this.readers = same.readers;
        this.listReaders = listReaders;
        this.forPeople = null;
        this.embeddings = same.embeddings;
        this.folder = same.folder;
        this.backups = same.backups;
        this.recorder = same.recorder;
        this.shipping = same.shipping;
        this.documents = same.documents;
        this.backend = ports();
    }

    private Backend ports() {
        return new Backend(
                new EmbeddedWrites(writer, nouns),
                new EmbeddedShardRows(readers, writer),
                new SqliteEntities(nouns, writer, lag, readers, listReaders, embeddings),
                new SqliteLists(nouns, lag, readers, listReaders));
    }

    /**
     * Opens the store in a folder, and creates it if there is none.
     *
     * <p>Refused with KON-3001 when another node is using the folder, KON-3002 when the store was created with another number of shards,
     * KON-3003 when a newer version wrote it, KON-3004 when it is damaged, KON-3005 when the folder cannot be used, KON-3021 when
     * SQLite's native library cannot be loaded.
     *
     * @param folder the data folder
     * @param models the nouns whose entities are stored
     * @param shards the number of shards, fixed for the store's life
     * @param settings limits and tuning
     * @param meters receives the durations of commits and reads
     */
    public static EmbeddedStore open(
            Path folder, Collection<NounModel> models, int shards, Settings settings, Meters meters) {
        return open(folder, models, shards, settings, meters, UnaryOperator.identity());
    }

    /** Opens the store with {@code disk} wrapped around its log's file, so that a test can lose unsynced bytes. */
    static EmbeddedStore open(
            Path folder,
            Collection<NounModel> models,
            int shards,
            Settings settings,
            Meters meters,
            UnaryOperator<FileChannel> disk) {
        return open(folder, models, shards, settings, meters, disk, null);
    }

    /** Opens the store with a continuous backup, if there is a plan. Also refused with KON-3721 and KON-3726. */
    static EmbeddedStore open(
            Path folder,
            Collection<NounModel> models,
            int shards,
            Settings settings,
            Meters meters,
            UnaryOperator<FileChannel> disk,
            @Nullable BackupPlan plan) {
        var lock = FolderLock.take(folder);
        var file = file(folder);
        try {
            StoreStartup.refuseUnfinishedRestore(folder);
            var isNew = !FileLookup.exists(file);
            SqliteLibrary.load(folder);
            StoreStartup.check(file, settings);
            return openLocked(lock, folder, models, shards, settings, meters, disk, plan)
                    .backedUp(isNew)
                    .filled();
        } catch (IOException | SQLException e) {
            release(lock);
            throw StoreStartup.refusal(file, e);
        } catch (RuntimeException e) {
            release(lock);
            throw e;
        }
    }

    /** Opens the store without meters. */
    public static EmbeddedStore open(Path folder, Collection<NounModel> models, int shards, Settings settings) {
        return open(folder, models, shards, settings, Meters.NONE);
    }

    private static Path file(Path folder) {
        return folder.resolve("kontor.db");
    }

    private static EmbeddedStore openLocked(
            FolderLock lock,
            Path folder,
            Collection<NounModel> models,
            int shards,
            Settings settings,
            Meters meters,
            UnaryOperator<FileChannel> disk,
            @Nullable BackupPlan plan)
            throws SQLException, IOException {
        var file = file(folder);
        var db = Sqlite.writer(file, settings);
        WalGuard wal = null;
        LogFile log = null;
        Recorder recorder = null;
        try {
            wal = WalGuard.of(file);
            recorder = plan == null ? null : new Recorder(db, file, plan);
            var migrated = new LoggedStatements();
            var nouns = StoreStartup.prepare(db, wal, file, models, shards, settings, migrated);
            if (recorder != null) {
                recorder.recovered(db);
            }
            log = StoreStartup.beginLog(db, wal, file, disk);
            if (recorder != null) {
                recorder.begin(db, migrated);
            }
            return new EmbeddedStore(lock, folder, log, wal, db, nouns, shards, settings, meters, recorder);
        } catch (SQLException | IOException | RuntimeException e) {
            try (var _ = wal;
                    var _ = log;
                    var _ = recorder) {
                db.close();
            }
            throw e;
        }
    }

    private EmbeddedStore backedUp(boolean isNew) throws IOException {
        try {
            if (shipping != null) {
                shipping.start();
            }
            return this;
        } catch (KontorException e) {
            close();
            // The refusal advises a restore, which needs an empty folder.
            if (isNew && recorder != null) {
                recorder.deleteStore();
            }
            throw e;
        }
    }

    private EmbeddedStore filled() {
        try {
            fill().toCompletableFuture().join();
            return this;
        } catch (CompletionException e) {
            close();
            throw e.getCause() instanceof KontorException refused ? refused : e;
        }
    }

    private static void release(FolderLock lock) {
        try {
            lock.close();
        } catch (IOException e) {
            throw new KontorException(
                    Code.FOLDER_UNUSABLE, "the folder's lock cannot be released: " + e.getMessage(), e);
        }
    }

    @Override
    protected Documents documents() {
        return documents;
    }

    @Override
    public Archive archive() {
        return new Archive(backend, new SqliteArchive(nouns, readers), this::adopt);
    }

    @Override
    public Store forPeople() {
        return forPeople == null ? this : forPeople;
    }

    // --- maintenance

    @Override
    public CompletionStage<String> copiedAt() {
        return readers.read(db -> SqliteSchema.getMeta(db, SqliteSchema.COPIED));
    }

    @Override
    public CompletionStage<Void> backup(String file) {
        return CompletableFuture.supplyAsync(() -> Backups.copy(folder, Path.of(file)), backups)
                .thenAccept(bytes -> LOG.info("backup of {} bytes in {}", bytes, file));
    }

    @Override
    public String kind() {
        return EmbeddedProvider.NAME;
    }

    @Override
    public boolean shared() {
        return false;
    }

    @Override
    public @Nullable String trouble() {
        return writer.trouble();
    }

    @Override
    public void reportReplica(String database, @Nullable KontorException failure) {
        if (shipping != null) {
            shipping.reportReplica(database, failure);
        }
    }

    @Override
    public Map<String, Double> figures() {
        var queue = writer.queue();
        var figures = metrics.snapshot(
                queue.depth(),
                queue.bytes(),
                readers.waiting() + (forPeople == null ? 0 : forPeople.listReaders.waiting()),
                writer.isCheckpointing());
        if (shipping != null) {
            shipping.addTo(figures);
        }
        return figures;
    }

    /** Finishes the pending writes, checkpoints everything into the database file, and releases the folder. */
    @Override
    public void close() {
        try (var _ = recorder;
                var _ = shipping) {
            backups.shutdownNow();
            if (shipping != null) {
                shipping.stopUpkeep();
            }
            if (forPeople != null) {
                forPeople.listReaders.close();
            }
            readers.close();
            writer.close();
        } catch (SQLException | IOException e) {
            throw new KontorException(
                    Code.STORE_STOPPED, "the store could not be closed cleanly: " + e.getMessage(), e);
        } finally {
            release(lock);
        }
    }

    @Override
    protected Backend backend() {
        return backend;
    }
}
