package kontor.node.restore;

import static kontor.node.change.Operator.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import kontor.kernel.port.Meters;
import kontor.node.KontorNode;
import kontor.node.OpenStore;
import kontor.node.change.Operator;
import kontor.node.webhook.Partner;
import kontor.seeds.TakesMinutes;
import kontor.testkit.FreePorts;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pause of two nodes. */
@Tag("slow")
@TakesMinutes
final class PausedOnCassandraTest {
    @TempDir
    Path folder;

    @AutoClose
    private final Partner partner = new Partner();

    @AutoClose
    private final Mailbox mailbox = new Mailbox();

    @Test
    void aPausedStartHoldsTheOtherNodeAndOneResumeReachesBoth() throws Exception {
        var inn = Inn.in(folder, partner, mailbox);
        try (var cassandra = CassandraServer.create(folder.resolve("cassandra"))) {
            cassandra.start();
            int seed = FreePorts.one();
            var one = inn.config("one", settings(cassandra.address().getPort(), seed, seed));
            var two = inn.config("two", settings(cassandra.address().getPort(), FreePorts.one(), seed));
            try (var first = KontorNode.start(one, inn.businesses());
                    var second = KontorNode.startPaused(two, inn.businesses())) {
                await(first::isPaused, paused -> paused);
                var desks = List.of(new Operator(first.url()), new Operator(second.url()));
                IntStream.range(0, 20).forEach(i -> desks.get(i % 2).send("Guest.rang", "{'id':'" + i + "'}"));
                await(Instant::now, Instant.now().plusSeconds(3)::isBefore);
                assertThat(partner.taken()).isEmpty();

                desks.getLast().write("POST", "/resume", "");
                await(
                        () -> desks.getFirst()
                                .get("/runs?rule=Inn.ring&state=completed")
                                .get("items"),
                        all -> all.size() == 20);
                assertThat(first.isPaused()).isFalse();
                assertThat(Inn.told(partner)).doesNotHaveDuplicates().hasSize(20);
            }
            try (var store = OpenStore.withoutNouns(one, Meters.NONE);
                    var empty = OpenStore.withoutNouns(inn.config("empty", ""), Meters.NONE)) {
                assertThat(AfterRestore.record(empty, store, Instant.EPOCH).getFirst())
                        .contains("fetch 20;");
                AfterRestore.record(store, empty, Instant.EPOCH);
                var pause = new StoredPause(store, Instant::now);
                assertThat(pause.state().paused()).isTrue();
                assertThat(pause.abandoned(0, 100).items()).isNotEmpty();
            }
        }
    }

    private static String settings(int cassandra, int port, int seed) {
        return """
                kontor.store { kind = cassandra, cassandra { contact-points = "127.0.0.1:%d", datacenter = datacenter1, keyspace = inn } }
                kontor.cluster { host = "127.0.0.1", port = %d, seeds = "127.0.0.1:%d" }
                """.formatted(cassandra, port, seed);
    }
}
