package kontor.store.content;

import static kontor.kernel.port.Futures.await;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kontor.kernel.backend.RetentionHolds;
import kontor.kernel.file.FileIds;
import kontor.kernel.port.Queries;
import kontor.kernel.port.Store;
import org.jspecify.annotations.Nullable;

/** Finds out during one sweep whether files still have a holder. All calls block. */
final class HolderSearch {
    private static final int PAGE = 500;

    private final Queries store;
    private @Nullable Set<String> mentioned;

    HolderSearch(Queries store) {
        this.store = store;
    }

    boolean findsAny(List<Holder> holders, String file) {
        return holders.stream().anyMatch(holder -> !holder.equals(Holder.UNLISTED) && holder.isIn(store, file))
                || (holders.contains(Holder.UNLISTED) && mentioned().contains(file));
    }

    // One search serves all files. A reference that is stored meanwhile changes its file's entry.
    private synchronized Set<String> mentioned() {
        if (mentioned == null) {
            var found = new HashSet<String>();
            Store.Page.all(cursor -> await(store.messages(null, null, PAGE, cursor)))
                    .forEach(logged -> FileIds.forEachMentioned(logged.message().data(), found::add));
            RetentionHolds.unfinished(store)
                    .forEach(run -> await(store.run(run.id()))
                            .ifPresent(whole -> References.in(whole.steps()).forEach(found::add)));
            mentioned = found;
        }
        return mentioned;
    }
}
