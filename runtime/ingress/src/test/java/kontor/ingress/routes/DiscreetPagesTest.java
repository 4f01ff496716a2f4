package kontor.ingress.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import kontor.kernel.Limits;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store.Page;
import org.junit.jupiter.api.Test;

final class DiscreetPagesTest {
    /** Lists the even numbers. The store's own pages end after seven items. */
    private static List<Page<Integer>> pages(List<Integer> stored, int limit, long size) {
        RoleFilter.Pages<Integer> all = (most, cursor) -> {
            int from = cursor == null ? 0 : stored.indexOf(Integer.valueOf(cursor)) + 1;
            int to = Math.min(stored.size(), from + Math.min(most, 7));
            return CompletableFuture.completedStage(new Page<>(
                    stored.subList(from, to),
                    to == stored.size() ? null : stored.get(to - 1).toString()));
        };
        var discreet = new DiscreetPages<>(all, item -> item % 2 == 0, _ -> size);
        var pages = new ArrayList<>(List.of(Futures.await(discreet.read(limit, null))));
        while (pages.getLast().cursor() != null) {
            pages.add(Futures.await(discreet.read(limit, pages.getLast().cursor())));
        }
        return pages;
    }

    @Test
    void pagesAndCursorsAreTheSameWithAndWithoutTheHiddenItems() {
        for (int pattern = 0; pattern < 1 << 10; pattern++) {
            int hidden = pattern;
            var stored = IntStream.range(0, 10)
                    .mapToObj(i -> 2 * i + ((hidden >> i) & 1))
                    .toList();
            var visible = stored.stream().filter(item -> item % 2 == 0).toList();
            for (int limit : List.of(1, 2, 9)) {
                for (long size : List.of(1L, Limits.VALUE / 2L)) {
                    assertThat(pages(stored, limit, size))
                            .isEqualTo(pages(visible, limit, size))
                            .flatExtracting(Page::items)
                            .isEqualTo(visible);
                }
            }
        }
    }
}
