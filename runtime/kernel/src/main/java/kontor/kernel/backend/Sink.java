package kontor.kernel.backend;

/**
 * Takes the items of a scan, one at a time and in order. The scan goes on until the sink declines or the list ends.
 *
 * @param <P> the type of an item's place in its list
 * @param <T> the type of the items
 */
@FunctionalInterface
public interface Sink<P, T> {
    /** Takes the next item, and returns whether the scan should go on. */
    boolean add(P place, T item);

    /** Returns the number of items after which the scan may end, for a query's limit. */
    default int most() {
        return Integer.MAX_VALUE;
    }

    /** Returns the number of items to read next, for a backend that reads in batches. */
    default int room() {
        return 250;
    }
}
