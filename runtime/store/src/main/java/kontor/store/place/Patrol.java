package kontor.store.place;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Chooses what a periodic check lists of a place whose names begin with a hexadecimal digit. A round costs about five requests at most,
 * so a small place is listed whole each time, and a large one in turns.
 */
public final class Patrol {
    private static final int SLICES = 16;
    private static final int ITEMS_PER_REQUEST = 1_000;
    private static final int REQUESTS_PER_ROUND = 5;

    private final int[] items = new int[SLICES];
    private int next;

    /** Negative while later rounds pay for a long listing. */
    private int credit;

    /** Notes the number of items that begin with one digit, or with the empty prefix. */
    public synchronized void counted(String prefix, int number) {
        if (prefix.isEmpty()) {
            Arrays.fill(items, Math.ceilDiv(number, SLICES));
        } else {
            items[Integer.parseInt(prefix, SLICES)] = number;
        }
    }

    /** Returns the prefixes to list in the next round. */
    public synchronized List<String> nextRound() {
        if (Arrays.stream(items).asLongStream().sum() <= REQUESTS_PER_ROUND * ITEMS_PER_REQUEST) {
            return List.of("");
        }
        var prefixes = new ArrayList<String>();
        credit += REQUESTS_PER_ROUND;
        while (credit > 0) {
            prefixes.add(Integer.toHexString(next));
            credit -= items[next] / ITEMS_PER_REQUEST + 1;
            next = (next + 1) % SLICES;
        }
        return prefixes;
    }
}
