package kontor.store.embedded.maintenance;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongConsumer;
import kontor.kernel.entity.UniqueValues;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.Backups;
import kontor.store.embedded.log.LogWriter;
import kontor.store.embedded.log.TableChange;
import kontor.store.embedded.query.ReaderPool;
import kontor.store.embedded.schema.NounCatalog;
import kontor.store.embedded.schema.SqliteNounTable;
import kontor.store.embedded.schema.SqliteSchema;
import kontor.store.embedded.schema.UniqueFields;
import kontor.store.embedded.table.ClaimTable;
import kontor.store.journal.JournalStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs long jobs in the background: rebuilding, backups and verification. Their changes are written in small pages, so that
 * other writes are not held up.
 */
public final class Housekeeping {
    private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);
    private static final int PAGE = 500;

    private final Path folder;
    private final NounCatalog nouns;
    private final LogWriter writer;
    private final ReaderPool readers;
    private final ExecutorService worker = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("kontor-store-house").factory());

    public Housekeeping(Path folder, NounCatalog nouns, LogWriter writer, ReaderPool readers) {
        this.folder = folder;
        this.nouns = nouns;
        this.writer = writer;
        this.readers = readers;
    }

    @FunctionalInterface
    private interface Work<T> {
        T run() throws InterruptedException, ExecutionException;
    }

    private <T> CompletionStage<T> inBackground(Work<T> work) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return work.run();
                    } catch (ExecutionException e) {
                        throw new CompletionException(e.getCause());
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        throw new CompletionException(new KontorException(Code.STORE_CLOSED, "the store is closed"));
                    }
                },
                worker);
    }

    private void write(TableChange change) throws InterruptedException, ExecutionException {
        writer.submitUnlogged(change).toCompletableFuture().get();
    }

    // --- rebuild

    public CompletionStage<Long> rebuild(SqliteNounTable table, LongConsumer progress) {
        return inBackground(() -> rebuildRows(table, progress));
    }

    private long rebuildRows(SqliteNounTable table, LongConsumer progress)
            throws InterruptedException, ExecutionException {
        long done = 0;
        long row = 0;
        while (true) {
            long from = row;
            var page = readers.readInTransaction(db -> HistoryFold.fold(db, table, from, PAGE))
                    .get();
            if (page.isEmpty()) {
                write(tables -> SqliteSchema.putMeta(tables.db, "stale " + table.number(), "no"));
                return done;
            }
            write(tables -> {
                for (var folded : page) {
                    HistoryFold.store(tables.db, table, folded);
                }
            });
            claim(table, from, page.getLast().row());
            done += page.size();
            row = page.getLast().row();
            progress.accept(done);
        }
    }

    /** Rebuilds the rows of these tables, before the store is used. */
    public void rebuildStale(List<SqliteNounTable> stale) {
        for (var table : stale) {
            LOG.info(
                    "a field of {} has a new type or default: its rows are rebuilt from its events",
                    table.noun().name());
            rebuild(table, rows -> {
                        if (rows % (PAGE * 20) == 0) {
                            LOG.info("{} rows of {} done", rows, table.noun().name());
                        }
                    })
                    .toCompletableFuture()
                    .join();
        }
    }

    // --- unique values

    /** Claims the unique values of the existing entities in these tables, before the store is used. */
    public void claim(List<SqliteNounTable> unclaimed) {
        for (var table : unclaimed) {
            inBackground(() -> {
                        claim(table, 0, Long.MAX_VALUE);
                        write(tables -> UniqueFields.markClaimed(tables.db, table));
                        return table;
                    })
                    .toCompletableFuture()
                    .join();
        }
    }

    private void claim(SqliteNounTable table, long after, long until) throws InterruptedException, ExecutionException {
        long row = after;
        while (UniqueValues.any(table.noun())) {
            long from = row;
            var page = readers.read(db -> ClaimTable.existing(db, table, from, until, PAGE))
                    .get();
            if (page.isEmpty()) {
                return;
            }
            var problems = new ArrayList<String>();
            write(tables -> problems.addAll(ClaimTable.claimExisting(tables.db, table, page)));
            problems.forEach(LOG::warn);
            row = page.getLast().row();
        }
    }

    // --- backup

    public CompletionStage<Void> backup(Path target) {
        return inBackground(() -> Backups.copy(folder, target))
                .thenAccept(bytes -> LOG.info("backup of {} bytes in {}", bytes, target));
    }

    // --- verify

    public CompletionStage<List<String>> verify(LongConsumer progress) {
        return inBackground(() -> {
            var problems = new ArrayList<String>();
            long done = 0;
            for (var table : nouns.inOrder()) {
                long row = 0;
                while (true) {
                    long from = row;
                    var page = readers.readInTransaction(db -> HistoryFold.check(db, table, from, PAGE))
                            .get();
                    if (page.isEmpty() || problems.size() >= JournalStore.MOST_PROBLEMS) {
                        break;
                    }
                    page.forEach(checked -> {
                        if (checked.problem() != null && problems.size() < JournalStore.MOST_PROBLEMS) {
                            problems.add(checked.problem());
                        }
                    });
                    done += page.size();
                    row = page.getLast().row();
                    progress.accept(done);
                }
            }
            return problems;
        });
    }

    public void close() {
        worker.shutdownNow();
    }
}
