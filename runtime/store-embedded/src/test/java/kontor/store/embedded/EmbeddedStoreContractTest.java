package kontor.store.embedded;

import java.nio.file.Path;
import java.util.List;
import kontor.kernel.model.NounModel;
import kontor.store.contract.NodeStoreContract;
import kontor.store.journal.JournalStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The embedded store fulfils the contract of all stores. */
@Tag("slow")
final class EmbeddedStoreContractTest extends NodeStoreContract {
    @TempDir
    Path folder = Path.of("");

    @Override
    protected JournalStore empty(List<NounModel> nouns, int shards) {
        return EmbeddedStore.open(folder, nouns, shards, Settings.standard());
    }

    @Override
    protected Path files() {
        return folder;
    }
}
