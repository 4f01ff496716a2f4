package kontor.store.postgres;

import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread that commits a round of the {@link WriteQueue} as one {@link Batch}. While the server is away, full or read-only, it keeps its
 * writes and tries again.
 */
final class Writer {
    private static final Logger LOG = LoggerFactory.getLogger(Writer.class);
    private static final Duration IDLE = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final int MOST_RACES = 5;

    /** A shard decides its next record while the previous one waits for the server, and queues it within this time after the outage. */
    private static final Duration AFTER_OUTAGE = Duration.ofSeconds(5);

    /** Another writer that has had no answer for this long may be the first to learn of a failover. */
    private static final Duration SUSPICIOUS_SILENCE = Duration.ofSeconds(1);

    private final Database database;
    private final Catalog nouns;
    private final Tables.Marker store;
    private final Figures figures;
    private final Figures.Health health;
    private final WriteQueue queue;
    private final Epochs epochs;
    private final PlanAges plans;
    private final AtomicLong suspectUntil;
    private final PackedBodies bodies = new PackedBodies();

    /**
     * The parts that all writers of a node share.
     *
     * @param suspectUntil the value of {@link System#nanoTime} up to which queued writes may have been made before the server was away
     */
    record Shared(
            Database database,
            Catalog nouns,
            Tables.Marker store,
            Figures figures,
            WriteQueue queue,
            Epochs epochs,
            PlanAges plans,
            AtomicLong suspectUntil) {}

    Writer(Shared shared) {
        this.database = shared.database();
        this.nouns = shared.nouns();
        this.store = shared.store();
        this.figures = shared.figures();
        this.health = figures.addWriter();
        this.queue = shared.queue();
        this.epochs = shared.epochs();
        this.plans = shared.plans();
        this.suspectUntil = shared.suspectUntil();
    }

    /** Works until the queue is closed. The writers of a node are numbered from 0. */
    void run(int number) {
        for (var round = queue.take(number, IDLE); round != null; round = queue.take(number, IDLE)) {
            work(round);
            queue.finish(round);
        }
    }

    private void work(WriteQueue.Round round) {
        try {
            claim(round);
            if (!round.writes.isEmpty()) {
                write(round, round.writes);
            }
            if ((!round.isEmpty() || probe()) && health.succeeded()) {
                LOG.info("PostgreSQL takes writes again");
            }
        } catch (RuntimeException | Error e) {
            round.claims.forEach(claim -> claim.epoch().completeExceptionally(e));
            round.writes.forEach(write -> write.end(e));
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
        round.claims.forEach(claim -> shards.add(claim.shard()));
        WriteQueue.partsOf(round.writes).stream()
                .map(WriteQueue.Part::shard)
                .filter(shard -> !epochs.wasEverOwned(shard))
                .forEach(shards::add);
        if (!shards.isEmpty()) {
            var granted = persistently(session -> {
                store.check(session);
                return epochs.own(session, shards);
            });
            round.claims.forEach(claim -> claim.epoch().complete(granted.get(claim.shard())));
        }
    }

    private void write(WriteQueue.Round round, List<WriteQueue.Waiting> writes) {
        long start = System.nanoTime();
        int races = 0;
        for (boolean trusting = true; ; trusting = false) {
            var batch = new Batch(
                    writes,
                    epochs,
                    store.shards(),
                    new Changes(bodies, nouns.subjects().hasColumns()),
                    trusting);
            try {
                if (commit(round, batch, writes, trusting)) {
                    batch.answer(figures, System.nanoTime() - start);
                    return;
                }
            } catch (SQLException e) {
                if (!Failures.isRace(e) || ++races > MOST_RACES) {
                    split(round, writes, Failures.of(e, database.settings()));
                    return;
                }
            } catch (RuntimeException e) {
                split(round, writes, e);
                return;
            }
        }
    }

    /** Returns whether a batch is committed. If it is not, it never will be. Throws if the server has refused its content. */
    private boolean commit(WriteQueue.Round round, Batch batch, List<WriteQueue.Waiting> writes, boolean trusting)
            throws SQLException {
        try {
            return ask(session -> {
                if (!trusting) {
                    store.check(session);
                }
                if (writes.getFirst().arrived() - suspectUntil.get() < 0
                        || queue.isAnotherSlow(round, SUSPICIOUS_SILENCE)) {
                    refuseLostEnvelopes(session, writes);
                }
                plans.discardIfOld(session);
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

    // One write is at fault, and must fail alone.
    private void split(WriteQueue.Round round, List<WriteQueue.Waiting> writes, RuntimeException failure) {
        queue.refuseIfClosed();
        if (writes.size() == 1) {
            writes.getFirst().end(failure);
        } else {
            write(round, writes.subList(0, writes.size() / 2));
            write(round, writes.subList(writes.size() / 2, writes.size()));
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
        health.asking();
        try {
            return database.attempt(work);
        } finally {
            health.answered();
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
        if (Failures.isOutage(failure)) {
            suspectUntil.set(System.nanoTime() + AFTER_OUTAGE.toNanos());
        }
        var cause = Failures.of(failure, database.settings());
        if (health.failed(cause)) {
            LOG.warn("writes wait, and nothing that was acknowledged is lost: {}", cause.toString());
        }
    }
}
