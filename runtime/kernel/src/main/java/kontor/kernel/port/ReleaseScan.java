package kontor.kernel.port;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.Limits;
import kontor.kernel.model.Sizes;
import kontor.kernel.port.Store.Page;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import org.jspecify.annotations.Nullable;

/** Filters a store's list of runs by release, until a page is full or the read budget of one request is spent. */
final class ReleaseScan {
    private static final int MAX_READS = 200;

    private final Queries store;
    private final String release;
    private final @Nullable RunState state;
    private final @Nullable String rule;
    private final int limit;
    private final List<RunRecord> found = new ArrayList<>();
    private long bytes;
    private int reads;

    ReleaseScan(Queries store, String release, @Nullable RunState state, @Nullable String rule, int limit) {
        this.store = store;
        this.release = release;
        this.state = state;
        this.rule = rule;
        this.limit = limit;
    }

    CompletionStage<Page<RunRecord>> from(@Nullable String cursor) {
        // Reads no more than the page has room for, so that the store's cursor can be the page's.
        return store.runs(state, rule, limit - found.size(), cursor).thenCompose(page -> {
            for (var run : page.items()) {
                if (run.release().id().equals(release)) {
                    found.add(run);
                    bytes += Sizes.of(run.result());
                }
            }
            reads++;
            return page.cursor() == null || found.size() == limit || bytes > Limits.VALUE || reads == MAX_READS
                    ? CompletableFuture.completedStage(new Page<>(found, page.cursor()))
                    : from(page.cursor());
        });
    }
}
