package kontor.testkit.memory;

import java.util.List;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store;
import kontor.testkit.contract.HistoryContract;
import kontor.testkit.contract.StoreContract;
import org.junit.jupiter.api.Tag;

/** The results of rehearsals and simulations hold on a real store only if both stores behave the same. */
@Tag("when-testkit-changes")
final class MemoryStoreContractTest extends StoreContract implements HistoryContract {
    @Override
    protected Store open(List<NounModel> nouns, int shards) {
        return new MemoryStore(nouns, shards);
    }

    @Override
    protected void close(Store store) {
        // Nothing to close.
    }
}
