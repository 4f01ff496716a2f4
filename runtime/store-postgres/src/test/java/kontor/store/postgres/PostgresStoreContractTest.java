package kontor.store.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Meters;
import kontor.seeds.Chaos;
import kontor.store.contract.SharedStoreContract;
import kontor.store.journal.JournalStore;
import kontor.testkit.contract.ArchiveContract;
import kontor.testkit.contract.StoreFixtures;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the contract of all stores against PostgreSQL. */
@Tag("slow")
final class PostgresStoreContractTest extends SharedStoreContract {
    private static final PreparedSchema SCHEMA = new PreparedSchema();

    private PostgresSettings settings;

    @Override
    protected JournalStore empty(List<NounModel> nouns, int shards) {
        settings = SCHEMA.emptied(shards);
        return PostgresStore.open(settings, nouns, shards, Meters.NONE);
    }

    @Override
    protected JournalStore again(int shards) {
        return PostgresStore.open(settings, List.of(), shards, Meters.NONE);
    }

    // The write-ahead log has every row that was written.
    @Override
    protected Path files() {
        return PostgresServer.shared().data().resolve("pg_wal");
    }

    @Override
    protected int samples(int usual) {
        return Chaos.size(usual / 2, usual);
    }

    @Test
    void theFirstPurgeRaisesTheFormatSoThatEarlierVersionsRefuseTheStore() {
        try (var store = empty(List.of(StoreFixtures.THING), StoreFixtures.SHARDS)) {
            Schemas.query(settings, "UPDATE {schema}.store SET format = 2");
            var row = StoreFixtures.created("x", "{'id':'x'}", 1);
            Futures.await(store.write(row));
            assertThat(format()).isEqualTo("2");

            Futures.await(store.write(ArchiveContract.purged(row, Tombstone.BARRING)));
        }

        assertThat(format()).isEqualTo("3");
        again(StoreFixtures.SHARDS).close();
    }

    private String format() {
        return Schemas.query(settings, "SELECT format FROM {schema}.store").getFirst();
    }
}
