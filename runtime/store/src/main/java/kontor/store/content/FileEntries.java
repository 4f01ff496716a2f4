package kontor.store.content;

import static kontor.kernel.port.Futures.await;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import kontor.kernel.model.FileForm;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.JournalName;
import kontor.store.spi.Journals;

/**
 * The entries of files in the plain journal. Each change appends the whole entry under the next number, which only one node can take. All
 * calls block.
 */
final class FileEntries {
    private static final String FORMAT = "1";

    private static final String PREFIX = JournalName.FILE.of("");

    private static final int PAGE = 500;

    private final PlainJournal journal;

    /** An entry with its number. A file that was never begun has the number 0, and counts as deleted. */
    record Version(long number, FileEntry entry) {}

    FileEntries(PlainJournal journal) {
        this.journal = journal;
    }

    /** Whether a file was ever begun. */
    boolean areUsed() {
        return await(journal.actors(PREFIX, 1)).stream().anyMatch(name -> name.startsWith(PREFIX + FileForm.PREFIX));
    }

    Version read(String id) {
        var newest = FileForm.ID.matcher(id).matches()
                ? Journals.newest(journal, PREFIX + id, 0).orElse(null)
                : null;
        return newest == null
                ? new Version(0, FileEntry.of(FileEntry.State.DELETED, Instant.EPOCH))
                : new Version(
                        newest.sequence(),
                        Objects.requireNonNull(Json.as(Json.parseOwn(payload(newest)), FileEntry.class)));
    }

    /** Applies a change to the newest version of an entry, and returns the result. */
    FileEntry update(String id, UnaryOperator<FileEntry> change) {
        while (true) {
            var before = read(id);
            var after = change.apply(before.entry);
            if (after.equals(before.entry) || replace(id, before, after)) {
                return after;
            }
        }
    }

    /** Replaces a version, unless there is a newer one. */
    boolean replace(String id, Version before, FileEntry after) {
        var payload = new PlainJournal.Packed(0, FORMAT, Json.bytes(Json.of(after)));
        return Journals.tryAppend(journal, PREFIX + id, before.number + 1, System.currentTimeMillis(), payload)
                && isStored(id, before);
    }

    // Dropping frees the numbers of the dropped versions, so an append alone does not prove that there is no newer one.
    private boolean isStored(String id, Version version) {
        return version.number == 0
                || !await(journal.read(PREFIX + id, version.number, version.number, 1))
                        .isEmpty();
    }

    /** Deletes the versions before this one. */
    void dropEarlier(String id, Version version) {
        await(journal.delete(PREFIX + id, version.number - 1));
    }

    /** Visits the ids of all entries. */
    void forEach(Consumer<String> visitor) {
        forEachPage(ids -> ids.forEach(visitor));
    }

    void forEachPage(Consumer<List<String>> visitor) {
        var after = PREFIX;
        while (true) {
            var page = await(journal.actors(after, PAGE));
            var names = page.stream().filter(name -> name.startsWith(PREFIX)).toList();
            visitor.accept(names.stream()
                    .map(name -> name.substring(PREFIX.length()))
                    .filter(FileForm.ID.asMatchPredicate())
                    .toList());
            if (names.size() < PAGE) {
                return;
            }
            after = names.getLast();
        }
    }

    private static byte[] payload(PlainJournal.Entry entry) {
        if (!entry.payload().manifest().equals(FORMAT)) {
            throw new KontorException(
                    Code.FILE_DAMAGED,
                    entry.actor() + " has the format " + entry.payload().manifest() + ", and this release reads "
                            + FORMAT + "; run the release that has stored it");
        }
        return entry.payload().bytes();
    }
}
