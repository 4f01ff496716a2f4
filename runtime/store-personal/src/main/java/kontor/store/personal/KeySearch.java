package kontor.store.personal;

import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import kontor.kernel.archive.Bookmark;
import kontor.kernel.archive.Item;
import kontor.kernel.archive.ItemReader;
import kontor.kernel.archive.Items;
import kontor.kernel.model.Json;

/**
 * Finds out which of some keys a store still names. Any mention counts, in any member of any item, so that a new place for a copy cannot
 * be overlooked. Blocks.
 */
final class KeySearch {
    private static final Pattern NAME = Pattern.compile("[0-9a-f]{32,}+");

    private final Seals seals;
    private final Set<String> wanted;
    private final Set<String> named = new HashSet<>();
    private final Set<String> inHistories = new HashSet<>();
    private long items;

    private KeySearch(Seals seals, Set<String> wanted) {
        this.seals = seals;
        this.wanted = wanted;
    }

    static KeySearch run(ItemReader store, Seals seals, Set<String> wanted) {
        var search = new KeySearch(seals, wanted);
        // Meanwhile a delayed message may move to the outbox, and from there to the log, so they are read in this
        // order.
        store.slots(0, search::read);
        store.slots(0, search::read);
        store.walk(Bookmark.START, search::read);
        return search;
    }

    private void read(Item item) {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the search for unused keys was interrupted");
        }
        items++;
        if (!(item instanceof Item.Vector)) {
            read(
                    new String(Items.write(item), StandardCharsets.UTF_8),
                    item instanceof Item.Event ? inHistories : named);
        }
    }

    // A value may be encrypted again with other keys, as a quotation or the digest of a step's arguments is.
    private void read(String json, Set<String> found) {
        NAME.matcher(json)
                .results()
                .map(MatchResult::group)
                .filter(wanted::contains)
                .forEach(found::add);
        for (var sealed : seals.within(json)) {
            var value = seals.open(sealed);
            if (value != null) {
                read(Json.text(value), found);
            }
        }
    }

    boolean isUnused(String name) {
        return !named.contains(name) && !inHistories.contains(name);
    }

    /** Whether a key is named, and only by what retention deletes. */
    boolean isUsedForNow(String name) {
        return named.contains(name) && !inHistories.contains(name);
    }

    long items() {
        return items;
    }
}
