package kontor.store;

import kontor.kernel.model.Sizes;
import kontor.kernel.port.Store.EntityRow;
import kontor.sdk.KontorException;

/** Bounds what a search by meaning holds in memory. Its answer has no next page, so one that is too large is refused. */
public final class SearchSize {
    private static final long MAX_BYTES = 16 * 1024 * 1024;

    private final String noun;
    private final int limit;
    private long bytes;

    /** Nothing was found so far. */
    public SearchSize(String noun, int limit) {
        this.noun = noun;
        this.limit = limit;
    }

    /** A row was found. Refused with KON-3471 when all together are too large. */
    public void add(EntityRow row) {
        bytes += Sizes.of(row.entity().state());
        if (bytes > MAX_BYTES) {
            throw new KontorException(
                    "KON-3471",
                    "the " + limit + " nearest rows of " + noun + " have more than " + (MAX_BYTES >> 20)
                            + " MiB together; search with a smaller limit");
        }
    }
}
