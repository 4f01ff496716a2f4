package kontor.store.embedded.search;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Unit vectors with the same number of dimensions, so that the cosine of two is their dot product. A block has one array for each
 * dimension, because the JIT compiler vectorizes a loop over many rows' sums, but not a loop over a single sum. Not thread-safe.
 */
final class VectorMatrix {
    /** The number of vectors in a block: 6 MiB at 384 dimensions. */
    private static final int BLOCK = 4096;

    /** One vector alone costs as much as a hundred in a block, because each of its numbers is in another array. */
    private static final int MAX_SCORED_ALONE = 1_000;

    private final int length;
    private final List<float[][]> blocks = new ArrayList<>();
    private final Map<Long, Integer> places = new HashMap<>();
    private long[] rows = new long[BLOCK];
    private int size;

    VectorMatrix(int length) {
        this.length = length;
    }

    int size() {
        return size;
    }

    /** Adds or replaces a row's vector. */
    void put(long row, float[] unit) {
        var known = places.get(row);
        int place = known == null ? size : known;
        if (known == null) {
            places.put(row, place);
            rows = place < rows.length ? rows : Arrays.copyOf(rows, rows.length * 2);
            rows[place] = row;
            size++;
        }
        if (place / BLOCK == blocks.size()) {
            blocks.add(new float[length][BLOCK]);
        }
        var block = blocks.get(place / BLOCK);
        for (int dimension = 0; dimension < length; dimension++) {
            block[dimension][place % BLOCK] = unit[dimension];
        }
    }

    /** Removes a row's vector; the last one takes its place. */
    void remove(long row) {
        var place = places.remove(row);
        if (place == null) {
            return;
        }
        size--;
        if (place < size) {
            var last = blocks.get(size / BLOCK);
            var block = blocks.get(place / BLOCK);
            for (int dimension = 0; dimension < length; dimension++) {
                block[dimension][place % BLOCK] = last[dimension][size % BLOCK];
            }
            rows[place] = rows[size];
            places.put(rows[place], place);
        }
        if (size % BLOCK == 0 && blocks.size() > size / BLOCK) {
            blocks.removeLast();
        }
    }

    /** Returns the cosine similarity of each row to a unit vector. */
    ScoreHeap scores(float[] unit) {
        var scores = new float[size];
        var sums = new float[BLOCK];
        for (int first = 0; first < size; first += BLOCK) {
            int count = Math.min(BLOCK, size - first);
            Arrays.fill(sums, 0);
            sum(blocks.get(first / BLOCK), unit, sums, count);
            System.arraycopy(sums, 0, scores, first, count);
        }
        return new ScoreHeap(Arrays.copyOf(rows, size), scores);
    }

    /** Returns the cosine similarity of those of these rows that have a vector. The rows are sorted. */
    ScoreHeap scores(float[] unit, long[] only) {
        if (only.length > MAX_SCORED_ALONE) {
            var all = scores(unit);
            all.retain(only);
            return all;
        }
        var present = Arrays.stream(only).filter(places::containsKey).toArray();
        var scores = new float[present.length];
        for (int i = 0; i < present.length; i++) {
            int place = Objects.requireNonNull(places.get(present[i]));
            var block = blocks.get(place / BLOCK);
            for (int dimension = 0; dimension < length; dimension++) {
                scores[i] += unit[dimension] * block[dimension][place % BLOCK];
            }
        }
        return new ScoreHeap(present, scores);
    }

    private static void sum(float[][] block, float[] unit, float[] sums, int count) {
        for (int dimension = 0; dimension < unit.length; dimension++) {
            add(block[dimension], unit[dimension], sums, count);
        }
    }

    private static void add(float[] values, float factor, float[] sums, int count) {
        for (int i = 0; i < count; i++) {
            sums[i] += factor * values[i];
        }
    }
}
