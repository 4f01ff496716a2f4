package kontor.store.postgres;

import java.nio.file.Path;
import java.util.List;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Meters;
import kontor.store.contract.SharedStoreContract;
import kontor.store.journal.JournalStore;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.Tag;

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
        return "long".equals(System.getProperty("kontor.chaos")) ? usual : usual / 2;
    }
}
