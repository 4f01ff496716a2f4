package kontor.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Futures;
import kontor.seeds.Chaos;
import kontor.store.contract.SharedStoreContract;
import kontor.store.journal.JournalStore;
import kontor.testkit.cassandra.CassandraServer;
import kontor.testkit.contract.ArchiveContract;
import kontor.testkit.contract.StoreFixtures;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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

    @Test
    void theServerTellsItsTime() {
        try (var store = Keyspace.store(List.of(), StoreFixtures.SHARDS)) {
            assertThat(store.serverTime().orElseThrow())
                    .isCloseTo(Instant.now(), Assertions.within(1, ChronoUnit.MINUTES));
        }
    }

    // The commit log has every byte that was ever sent to Cassandra, uncompressed.
    @Override
    protected Path files() {
        return CassandraServer.shared().folder().resolve("data");
    }

    @Override
    protected int samples(int usual) {
        return Chaos.size(usual / 5, usual);
    }

    @Test
    void theFirstPurgeRaisesTheFormatSoThatEarlierVersionsRefuseTheStore() {
        try (var store = empty(List.of(StoreFixtures.THING), StoreFixtures.SHARDS)) {
            session.execute("UPDATE k_meta SET value = '1' WHERE name = 'format' IF EXISTS");
            var row = StoreFixtures.created("x", "{'id':'x'}", 1);
            Futures.await(store.write(row));
            assertThat(format()).isEqualTo("1");

            Futures.await(store.write(ArchiveContract.purged(row, Tombstone.BARRING)));
        }

        assertThat(format()).isEqualTo("2");
        Schema.open(Keyspace.settings(), StoreFixtures.SHARDS).close();
    }

    private String format() {
        return session.execute("SELECT value FROM k_meta WHERE name = 'format'")
                .one()
                .getString(0);
    }
}
