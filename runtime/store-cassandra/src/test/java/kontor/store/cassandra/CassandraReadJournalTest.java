package kontor.store.cassandra;

import java.util.List;
import kontor.store.journal.JournalStore;
import kontor.store.journal.ReadJournalContract;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.Tag;

/** The contract over Cassandra. */
@Tag("slow")
final class CassandraReadJournalTest extends ReadJournalContract {
    @Override
    protected JournalStore empty() {
        return Keyspace.store(List.of(StoreFixtures.THING), StoreFixtures.SHARDS);
    }
}
