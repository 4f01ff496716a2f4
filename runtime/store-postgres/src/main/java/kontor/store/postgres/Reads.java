package kontor.store.postgres;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs reads on threads of their own, and times them. */
final class Reads {
    private final Database database;
    private final Figures figures;
    private final List<Semaphore> turns;

    Reads(Database database, Figures figures) {
        this(database, figures, List.of());
    }

    private Reads(Database database, Figures figures, List<Semaphore> turns) {
        this.database = database;
        this.figures = figures;
        this.turns = turns;
    }

    /** Returns reads of which so many run at once, and which also count against the limits of these. They must not wait for each other. */
    Reads atMost(int atOnce) {
        return new Reads(
                database,
                figures,
                Stream.concat(Stream.of(new Semaphore(atOnce, true)), turns.stream())
                        .toList());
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

    <T> CompletionStage<T> snapshot(Database.Work<T> work) {
        return snapshot(Database.Plans.CUSTOM, work);
    }

    /** See {@link Database#snapshot}. The result does not wait for the end of the transaction, which has written nothing. */
    <T> CompletionStage<T> snapshot(Database.Plans plans, Database.Work<T> work) {
        var read = new CompletableFuture<T>();
        var ended = Database.async(() -> timed(() -> database.snapshot(plans, session -> {
            var result = work.with(session);
            // What follows may block, which it must not do with this connection.
            Thread.startVirtualThread(() -> read.complete(result));
            return result;
        })));
        return ended.applyToEither(read, result -> result);
    }

    /** Runs a query of a noun's rows on a snapshot, and measures it. */
    <T> CompletionStage<T> snapshot(QueryMeter meter, Database.Work<T> work) {
        return Database.async(() -> timed(() -> meter.run(database, work)));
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

    /** Runs a scan of a noun's rows, and measures it. */
    CompletionStage<Void> scan(QueryMeter meter, Scan scan) {
        return snapshot(meter, session -> {
                    scan.with(session);
                    return true;
                })
                .thenRun(() -> {});
    }

    private <T> T timed(Supplier<T> read) {
        long start = System.nanoTime();
        turns.forEach(Semaphore::acquireUninterruptibly);
        try {
            return read.get();
        } finally {
            turns.forEach(Semaphore::release);
            figures.read(System.nanoTime() - start);
        }
    }
}
