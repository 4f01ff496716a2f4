package kontor.store.postgres;

import java.sql.SQLException;
import java.util.List;
import kontor.kernel.model.NounModel;
import kontor.seeds.Seeds;
import kontor.store.contract.IndexContract;
import kontor.store.journal.JournalStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

@Tag("slow")
final class PostgresIndexesTest extends IndexContract {
    private static final String OF_TABLE = " FROM pg_index WHERE indrelid = '{schema}.n1_sale'::regclass";

    private final PostgresSettings settings = Schemas.fresh();
    private final Database database = new Database(settings, "test", 1);
    private NounTable migrated;

    @AfterEach
    void close() {
        database.close();
    }

    @Override
    protected long seed() {
        return Seeds.one(2);
    }

    @Override
    protected JournalStore open(NounModel noun) {
        return Schemas.open(settings, noun);
    }

    @Override
    protected long work(NounModel noun, Search search) {
        if (migrated == null) {
            migrated = database.read(session -> new Migration(session, noun, false).run());
            // The statistics of entities become outdated as they grow, and facts have none.
            if (!noun.fact()) {
                Schemas.query(settings, "ANALYZE {schema}.n1_sale");
            }
        }
        return database.snapshot(session -> {
            var table = new PostgresIndexedTable(session, migrated);
            long before = read(session);
            search.in(table);
            return read(session) - before;
        });
    }

    private static long read(Session session) throws SQLException {
        var sql =
                "SELECT sum(pg_stat_get_xact_tuples_returned(indexrelid)) + max(pg_stat_get_xact_tuples_returned(indrelid))";
        return session.query(sql + OF_TABLE, row -> row.getLong(1)).getFirst();
    }

    @Override
    protected List<String> indexNames() {
        return Schemas.query(settings, "SELECT indexrelid::regclass" + OF_TABLE + " AND indisvalid");
    }
}
