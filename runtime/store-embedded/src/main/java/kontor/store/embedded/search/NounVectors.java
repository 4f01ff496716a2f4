package kontor.store.embedded.search;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import kontor.kernel.port.Vectors;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.table.VectorTable.VectorChange;
import org.jspecify.annotations.Nullable;

/** The vectors of one noun in memory. Changes are queued, so that the writer never waits for a search; each search applies them first. */
final class NounVectors {
    /** Beyond this many queued changes the writer applies them itself, unless a search is running. */
    private static final int MAX_WAITING = 1_000;

    private final String noun;
    private final ConcurrentLinkedQueue<VectorChange> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger count = new AtomicInteger();
    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
    // By number of dimensions: vectors of another length come from another model.
    private final Map<Integer, VectorMatrix> matrices = new HashMap<>();
    private final Map<Long, Location> locations = new HashMap<>();
    private volatile boolean loaded;

    /** A row's version, and the matrix that holds its vector; null if the vector is empty. */
    private record Location(long version, @Nullable VectorMatrix matrix) {}

    NounVectors(String noun) {
        this.noun = noun;
    }

    /** Queues a change that is durable. */
    void changed(VectorChange change) {
        waiting.add(change);
        if (count.incrementAndGet() > MAX_WAITING && loaded && lock.writeLock().tryLock()) {
            try {
                applyWaiting();
            } finally {
                lock.writeLock().unlock();
            }
        }
    }

    /** Adds vectors that were read from the store. A change that is just as new may already be queued. */
    void load(List<VectorChange> read) {
        read.forEach(this::apply);
    }

    /** Called when all vectors have been read. */
    void loaded() {
        loaded = true;
    }

    private void applyWaiting() {
        for (var change = waiting.poll(); change != null; change = waiting.poll()) {
            count.decrementAndGet();
            apply(change);
        }
    }

    // Loading may have seen changes that are newer than the first queued one. A row's version never decreases, and in
    // the end all changes have been applied in order.
    private void apply(VectorChange change) {
        var before = locations.get(change.row());
        if (before != null && before.version > change.version()) {
            return;
        }
        var vector = change.vector();
        var matrix = vector == null || vector.length == 0 ? null : matrix(vector.length);
        if (before != null && before.matrix != null && before.matrix != matrix) {
            before.matrix.remove(change.row());
        }
        if (vector == null) {
            locations.remove(change.row());
            return;
        }
        locations.put(change.row(), new Location(change.version(), matrix));
        if (matrix != null) {
            matrix.put(change.row(), Vectors.unit(vector));
        }
    }

    private VectorMatrix matrix(int length) {
        return matrices.computeIfAbsent(length, VectorMatrix::new);
    }

    /** How many vectors there are, and how many of them have another length. */
    record Size(int all, int others) {}

    /**
     * Scores the rows whose vector has this length, and counts the others. Refused with KON-3012 if there are only others.
     *
     * @param only the sorted rows to score; null for all
     */
    Result scores(float[] vector, long @Nullable [] only) {
        VectorMatrix matrix;
        lock.writeLock().lock();
        try {
            applyWaiting();
            matrix = matrix(vector.length);
            lock.readLock().lock();
        } finally {
            lock.writeLock().unlock();
        }
        try {
            int all = matrices.values().stream().mapToInt(VectorMatrix::size).sum();
            if (matrix.size() == 0 && all > 0) {
                throw wrongModel(all, vector.length);
            }
            var unit = Vectors.unit(vector);
            var scores = only == null ? matrix.scores(unit) : matrix.scores(unit, only);
            return new Result(scores, new Size(all, all - matrix.size()));
        } finally {
            lock.readLock().unlock();
        }
    }

    /** The scores of a search, and the numbers of vectors. */
    record Result(ScoreHeap scores, Size size) {}

    private KontorException wrongModel(int all, int length) {
        return new KontorException(
                Code.OTHER_EMBEDDING_MODEL,
                "all " + all + " vectors of " + noun + " have another length than the " + length
                        + " numbers of the query: another model made them. Stop the node and run ./kontor rebuild "
                        + noun
                        + ", which embeds the entities again");
    }
}
