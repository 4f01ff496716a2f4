package kontor.ingress.routes;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import kontor.kernel.Limits;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store.Page;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The visible items of a list whose other items are secret, such as those about one subject. Neither the end of a page nor its cursor
 * depends on them, so they are all read.
 */
@ApiStatus.Internal
public record DiscreetPages<T>(RoleFilter.Pages<T> all, Predicate<T> visible, ToLongFunction<T> size)
        implements RoleFilter.Pages<T> {
    private static final int PAGE = 200;

    /** Blocks. */
    @Override
    public CompletionStage<Page<T>> read(int limit, @Nullable String from) {
        var items = new ArrayList<T>();
        var cursor = from;
        int wanted = limit;
        while (true) {
            var page = Futures.await(all.read(wanted, cursor));
            int filling = filling(items, page.items(), limit);
            if (filling < page.items().size()) {
                // Only the store can make the cursor of the item that fills the page.
                wanted = filling;
                continue;
            }
            page.items().stream().filter(visible).forEach(items::add);
            cursor = page.cursor();
            if (cursor == null || filling == page.items().size()) {
                return CompletableFuture.completedStage(
                        new Page<>(items, cursor != null && anyAfter(cursor) ? cursor : null));
            }
            wanted = PAGE;
        }
    }

    /** Returns how many further items fill the page; more than there are if they do not. */
    private int filling(List<T> taken, List<T> further, int limit) {
        int count = taken.size();
        long bytes = taken.stream().mapToLong(size).sum();
        for (int i = 0; i < further.size(); i++) {
            if (visible.test(further.get(i))) {
                bytes += size.applyAsLong(further.get(i));
                if (++count == limit || bytes > Limits.VALUE) {
                    return i + 1;
                }
            }
        }
        return Integer.MAX_VALUE;
    }

    private boolean anyAfter(String cursor) {
        return Page.all(next -> Futures.await(next == null ? all.read(1, cursor) : all.read(PAGE, next)))
                .anyMatch(visible);
    }
}
