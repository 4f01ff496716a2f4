package kontor.store.postgres;

import java.sql.SQLException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Runs reads on threads of their own, and times them. */
final class Reads {
    private final Database database;
    private final Figures figures;
    private final Semaphore turns;

    /** Creates reads of which so many run at once. */
    Reads(Database database, Figures figures, int atOnce) {
        this.database = database;
        this.figures = figures;
        this.turns = new Semaphore(atOnce, true);
    }

    Database database() {
        return database;
    }

    /** See {@link Database#read}. */
    <T> CompletionStage<T> plain(Database.Work<T> work) {
        return Database.async(() -> now(work));
    }

    /** Like {@link #plain}, on the caller's thread. */
    <T> T now(Database.Work<T> work) {
        return timed(() -> database.read(work));
    }

    /** See {@link Database#snapshot}. */
    <T> CompletionStage<T> snapshot(Database.Work<T> work) {
        return Database.async(() -> timed(() -> database.snapshot(work)));
    }

    /** Work that passes on what it reads. */
    interface Scan {
        void with(Session session) throws SQLException;
    }

    /** Runs a scan on a {@link #snapshot}. */
    CompletionStage<Void> scan(Scan scan) {
        return snapshot(session -> {
                    scan.with(session);
                    return true;
                })
                .thenRun(() -> {});
    }

    private <T> T timed(Supplier<T> read) {
        long start = System.nanoTime();
        turns.acquireUninterruptibly();
        try {
            return read.get();
        } finally {
            turns.release();
            figures.read(System.nanoTime() - start);
        }
    }
}
