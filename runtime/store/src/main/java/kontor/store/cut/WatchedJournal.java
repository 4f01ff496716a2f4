package kontor.store.cut;

import static kontor.store.cut.WatchedWrites.texts;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import kontor.kernel.archive.Key;
import kontor.store.journal.PlainJournal;
import org.jspecify.annotations.Nullable;

/** Passes the writes of a journal through a node's gate. */
record WatchedJournal(PlainJournal journal, WriteGate gate) implements PlainJournal {
    @Override
    public CompletionStage<Void> append(List<Entry> entries) {
        return gate.write(() -> texts(keys(entries)), () -> journal.append(entries));
    }

    private static List<Key> keys(List<Entry> entries) {
        var keys = new ArrayList<Key>();
        for (var entry : entries) {
            keys.add(new Key.Document(entry.actor(), false, entry.sequence()));
            keys.add(new Key.Journal(entry.actor()));
        }
        return keys;
    }

    @Override
    public CompletionStage<Void> delete(String actor, long upTo) {
        return gate.write(() -> texts(List.of(new Key.Journal(actor))), () -> journal.delete(actor, upTo));
    }

    @Override
    public CompletionStage<Void> save(Snapshot snapshot) {
        var actor = snapshot.actor();
        return gate.write(
                () -> texts(List.of(new Key.Document(actor, true, snapshot.sequence()), new Key.Snapshots(actor))),
                () -> journal.save(snapshot));
    }

    @Override
    public CompletionStage<Void> deleteSnapshots(String actor, Bounds bounds) {
        return gate.write(() -> texts(List.of(new Key.Snapshots(actor))), () -> journal.deleteSnapshots(actor, bounds));
    }

    @Override
    public CompletionStage<List<Entry>> read(String actor, long from, long to, int limit) {
        return journal.read(actor, from, to, limit);
    }

    @Override
    public CompletionStage<Long> highest(String actor) {
        return journal.highest(actor);
    }

    @Override
    public CompletionStage<List<String>> actors(@Nullable String after, int limit) {
        return journal.actors(after, limit);
    }

    @Override
    public CompletionStage<List<String>> snapshotNames(@Nullable String after, int limit) {
        return journal.snapshotNames(after, limit);
    }

    @Override
    public CompletionStage<Optional<Snapshot>> load(String actor, Bounds bounds) {
        return journal.load(actor, bounds);
    }
}
