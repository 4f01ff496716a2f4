package kontor.store.spi;

import java.util.concurrent.CompletionStage;
import kontor.kernel.entity.HistoryCheckpoint;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Wire;
import kontor.kernel.model.NounModel;
import kontor.store.journal.PlainJournal;
import kontor.store.journal.PlainJournal.Bounds;
import kontor.store.journal.PlainJournal.Snapshot;

/** The checkpoints of one entity's history, as snapshots in a store's journal that are numbered by version. */
record StoredCheckpoints(PlainJournal journal, String name) {
    static final Bounds ALL = upTo(Long.MAX_VALUE);

    StoredCheckpoints(PlainJournal journal, NounModel noun, String id) {
        this(journal, JournalName.HISTORY.of(Ids.hash(noun.firstName(), id)));
    }

    private static Bounds upTo(long version) {
        return new Bounds(0, version, 0, Long.MAX_VALUE);
    }

    CompletionStage<HistoryCheckpoint> last(long version) {
        return journal.load(name, upTo(version))
                .thenApply(found -> found.map(one -> Wire.read(one.payload().bytes(), HistoryCheckpoint.class))
                        .orElse(HistoryCheckpoint.START));
    }

    CompletionStage<Void> put(HistoryCheckpoint checkpoint) {
        var payload = Journals.packed(Wire.write(checkpoint, HistoryCheckpoint.class));
        return journal.save(new Snapshot(name, checkpoint.version(), 0, payload, null));
    }

    CompletionStage<Void> delete() {
        return journal.deleteSnapshots(name, ALL);
    }
}
