package kontor.store.embedded.query;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import kontor.kernel.model.NounModel;
import kontor.seeds.Seeds;
import kontor.store.contract.IndexContract;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import kontor.store.embedded.schema.NounCatalog;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.journal.JournalStore;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.ProgressHandler;

final class SqliteIndexesTest extends IndexContract {
    private static final int STEPS_PER_ROW = 8;

    @TempDir
    Path folder;

    @Override
    protected long seed() {
        return Seeds.one(1);
    }

    @Override
    protected JournalStore open(NounModel noun) {
        return EmbeddedStore.open(folder, List.of(noun), StoreFixtures.SHARDS, Settings.standard());
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("kontor.db"));
    }

    @Override
    protected long work(NounModel noun, Search search) throws SQLException {
        var connection = connect();
        try (var db = new SqlConnection(connection)) {
            var table = new SqliteIndexedTable(
                    db, NounCatalog.prepare(db, List.of(noun)).get(noun));
            var rows = new AtomicLong();
            ProgressHandler.setHandler(connection, STEPS_PER_ROW, new ProgressHandler() {
                @Override
                protected int progress() {
                    rows.incrementAndGet();
                    return 0;
                }
            });
            search.in(table);
            return rows.get();
        }
    }

    @Override
    protected List<String> indexNames() throws SQLException {
        try (var db = new SqlConnection(connect())) {
            return db.list("SELECT name FROM pragma_index_list('Sale')", row -> row.getString(1));
        }
    }
}
