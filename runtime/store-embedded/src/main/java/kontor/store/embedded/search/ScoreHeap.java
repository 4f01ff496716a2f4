package kontor.store.embedded.search;

import java.util.Arrays;

/** Rows with their scores, removed best first. It is a heap, because usually only a few of many rows are needed. */
final class ScoreHeap {
    private final long[] rows;
    private final float[] scores;
    private int size;

    ScoreHeap(long[] rows, float[] scores) {
        this.rows = rows;
        this.scores = scores;
        this.size = rows.length;
        heapify();
    }

    private void heapify() {
        for (int i = size / 2 - 1; i >= 0; i--) {
            siftDown(i);
        }
    }

    /** Removes the remaining rows that are not among these, which are sorted. */
    void retain(long[] wanted) {
        int kept = 0;
        for (int i = 0; i < size; i++) {
            if (Arrays.binarySearch(wanted, rows[i]) >= 0) {
                rows[kept] = rows[i];
                scores[kept++] = scores[i];
            }
        }
        size = kept;
        heapify();
    }

    record Candidate(long row, float score) {}

    boolean isEmpty() {
        return size == 0;
    }

    /** Removes and returns the best remaining row. */
    Candidate next() {
        var best = new Candidate(rows[0], scores[0]);
        size--;
        rows[0] = rows[size];
        scores[0] = scores[size];
        siftDown(0);
        return best;
    }

    private void siftDown(int from) {
        int place = from;
        while (2 * place + 1 < size) {
            int child = 2 * place + 1;
            if (child + 1 < size && scores[child + 1] > scores[child]) {
                child++;
            }
            if (scores[place] >= scores[child]) {
                return;
            }
            swap(place, child);
            place = child;
        }
    }

    private void swap(int a, int b) {
        long row = rows[a];
        rows[a] = rows[b];
        rows[b] = row;
        float score = scores[a];
        scores[a] = scores[b];
        scores[b] = score;
    }
}
