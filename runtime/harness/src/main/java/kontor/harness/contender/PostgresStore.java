package kontor.harness.contender;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kontor.harness.report.Figure;
import kontor.harness.report.Sample;
import kontor.harness.system.Folders;
import kontor.testkit.FreePorts;

/** One PostgreSQL, and clusters of Kontor on it, each in a schema of its own. */
public final class PostgresStore implements StoreServer {
    private final PostgresProcess server;
    private int schemas;

    /** Starts it with its data in a folder. */
    public PostgresStore(Path folder, Network.Route route) {
        server = new PostgresProcess(folder, route);
    }

    @Override
    public String settings() {
        return server.version() + ", default settings";
    }

    @Override
    public Kontor cluster(Build build, int size, List<Path> businesses, Path folder, Path conf) {
        var schema = "bench_" + ++schemas;
        var nodes = new ArrayList<Node>();
        for (int i = 0; i < size; i++) {
            var environment = Map.of(
                    "KONTOR_CONF",
                    conf.toString(),
                    "KONTOR_STORE",
                    "postgres",
                    "KONTOR_POSTGRES_URL",
                    server.url(),
                    "KONTOR_POSTGRES_SCHEMA",
                    schema,
                    "KONTOR_CLUSTER_PORT",
                    Integer.toString(FreePorts.one()));
            nodes.add(new Node(build, businesses, Folders.create(folder.resolve("node-" + i)), environment));
        }
        var kontor = Kontor.of(build, nodes, server.handle()).on(server);
        return kontor.counting(() -> counters(kontor.metrics()), () -> server.storedBytes(schema));
    }

    private static Sample counters(Metrics metrics) {
        double commits = metrics.sum("kontor_store_commits_total");
        return new Sample()
                .with(Figure.REQUESTS, commits + metrics.sum("kontor_store_reads_total"))
                .with(Figure.MUTATIONS, metrics.sum("kontor_store_changes_total"))
                .with(Figure.FSYNCS, commits);
    }

    @Override
    public void close() {
        server.close();
    }
}
