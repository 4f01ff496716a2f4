package kontor.node.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.kernel.port.Futures.await;

import java.util.ArrayList;
import java.util.List;
import kontor.node.jars.JarCopy;
import kontor.store.journal.PlainJournal;
import kontor.store.journal.PlainJournal.Bounds;
import kontor.store.journal.PlainJournal.Snapshot;
import kontor.store.spi.JournalName;
import kontor.store.spi.Journals;

/**
 * The keys under which the store may have chunks of releases. A journal cannot list its snapshots, so a key is noted
 * before its first chunk is written, and forgotten after its last one is deleted. All calls block.
 */
final class Uploads {
    private static final String NOTES = JournalName.UPLOADS.text();

    private final PlainJournal journal;

    Uploads(PlainJournal journal) {
        this.journal = journal;
    }

    void note(List<String> keys) {
        keys.stream()
                .map(key ->
                        journal.save(new Snapshot(NOTES, place(key), 0, Journals.packed(key.getBytes(UTF_8)), null)))
                .toList()
                .forEach(saved -> await(saved));
    }

    List<String> noted() {
        var keys = new ArrayList<String>();
        var note = await(journal.load(NOTES, new Bounds(0, Long.MAX_VALUE, 0, 0)));
        while (note.isPresent()) {
            keys.add(new String(note.get().payload().bytes(), UTF_8));
            note = await(journal.load(NOTES, new Bounds(0, note.get().sequence() - 1, 0, 0)));
        }
        return keys;
    }

    void forget(String key) {
        await(journal.deleteSnapshots(NOTES, new Bounds(place(key), place(key), 0, 0)));
    }

    // Each key has a snapshot of its own, so nodes need not agree on anything.
    private static long place(String key) {
        return 1 + Long.parseLong(JarCopy.hash(key.getBytes(UTF_8)).substring(0, 15), 16);
    }
}
