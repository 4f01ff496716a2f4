package kontor.kernel.backend;

import java.util.function.Function;
import kontor.kernel.port.PageItems;
import kontor.kernel.port.Store.Page;
import org.jspecify.annotations.Nullable;

/**
 * Fills a page from a scan, and notes the place at which the next page continues.
 *
 * @param <P> the type of an item's place in its list
 * @param <T> the type of the items
 */
public final class Paging<P, T> implements Sink<P, T> {
    private final PageItems<T> items;
    private final int most;
    private @Nullable P last;
    private boolean more;

    /** To tell whether another page follows, {@code most} must be one more than the page's limit. */
    Paging(PageItems<T> items, long most) {
        this.items = items;
        this.most = Math.clamp(most, 0, Integer.MAX_VALUE);
    }

    @Override
    public boolean add(P place, T item) {
        more = !items.add(item);
        last = more ? last : place;
        return !more;
    }

    /** Ends a page that has room, if the backend has read {@link #most} places and some of their items have gone since. */
    public void endAt(P place) {
        more = true;
        last = place;
    }

    @Override
    public int most() {
        return most;
    }

    @Override
    public int room() {
        return items.room();
    }

    Page<T> page(Function<P, String> cursor) {
        return new Page<>(items.items(), more && last != null ? cursor.apply(last) : null);
    }
}
