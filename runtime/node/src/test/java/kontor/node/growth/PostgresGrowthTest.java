package kontor.node.growth;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import kontor.testkit.FreePorts;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.AutoClose;

/** Counts the rows that the scans of executed plans have passed. The server logs these at once, whereas its statistics lag by seconds. */
class PostgresGrowthTest extends GrowthContract {
    private static final String DATABASE = "postgres";
    private static final Pattern ROWS =
            Pattern.compile("\\(actual rows=(\\d+) loops=(\\d+)\\)|Rows Removed by [\\w ]+: (\\d+)");

    @AutoClose
    private final PostgresServer server = PostgresServer.create();

    @AutoClose
    private final BufferedReader log =
            Files.newBufferedReader(server.data().resolveSibling("server.log"), StandardCharsets.ISO_8859_1);

    private long rows;
    private long loops;

    PostgresGrowthTest() throws IOException {
        super("PostgreSQL");
    }

    @Override
    Map<String, String> open(Path folder) throws SQLException {
        for (var setting : List.of(
                "session_preload_libraries = auto_explain",
                "auto_explain.log_min_duration = 0",
                "auto_explain.log_analyze = on",
                "auto_explain.log_timing = off",
                "auto_explain.log_nested_statements = on",
                // The planner rightly scans tables of a few pages. With this it only does so for want of an index.
                "enable_seqscan = off",
                "jit = off")) {
            server.execute(DATABASE, "ALTER DATABASE " + DATABASE + " SET " + setting);
        }
        return Map.of(
                "KONTOR_STORE",
                "postgres",
                "KONTOR_CLUSTER_HOST",
                "127.0.0.1",
                "KONTOR_CLUSTER_PORT",
                Integer.toString(FreePorts.one()),
                "KONTOR_POSTGRES_URL",
                "postgres://%s:%s@127.0.0.1:%d/%s"
                        .formatted(PostgresServer.USER, server.password(), server.port(), DATABASE));
    }

    @Override
    void age(Path data) throws SQLException {
        server.execute(DATABASE, "VACUUM ANALYZE");
    }

    @Override
    long work() {
        log.lines().forEach(this::count);
        return rows;
    }

    // The figures of a plan's node are averages over its loops.
    private void count(String line) {
        var found = ROWS.matcher(line);
        if (!found.find()) {
            return;
        }
        if (found.group(3) != null) {
            rows += loops * Long.parseLong(found.group(3));
        } else {
            loops = Long.parseLong(found.group(2));
            rows += line.contains(" Scan ") ? loops * Math.max(1, Long.parseLong(found.group(1))) : 0;
        }
    }
}
