package kontor.store.cut;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * All writes of a node pass here. While a backup runs, the gate notes their keys, and can hold new writes back in their order. Otherwise
 * it only counts them.
 */
final class WriteGate {
    private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
    private final List<Runnable> deferred = new ArrayList<>();

    /** Null while no backup runs. */
    private volatile @Nullable Set<String> noted;

    /** Stands for the current hold; null while writes pass. */
    private @Nullable Object hold;

    private boolean draining;
    private int inFlight;
    private int maintaining;
    private long migrations;

    /**
     * The gate at one instant.
     *
     * @param keys the keys noted since the last call
     * @param still whether writes are held back, and none is in flight
     * @param busy whether pruning or a migration is under way
     * @param migrations the number of migrations that have begun
     */
    record Notes(List<String> keys, boolean still, boolean busy, long migrations) {}

    /** Starts a write, at once or after the hold. Its keys are noted when it ends, even in failure: only then are they worth reading. */
    <T> CompletionStage<T> write(Supplier<Collection<String>> keys, Supplier<CompletionStage<T>> write) {
        synchronized (this) {
            if (hold != null || draining) {
                var done = new CompletableFuture<T>();
                waiting.add(() -> forward(started(write).whenComplete((_, _) -> written(keys)), done));
                return done;
            }
            inFlight++;
        }
        return started(write).whenComplete((_, _) -> written(keys));
    }

    private void written(Supplier<Collection<String>> keys) {
        Collection<String> touched = List.of();
        int unknown = 0;
        try {
            touched = noted == null ? touched : keys.get();
        } catch (RuntimeException e) {
            // The noun has no table on this node, so the nodes are between two releases.
            unknown = 1;
        }
        synchronized (this) {
            var notes = noted;
            if (notes != null) {
                notes.addAll(touched);
            }
            migrations += unknown;
            inFlight--;
        }
    }

    /** Starts work that can wait and whose keys are unknown, at once or after the backup. */
    <T> CompletionStage<T> afterBackup(Supplier<CompletionStage<T>> work) {
        synchronized (this) {
            if (noted != null) {
                var done = new CompletableFuture<T>();
                deferred.add(() -> forward(afterBackup(work), done));
                return done;
            }
            maintaining++;
        }
        return started(work).whenComplete((_, _) -> maintained());
    }

    /** Starts a change of tables at once. A deployment does not wait for a backup: the backup begins again. */
    <T> CompletionStage<T> migrate(Supplier<CompletionStage<T>> work) {
        synchronized (this) {
            maintaining++;
            migrations++;
        }
        return started(work).whenComplete((_, _) -> maintained());
    }

    private synchronized void maintained() {
        maintaining--;
    }

    synchronized void beginNotes() {
        noted = new LinkedHashSet<>();
    }

    synchronized Notes takeNotes() {
        List<String> keys = List.of();
        var notes = noted;
        if (notes != null) {
            keys = List.copyOf(notes);
            notes.clear();
        }
        return new Notes(keys, hold != null && inFlight == 0, maintaining > 0, migrations);
    }

    /** Ends notes and hold, and starts the work that has waited. */
    void endNotes() {
        List<Runnable> due;
        synchronized (this) {
            noted = null;
            hold = null;
            due = List.copyOf(deferred);
            deferred.clear();
        }
        drain();
        due.forEach(Runnable::run);
    }

    /** Holds new writes back, and returns the token that {@linkplain #release releases} them. */
    synchronized Object hold() {
        var token = new Object();
        hold = token;
        return token;
    }

    synchronized boolean holds(Object token) {
        return token.equals(hold);
    }

    /** Ends a hold, and returns whether it has lasted until this call. */
    boolean release(Object token) {
        synchronized (this) {
            if (!holds(token)) {
                return false;
            }
            hold = null;
        }
        drain();
        return true;
    }

    // Writes start outside the lock, because their callers may continue on this thread. New ones queue up meanwhile.
    private void drain() {
        synchronized (this) {
            if (draining) {
                return;
            }
            draining = true;
        }
        for (var next = nextWaiting(); next != null; next = nextWaiting()) {
            next.run();
        }
    }

    private synchronized @Nullable Runnable nextWaiting() {
        var next = hold == null ? waiting.poll() : null;
        if (next == null) {
            draining = false;
        } else {
            inFlight++;
        }
        return next;
    }

    private static <T> CompletionStage<T> started(Supplier<CompletionStage<T>> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            return CompletableFuture.failedStage(e);
        }
    }

    private static <T> void forward(CompletionStage<T> stage, CompletableFuture<T> done) {
        stage.whenComplete((value, failure) -> {
            if (failure == null) {
                done.complete(value);
            } else {
                done.completeExceptionally(failure);
            }
        });
    }
}
