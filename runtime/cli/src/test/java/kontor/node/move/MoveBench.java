package kontor.node.move;

import static kontor.kernel.port.Futures.await;
import static kontor.node.cli.CommandLines.kontor;
import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import kontor.kernel.backend.Parallel;
import kontor.kernel.entity.Stored;
import kontor.kernel.port.Meters;
import kontor.kernel.port.Store;
import kontor.node.cli.MeasuredCommand;
import kontor.node.config.NodeConfig;
import kontor.testkit.cassandra.CassandraServer;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Prints the time and the heap of moves of {@code -Dkontor.move.entities} entities, each with an event and a message. */
@EnabledIfSystemProperty(named = "kontor.move.entities", matches = "\\d+")
final class MoveBench {
    @TempDir
    Path folder;

    @Test
    void betweenFolders() throws IOException {
        measure(filled(), embedded("second"));
    }

    @Test
    void toCassandraAndBack() throws IOException {
        var cluster = configured(
                "cluster", """
                store { kind = cassandra, cassandra { contact-points = "127.0.0.1:%d", keyspace = bench, timeout = 60 s } }
                """.formatted(CassandraServer.shared().address().getPort()));
        measure(filled(), cluster);
        measure(cluster, embedded("last"));
    }

    private Path filled() throws IOException {
        var first = embedded("first");
        var config = NodeConfig.load(first, Map.of());
        int entities = Integer.getInteger("kontor.move.entities");
        try (var store = config.store().open(config.site(), List.of(THING), Meters.NONE)) {
            for (int from = 0; from < entities; from += 10_000) {
                var some = IntStream.range(from, Math.min(entities, from + 10_000));
                await(Parallel.each(some.boxed().toList(), 1_000, number -> create(store, number)));
            }
        }
        return first;
    }

    private static CompletionStage<Void> create(Store store, int number) {
        var id = "t-" + number;
        var caused = new Stored.Caused(StoreFixtures.message("m-" + number, id, number), false);
        var fields = "{'id': '%s', 'name': 'Thing %d', 'views': %<d, 'price': 9.90}".formatted(id, number);
        return store.write(StoreFixtures.created(id, fields, number, caused));
    }

    private Path embedded(String name) throws IOException {
        return configured(name, "data = \"" + folder.resolve(name + "-data") + "\"");
    }

    private Path configured(String name, String settings) throws IOException {
        return Files.writeString(folder.resolve(name), "kontor { shards = " + SHARDS + ", " + settings + " }");
    }

    private static void measure(Path from, Path to) {
        var title = "move " + from.getFileName() + " to " + to.getFileName();
        var printed = MeasuredCommand.run(title, 3, "move", "--conf", from.toString(), "--to", to.toString());
        assertThat(printed.exit()).as(printed.err()).isZero();
    }
}
