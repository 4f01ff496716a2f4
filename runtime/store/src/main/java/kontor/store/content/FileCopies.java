package kontor.store.content;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import kontor.store.place.Place;

/** Copies content between places as it is, encrypted or not, for a backup, a restore or a move. All calls block. */
public final class FileCopies {
    /** The folder of the files in a backup, and by default in a data folder. */
    public static final String FOLDER = "files";

    private final Place from;
    private final Place to;
    private final Path spool;

    /** Creates a copier whose content passes through a local folder. */
    public FileCopies(Place from, Place to, Path spool) {
        this.from = from;
        this.to = to;
        this.spool = spool;
    }

    /** Whether a store has ever had a file. */
    public static boolean areIn(JournalStore store) {
        return new FileEntries(store.plain()).areUsed();
    }

    /** Copies the files of a store that the target lacks, and returns the ids of those that neither place has. */
    public List<String> copyAll(JournalStore store, Predicate<String> isForgotten) {
        var present = new Listing(to);
        var source = new Listing(from);
        return lacking(
                store.plain(),
                content -> (present.has(content) && present.size(content) >= source.size(content)) || copy(content),
                isForgotten);
    }

    /** Returns the ids of a store's files that a place lacks. */
    public static List<String> lacking(JournalStore store, Place place, Predicate<String> isForgotten) {
        return lacking(store.plain(), new Listing(place)::has, isForgotten);
    }

    /** Returns the ids of a journal's files that a place lacks, including those that were forgotten since. */
    public static List<String> lacking(PlainJournal journal, Place place) {
        return lacking(journal, new Listing(place)::has, _ -> false);
    }

    private static List<String> lacking(
            PlainJournal journal, Predicate<String> isThere, Predicate<String> isForgotten) {
        var entries = new FileEntries(journal);
        var missing = new ArrayList<String>();
        entries.forEach(id -> {
            var content = entries.read(id).entry().content();
            // A running node may have deleted the file meanwhile.
            if (content != null
                    && !isForgotten.test(id)
                    && !isThere.test(content)
                    && entries.read(id).entry().exists()) {
                missing.add(id);
            }
        });
        return missing;
    }

    /** Copies all content that the target lacks, whichever store it belongs to. */
    public void copyMissing() {
        Contents.slices()
                .forEach(slice -> lackedOf(Contents.sizes(from, slice), slice).forEach(this::copy));
    }

    /** Returns those of some items with a common prefix that are missing or cut in the target. */
    List<String> lackedOf(Map<String, Long> sizes, String prefix) {
        var there = sizes.isEmpty() ? sizes : Contents.sizes(to, prefix);
        return sizes.entrySet().stream()
                .filter(item -> there.getOrDefault(item.getKey(), -1L) < item.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Copies one item, and returns whether the target has it. */
    boolean copy(String name) {
        var source = from.open(name);
        if (source.isEmpty()) {
            return false;
        }
        try (var content = source.get();
                var local = new Spool(spool)) {
            local.fill(content, disk -> disk, Long.MAX_VALUE);
            to.put(name, local.path());
        } catch (IOException e) {
            throw new KontorException(
                    Code.PLACE_AWAY, "reading " + name + " from " + from.address() + " failed: " + e, e);
        }
        // Forgetting may have overtaken the copy: it deletes the source first.
        if (from.list(name).isEmpty()) {
            to.delete(name);
            return false;
        }
        return true;
    }

    /** The names in one slice of a place at a time: entries come in the order of their ids. */
    private static final class Listing {
        private final Place place;
        private String slice = "";
        private Map<String, Long> sizes = Map.of();

        Listing(Place place) {
            this.place = place;
        }

        boolean has(String name) {
            return size(name) >= 0;
        }

        /** Returns -1 for an item that is missing. */
        long size(String name) {
            var wanted = name.substring(0, 1);
            if (!wanted.equals(slice)) {
                sizes = Contents.sizes(place, wanted);
                slice = wanted;
            }
            return sizes.getOrDefault(name, -1L);
        }
    }
}
