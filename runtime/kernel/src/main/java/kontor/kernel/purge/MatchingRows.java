package kontor.kernel.purge;

import static kontor.kernel.port.Futures.await;

import java.time.Instant;
import java.util.List;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Queries;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.port.Store.Page;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.kernel.where.Matching;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The entities of a noun that meet a condition: first the rows, and then the deleted ones, by their last values. All calls block. */
@ApiStatus.Internal
public record MatchingRows(Queries store, NounModel noun, Filter where) {
    private static final int PAGE = 500;
    private static final String LIVE = "r";
    private static final String DELETED = "d";

    /** Returns those that were last written before an instant. */
    public static MatchingRows olderThan(Queries store, NounModel noun, Instant cutoff) {
        // The first condition follows from the second, but only it has an index in every store.
        var where = Json.object();
        where.putObject("createdAt").put("$lt", cutoff.toString());
        where.putObject("updatedAt").put("$lt", cutoff.toString());
        return new MatchingRows(store, noun, Filters.parse(where, noun));
    }

    /** Returns the next ids. A page may be empty and still have a cursor. */
    public Page<String> page(@Nullable String cursor) {
        var own = cursor == null || cursor.length() <= 1 ? null : cursor.substring(1);
        if (cursor == null || cursor.startsWith(LIVE)) {
            var page = live(own);
            return new Page<>(page.items(), page.cursor() == null ? DELETED : LIVE + page.cursor());
        }
        var page = await(store.deletedIds(noun.name(), own));
        return new Page<>(
                page.items().stream().filter(id -> has(id, read(id))).toList(),
                page.cursor() == null ? null : DELETED + page.cursor());
    }

    Page<String> live(@Nullable String cursor) {
        var page = await(store.rows(noun.name(), where, List.of(), PAGE, cursor));
        return new Page<>(page.items().stream().map(EntityRow::id).toList(), page.cursor());
    }

    EntityState read(String id) {
        return await(store.entity(noun.name(), id)).orElse(EntityState.NONE);
    }

    boolean has(String id, EntityState entity) {
        return entity.version() > 0 && !Tombstone.is(entity) && Matching.test(where, noun, id, entity);
    }
}
