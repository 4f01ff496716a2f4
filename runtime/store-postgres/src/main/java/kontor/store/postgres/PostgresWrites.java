package kontor.store.postgres;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import kontor.kernel.backend.Parallel;
import kontor.kernel.backend.ShardWrites;
import kontor.kernel.port.Write;
import kontor.kernel.rows.WriteConflicts;
import kontor.kernel.shard.ShardRecord;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** A node's writes of shards: a queue, and the {@link Writer}s that empty it. They open further connections only while they work side by side. */
final class PostgresWrites implements ShardWrites.Joint, AutoCloseable {
    private final Database database;
    private final Reads reads;
    private final Catalog nouns;
    private final Tables.Marker store;
    private final Figures figures;
    private final WriteQueue queue;
    private final Epochs epochs;
    private final List<Thread> threads = new ArrayList<>();

    PostgresWrites(Reads reads, Catalog nouns, Tables.Marker store, Figures figures) {
        var settings = reads.database().settings();
        int writers = settings.budget().writers();
        this.database =
                new Database(settings, "writer", writers, reads.database().marks());
        this.epochs = new Epochs(database.marks()::lose);
        this.reads = reads;
        this.nouns = nouns;
        this.store = store;
        this.figures = figures;
        this.queue = new WriteQueue(settings.queueBytes());
        var shared = new Writer.Shared(
                database, nouns, store, figures, queue, epochs, new PlanAges(), new AtomicLong(System.nanoTime()));
        IntStream.range(0, writers).forEach(number -> {
            var writer = new Writer(shared);
            threads.add(Thread.ofPlatform()
                    .daemon()
                    .name("kontor-pg-writer-" + number)
                    .start(() -> writer.run(number)));
        });
    }

    Epochs epochs() {
        return epochs;
    }

    WriteQueue queue() {
        return queue;
    }

    @Override
    public CompletionStage<Long> own(int shard) {
        return Parallel.catching(() -> queue.claim(checked(shard)));
    }

    private int checked(int shard) {
        if (shard < 0 || shard >= store.shards()) {
            throw WriteConflicts.unknown("shard", Integer.toString(shard));
        }
        return shard;
    }

    @Override
    public boolean owns(int shard, long epoch) {
        return epochs.owns(shard, epoch);
    }

    @Override
    public CompletionStage<Boolean> stillOwns(int shard, long epoch) {
        return reads.plain(session -> epochs.isCurrent(session, shard, epoch));
    }

    @Override
    public CompletionStage<Void> write(int shard, long epoch, Write write) {
        return enqueue(List.of(new WriteQueue.Part(shard, epoch, write)));
    }

    @Override
    public CompletionStage<Void> write(List<ShardRecord> records) {
        return enqueue(records.stream()
                .map(record -> new WriteQueue.Part(record.shard(), record.epoch(), record))
                .toList());
    }

    private CompletionStage<Void> enqueue(List<WriteQueue.Part> parts) {
        return Parallel.catching(() -> {
            // An unknown noun is refused here, before it can break up a batch.
            for (var part : parts) {
                Write.entitiesOf(part.write()).forEach(stored -> nouns.get(stored.noun()));
                checked(part.shard());
            }
            return queue.write(parts);
        });
    }

    @Override
    public CompletionStage<Void> settled() {
        return queue.settled();
    }

    @Override
    public @Nullable KontorException diskFull() {
        return figures.trouble();
    }

    /** Finishes the waiting writes, if the server takes them in time, and fails the others. */
    @Override
    public void close() {
        queue.close();
        long until = System.nanoTime() + database.settings().timeout().toNanos();
        try {
            for (var thread : threads) {
                var _ = thread.join(Duration.ofNanos(until - System.nanoTime()));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            database.close();
        }
    }
}
