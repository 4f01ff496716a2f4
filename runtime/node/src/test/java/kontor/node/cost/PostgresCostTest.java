package kontor.node.cost;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.testkit.FreePorts;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.AutoClose;

/** Takes statements and round trips from the node's connections. */
class PostgresCostTest extends CostContract {
    /** Documents, leases, the clock, and the checks of an idle connection, shard or writer. */
    private static final Pattern CHORE = Pattern.compile(
            "\\.(document|document_name|member|store)\\b|^$|^DISCARD PLANS"
                    + "|^SELECT (NOT EXISTS .*commit_mark|1 FROM \\S+shard |pg_is_in_recovery|pg_backend_pid|\\(extract\\(epoch)");

    /** Makes a query for the bytes of the live rows and their index entries. Pages would be too coarse, and hold dead rows. */
    private static final String SIZES = """
            WITH kept AS (SELECT oid FROM pg_class WHERE relkind = 'r' AND relnamespace::regnamespace::text LIKE 'kontor%'
              AND relname NOT IN ('lane', 'outbox', 'commit_mark', 'member', 'document', 'document_name'))
            SELECT 'SELECT sum(bytes) FROM (' || string_agg(part, ' UNION ALL ') || ') parts(bytes)' FROM (
              SELECT format('SELECT sum(pg_column_size(t.*)) FROM %s t', oid::regclass) FROM kept
              UNION ALL
              SELECT format('SELECT sum(pg_column_size(ROW(%s))) FROM %s WHERE %s',
                (SELECT string_agg(pg_get_indexdef(indexrelid, n, true), ',') FROM generate_series(1, indnatts) n),
                indrelid::regclass, coalesce(pg_get_expr(indpred, indrelid), 'true'))
              FROM pg_index JOIN kept ON kept.oid = indrelid) parts(part)""";

    private final PostgresServer server = PostgresServer.shared();
    private final String database = server.newDatabase();

    @AutoClose
    private final Tap tap = new Tap(server.port());

    PostgresCostTest() throws IOException, SQLException {
        super("postgres");
    }

    // The driver splits some round trips once it has prepared their statements, which by default takes five uses of
    // each connection.
    @Override
    Map<String, String> open(Path folder) {
        return Map.of(
                "KONTOR_STORE",
                "postgres",
                "KONTOR_CLUSTER_HOST",
                "127.0.0.1",
                "KONTOR_CLUSTER_PORT",
                Integer.toString(FreePorts.one()),
                "KONTOR_POSTGRES_URL",
                "postgres://%s:%s@127.0.0.1:%d/%s?sslmode=disable&prepareThreshold=1"
                        .formatted(PostgresServer.USER, server.password(), tap.port(), database));
    }

    @Override
    List<Expense> take(Chores chores) {
        return tap.take().stream()
                .filter(exchange ->
                        chores == Chores.COUNTED || exchange.statements().noneMatch(CHORE.asPredicate()))
                .flatMap(exchange -> exchange.trips().stream())
                .flatMap(PostgresCostTest::expenses)
                .toList();
    }

    private static Stream<Expense> expenses(Tap.Trip trip) {
        var last = trip.statements().isEmpty() ? "" : trip.statements().getLast();
        return Stream.concat(
                trip.statements().stream().map(sql -> new Expense(Cost.STATEMENTS, sql)),
                Stream.of(new Expense(Cost.TRIPS, last)));
    }

    @Override
    long bytes(Stage stage) throws SQLException {
        return Long.parseLong(value(value(SIZES)));
    }

    private String value(String sql) throws SQLException {
        try (var db = server.connect(database);
                var query = db.createStatement();
                var row = query.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        }
    }
}
