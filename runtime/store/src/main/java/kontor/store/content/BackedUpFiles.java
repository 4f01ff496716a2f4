package kontor.store.content;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kontor.store.cut.Archives;
import kontor.store.journal.JournalStore;
import kontor.store.place.Place;

/**
 * The files in a backup: one copy of each, for all moments and timelines, so that forgetting reaches them all. A file that the store has
 * lost stays for the backup's retention, and as long as an archive may refer to it. All calls block.
 */
public final class BackedUpFiles {
    /** Holds a note for each content that the store does not have, with the time at which that was first seen. */
    private static final String NOTES = "files-deleted";

    private final Place files;
    private final Place notes;
    private final Archives archives;

    /** Opens the files below the top place of a backup. */
    public BackedUpFiles(Place backup) {
        this.files = backup.under(FileCopies.FOLDER);
        this.notes = backup.under(NOTES);
        this.archives = new Archives(backup);
    }

    public Place place() {
        return files;
    }

    public void forget(String id) {
        Contents.deleteAll(files, id);
        Contents.deleteVersions(files, id);
    }

    /** Deletes the forgotten files, and those that the store has had neither within the retention nor in an archive. Lists all files. */
    public void prune(JournalStore store, Predicate<String> isForgotten, Instant now, Duration retention) {
        var entries = new FileEntries(store.plain());
        var oldest = oldestNeeded(now, retention);
        var noted = notes.list("").stream().map(Place.Item::name).collect(Collectors.toCollection(HashSet::new));
        Contents.slices().flatMap(slice -> Contents.list(files, slice).stream()).forEach(name -> {
            var id = Contents.idOf(name).orElseThrow();
            var entry = entries.read(id).entry();
            if (entry.state() == FileEntry.State.FORGOTTEN || isForgotten.test(id)) {
                files.delete(name);
            } else if (!name.equals(entry.content())) {
                noted.remove(name);
                expire(name, now, oldest);
            }
        });
        // Their content is deleted, or a restore has brought it back into the store.
        noted.forEach(notes::delete);
        Contents.sweepVersions(files, isForgotten);
    }

    /** Notes that the store is about to delete a content, so that {@link #pruneNoted} finds it. */
    public void noteDeleted(String name, Instant now) {
        notes.put(name, now.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Like {@link #prune}, but looks only at the contents that are noted as deleted. */
    public void pruneNoted(JournalStore store, Instant now, Duration retention) {
        var entries = new FileEntries(store.plain());
        var oldest = oldestNeeded(now, retention);
        for (var note : notes.list("")) {
            var name = note.name();
            if (Contents.idOf(name)
                    .filter(id -> !name.equals(entries.read(id).entry().content()))
                    .isPresent()) {
                expire(name, now, oldest);
            } else {
                notes.delete(name);
            }
        }
    }

    private Instant oldestNeeded(Instant now, Duration retention) {
        var beginning = now.minus(retention);
        return archives.oldest().filter(beginning::isAfter).orElse(beginning);
    }

    private void expire(String name, Instant now, Instant oldest) {
        var since = notes.read(name).map(bytes -> Instant.parse(new String(bytes, StandardCharsets.UTF_8)));
        if (since.isEmpty()) {
            noteDeleted(name, now);
        } else if (since.get().isBefore(oldest)) {
            files.delete(name);
            notes.delete(name);
        }
    }
}
