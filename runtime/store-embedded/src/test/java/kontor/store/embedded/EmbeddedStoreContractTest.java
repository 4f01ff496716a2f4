package kontor.store.embedded;

import java.nio.file.Path;
import java.util.List;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import kontor.store.journal.PlainJournalContract;
import kontor.testkit.contract.HistoryContract;
import kontor.testkit.contract.StoreContract;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The embedded store fulfils the contract of all stores. */
@Tag("slow")
final class EmbeddedStoreContractTest extends StoreContract implements PlainJournalContract, HistoryContract {
    @TempDir
    Path folder = Path.of("");

    @Override
    protected Store open(List<NounModel> nouns, int shards) {
        return EmbeddedStore.open(folder, nouns, shards, Settings.standard());
    }

    @Override
    protected void close(Store store) {
        ((EmbeddedStore) store).close();
    }

    @Override
    public PlainJournal journal() {
        return ((JournalStore) store()).plain();
    }
}
