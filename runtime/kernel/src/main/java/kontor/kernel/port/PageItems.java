package kontor.kernel.port;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import kontor.kernel.Limits;
import kontor.kernel.model.Sizes;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.run.RunRecord;

/**
 * Collects one page of a list: as many items as were requested, or fewer if they are large. A thousand rows can take a
 * gigabyte, and requesting them must not crash the node.
 *
 * @param <T> the type of the items
 */
public final class PageItems<T> {
    /** The approximate size limit of a page of up to a thousand items. A larger item gets a page of its own. */
    private static final long MAX_BYTES = Limits.PAGE;
    /**
     * The budget for each item, so that an internal caller that requests more items than the API allows has room for
     * small ones.
     */
    private static final long BYTES_PER_ITEM = 2 * 1024;

    /** The overhead of an item in addition to its data. */
    private static final long ITEM_OVERHEAD = 300;

    private static final int FIRST_READ = 32;
    private static final int MAX_READ = 256;

    private final int limit;
    private final long maxBytes;
    private final ToLongFunction<T> size;
    private final List<T> items = new ArrayList<>();
    private long bytes;
    private boolean full;

    /**
     * Creates an empty page.
     *
     * @param limit the maximum number of items
     * @param size returns the size of an item's data in bytes
     */
    public PageItems(int limit, ToLongFunction<T> size) {
        this.limit = limit;
        this.maxBytes = Math.max(MAX_BYTES, limit * BYTES_PER_ITEM);
        this.size = size;
        this.full = limit <= 0;
    }

    /** A page of rows. */
    public static PageItems<EntityRow> ofRows(int limit) {
        return new PageItems<>(limit, row -> Sizes.of(row.entity().state()));
    }

    /** A page of messages. */
    public static PageItems<LoggedMessage> ofMessages(int limit) {
        return new PageItems<>(limit, PageItems::bytes);
    }

    /** A page of runs. */
    public static PageItems<RunRecord> ofRuns(int limit) {
        return new PageItems<>(limit, run -> Sizes.of(run.result()));
    }

    private static long bytes(LoggedMessage logged) {
        long sum = Sizes.of(logged.message().data());
        for (var run : logged.runs()) {
            sum += ITEM_OVERHEAD + Sizes.of(run.result());
        }
        return sum;
    }

    /**
     * Adds the next item of the list. Returns false if the page has no room for it; the next page then begins with that
     * item.
     */
    public boolean add(T item) {
        if (!full) {
            long more = ITEM_OVERHEAD + size.applyAsLong(item);
            if (items.size() == limit || !items.isEmpty() && bytes + more > maxBytes) {
                full = true;
            } else {
                items.add(item);
                bytes += more;
            }
        }
        return !full;
    }

    /** Whether an item was refused. */
    public boolean isFull() {
        return full;
    }

    /**
     * Returns the number of items to read next: one more than are likely to fit, to detect whether another page
     * follows.
     */
    public int room() {
        long fits = items.isEmpty() ? FIRST_READ : (maxBytes - bytes) * items.size() / bytes;
        return (int) Math.clamp(fits, 0, Math.min(MAX_READ, limit - items.size())) + 1;
    }

    /** The items so far. */
    public List<T> items() {
        return List.copyOf(items);
    }
}
