package kontor.store.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import java.nio.file.Path;
import java.util.List;
import kontor.kernel.model.NounModel;
import kontor.store.contract.SharedStoreContract;
import kontor.store.journal.JournalStore;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.Tag;

/** Runs the contract of all stores against Cassandra. */
@Tag("slow")
final class CassandraStoreContractTest extends SharedStoreContract {
    private CqlSession session;

    @Override
    protected JournalStore empty(List<NounModel> nouns, int shards) {
        session = Keyspace.emptied();
        return Keyspace.store(session, nouns, shards);
    }

    @Override
    protected JournalStore again(int shards) {
        return Keyspace.store(session, List.of(), shards);
    }

    // The commit log has every byte that was ever sent to Cassandra, uncompressed.
    @Override
    protected Path files() {
        return CassandraServer.shared().folder().resolve("data");
    }

    @Override
    protected int samples(int usual) {
        return "long".equals(System.getProperty("kontor.chaos")) ? usual : usual / 5;
    }
}
