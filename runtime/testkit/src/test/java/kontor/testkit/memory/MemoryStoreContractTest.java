package kontor.testkit.memory;

import java.util.List;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store;
import kontor.testkit.contract.StoreContract;

/** The results of rehearsals and simulations hold on a real store only if both stores behave the same. */
final class MemoryStoreContractTest extends StoreContract {
    @Override
    protected Store open(List<NounModel> nouns, int shards) {
        return new MemoryStore(nouns, shards);
    }

    @Override
    protected void close(Store store) {
        // Nothing to close.
    }
}
