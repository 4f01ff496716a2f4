package kontor.store.postgres;

import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import kontor.kernel.backend.Parallel;
import kontor.kernel.backend.ShardWrites;
import kontor.kernel.port.Write;
import kontor.kernel.rows.WriteConflicts;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's only writer of shards: one thread with one connection, which commits all that has waited for it as one {@link Batch}. While the
 * server is away, full or read-only, it keeps its writes and tries again.
 */
final class Writer implements ShardWrites, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Writer.class);
    private static final Duration IDLE = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final Duration REPLAN = Duration.ofSeconds(2);
    private static final int MOST_RACES = 5;

    private final Database database;
    private final Reads reads;
    private final Catalog nouns;
    private final Tables.Marker store;
    private final Figures figures;
    private final WriteQueue queue;
    private final Epochs epochs;
    private final PackedBodies bodies = new PackedBodies();
    private final Thread thread =
            Thread.ofPlatform().daemon().name("kontor-postgres-writer").unstarted(this::run);
    private long planned = System.nanoTime();
    /** Whether writes may be waiting that were made before the server was away. */
    private boolean mayFollowFailover;

    Writer(Reads reads, Catalog nouns, Tables.Marker store, Figures figures) {
        var settings = reads.database().settings();
        this.database = new Database(settings, "writer", 1, reads.database().marks());
        this.epochs = new Epochs(database.marks()::lose);
        this.reads = reads;
        this.nouns = nouns;
        this.store = store;
        this.figures = figures;
        this.queue = new WriteQueue(settings.queueBytes());
    }

    void start() {
        thread.start();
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
        return Parallel.catching(() -> {
            // An unknown noun is refused here, before it can break up a batch.
            Write.entitiesOf(write).forEach(stored -> nouns.get(stored.noun()));
            return queue.write(checked(shard), epoch, write);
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

    // --- the writer's thread

    private void run() {
        try {
            for (var round = queue.take(IDLE); round != null; round = queue.take(IDLE)) {
                work(round);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void work(WriteQueue.Round round) {
        try {
            claim(round);
            if (!round.writes().isEmpty()) {
                write(round.writes());
            }
            boolean isIdle = round.writes().isEmpty() && round.claims().isEmpty();
            mayFollowFailover &= queue.size() > 0;
            if ((!isIdle || probe()) && figures.succeeded()) {
                LOG.info("PostgreSQL takes writes again");
            }
        } catch (RuntimeException | Error e) {
            round.claims().forEach(claim -> claim.epoch().completeExceptionally(e));
            round.writes().forEach(write -> write.end(e));
        }
    }

    // An idle node, too, must know whether its store is there.
    private boolean probe() {
        queue.refuseIfClosed();
        try {
            return ask(session -> store.check(session) && database.marks().check(session));
        } catch (SQLException e) {
            note(e);
            return false;
        }
    }

    // A store that has never owned a shard takes it with its first write, as a tool does.
    private void claim(WriteQueue.Round round) {
        var shards = new HashSet<Integer>();
        round.claims().forEach(claim -> shards.add(claim.shard()));
        round.writes().stream()
                .map(WriteQueue.Waiting::shard)
                .filter(shard -> !epochs.wasEverOwned(shard))
                .forEach(shards::add);
        if (!shards.isEmpty()) {
            var granted = persistently(session -> {
                store.check(session);
                return epochs.own(session, shards);
            });
            round.claims().forEach(claim -> claim.epoch().complete(granted.get(claim.shard())));
        }
    }

    private void write(List<WriteQueue.Waiting> writes) {
        long start = System.nanoTime();
        int races = 0;
        for (boolean trusting = true; ; trusting = false) {
            var batch = new Batch(writes, epochs, store.shards(), bodies, trusting);
            try {
                if (commit(batch, writes, trusting)) {
                    batch.answer(figures, System.nanoTime() - start);
                    return;
                }
            } catch (SQLException e) {
                if (!Failures.isRace(e) || ++races > MOST_RACES) {
                    split(writes, Failures.of(e, database.settings()));
                    return;
                }
            } catch (RuntimeException e) {
                split(writes, e);
                return;
            }
        }
    }

    /** Returns whether a batch is committed. If it is not, it never will be. Throws if the server has refused its content. */
    private boolean commit(Batch batch, List<WriteQueue.Waiting> writes, boolean trusting) throws SQLException {
        try {
            return ask(session -> {
                if (!trusting) {
                    store.check(session);
                }
                if (mayFollowFailover) {
                    refuseLostEnvelopes(session, writes);
                }
                replan(session);
                return batch.commit(session, nouns);
            });
        } catch (SQLException e) {
            if (!Failures.isLocked(e) && !Failures.isOutage(e)) {
                throw e;
            }
            recover(e);
            var sent = batch.sent();
            return sent != null
                    && !Failures.isLocked(e)
                    && persistently(session -> store.check(session) && sent.settle(session));
        }
    }

    private void refuseLostEnvelopes(Session session, List<WriteQueue.Waiting> writes) throws SQLException {
        store.requireWhole(session);
        if (LostEnvelopes.areAmong(session, writes, epochs::owns)) {
            database.marks().lose();
            database.marks().refuseIfLost();
        }
    }

    // A plan that was made for a table of three rows must not outlive them by the minute that autovacuum takes.
    private void replan(Session session) throws SQLException {
        if (System.nanoTime() - planned > REPLAN.toNanos()) {
            planned = System.nanoTime();
            session.update("DISCARD PLANS");
        }
    }

    // One write is at fault, and must fail alone.
    private void split(List<WriteQueue.Waiting> writes, RuntimeException failure) {
        queue.refuseIfClosed();
        if (writes.size() == 1) {
            writes.getFirst().end(failure);
        } else {
            write(writes.subList(0, writes.size() / 2));
            write(writes.subList(writes.size() / 2, writes.size()));
        }
    }

    // Whatever the failure is: to give up on a settlement would leave it open whether writes took effect.
    private <T> T persistently(Database.Work<T> work) {
        while (true) {
            try {
                return ask(work);
            } catch (SQLException e) {
                recover(e);
            }
        }
    }

    private <T> T ask(Database.Work<T> work) throws SQLException {
        figures.asking();
        try {
            return database.attempt(work);
        } finally {
            figures.answered();
        }
    }

    private void recover(SQLException failure) {
        queue.refuseIfClosed();
        note(failure);
        if (!Failures.isLocked(failure)) {
            LockSupport.parkNanos(PAUSE.toNanos());
            return;
        }
        try {
            database.attempt(session -> {
                Writers.endFrozen(session);
                return true;
            });
        } catch (SQLException e) {
            note(e);
        }
    }

    private void note(SQLException failure) {
        mayFollowFailover |= Failures.isOutage(failure);
        var cause = Failures.of(failure, database.settings());
        if (figures.failed(cause)) {
            LOG.warn("writes wait, and nothing that was acknowledged is lost: {}", cause.toString());
        }
    }

    /** Finishes the waiting writes, if the server takes them in time, and fails the others. */
    @Override
    public void close() {
        queue.close();
        try {
            if (thread.getState() != Thread.State.NEW) {
                var _ = thread.join(database.settings().timeout());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            database.close();
        }
    }
}
