package kontor.kernel.purge;

import static kontor.kernel.port.Futures.await;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store.Page;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Deletes the entities that have not been written for their noun's period, and the tombstones that are no longer needed. */
@ApiStatus.Internal
public final class Expiry {
    /** Deleted entities have no index, so finding them takes a pass over all ids. */
    private static final Duration BETWEEN_SCANS = Duration.ofDays(1);

    private final PurgeHost host;
    private final Map<String, Scan> scans = new HashMap<>();

    private record Scan(Instant at, @Nullable Duration keep) {}

    public Expiry(PurgeHost host) {
        this.host = host;
    }

    /** Makes a pass over a noun, and returns the number of entities that have gone. Blocks. */
    public long run(NounModel noun) {
        var periods = host.periods();
        var name = noun.firstName();
        if (!periods.mayHaveRemoved(noun)) {
            return 0;
        }
        var now = host.now();
        var keep = periods.of(name);
        var rows = MatchingRows.olderThan(host.store(), noun, keep == null ? Instant.EPOCH : now.minus(keep));
        var purge = new RowPurge(host, rows, new UnfinishedRuns(host.store(), host::now));
        long gone = keep == null ? 0 : expire(purge, keep, rows::live);
        var last = scans.get(name);
        if (last == null
                || !Objects.equals(last.keep(), keep)
                || !last.at().plus(BETWEEN_SCANS).isAfter(now)) {
            gone += keep == null ? 0 : expire(purge, keep, rows::filledEarly);
            gone += expire(purge, keep, cursor -> await(host.store().deletedIds(noun.name(), cursor)));
            scans.put(name, new Scan(now, keep));
        }
        return gone;
    }

    private long expire(RowPurge purge, @Nullable Duration keep, Function<@Nullable String, Page<String>> ids) {
        long gone = 0;
        String cursor = null;
        do {
            var page = ids.apply(cursor);
            if (!page.items().isEmpty()) {
                // An operator who corrects a mistaken period must not have to wait for the end of the pass.
                var outcomes = host.forEach(
                        page.items(),
                        () -> Objects.equals(
                                keep, host.periods().of(purge.rows().noun().firstName())),
                        purge::expire);
                if (outcomes.isEmpty()) {
                    break;
                }
                gone += Collections.frequency(outcomes, true);
            }
            cursor = page.cursor();
        } while (cursor != null);
        return gone;
    }
}
