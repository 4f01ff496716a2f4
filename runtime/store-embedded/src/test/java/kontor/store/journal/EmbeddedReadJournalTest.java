package kontor.store.journal;

import java.nio.file.Path;
import java.util.List;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The contract over the embedded store. */
@Tag("when-store-changes")
final class EmbeddedReadJournalTest extends ReadJournalContract {
    @TempDir
    Path folder;

    @Override
    protected JournalStore empty() {
        return EmbeddedStore.open(folder, List.of(StoreFixtures.THING), StoreFixtures.SHARDS, Settings.standard());
    }
}
