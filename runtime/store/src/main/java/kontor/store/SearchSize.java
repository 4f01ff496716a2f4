package kontor.store;

import kontor.kernel.model.Sizes;
import kontor.kernel.port.Store.EntityRow;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** Limits the memory that the result of a semantic search takes. The result is not paged, so one that is too large is refused. */
public final class SearchSize {
    private static final long MAX_BYTES = 16 * 1024 * 1024;

    private final String noun;
    private final int limit;
    private long bytes;

    /** Begins to measure the result of a search for the {@code limit} nearest rows of a noun. */
    public SearchSize(String noun, int limit) {
        this.noun = noun;
        this.limit = limit;
    }

    /** Counts a row of the result. Refused with KON-3471 when the rows together are too large. */
    public void add(EntityRow row) {
        bytes += Sizes.of(row.entity().state());
        if (bytes > MAX_BYTES) {
            throw new KontorException(
                    Code.SEARCH_TOO_LARGE,
                    "the " + limit + " nearest rows of " + noun + " have more than " + (MAX_BYTES >> 20)
                            + " MiB together; search with a smaller limit");
        }
    }
}
