package kontor.store.cassandra;

import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import kontor.kernel.port.Meters;
import kontor.kernel.shard.ShardRecord;
import kontor.store.cassandra.cql.Sessions;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Cassandra goes away and comes back at another address, as a pod does. */
@Tag("slow")
@Timeout(600)
final class NewAddressesTest {
    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    @Test
    void aWriteThatWaitsIsDoneAtTheNewAddress() throws IOException {
        var direct = Keyspace.emptied();
        var pod = new AtomicReference<>(new Relay());
        try (var next = new Relay();
                var session = Sessions.open(
                        Keyspace.settings(),
                        Keyspace.NAME,
                        () -> List.of(pod.get().address()));
                var store = CassandraStore.over(session, false, Keyspace.settings(), List.of(), SHARDS, Meters.NONE)) {
            long epoch = await(store.own(0));
            await(store.write(new ShardRecord(0, 1, epoch, List.of())));

            pod.get().close();
            var waiting = store.write(new ShardRecord(0, 2, epoch, List.of()));
            // Makes Cassandra forget the statements that are prepared for the table.
            Schema.change(direct, "ALTER TABLE k_log WITH gc_grace_seconds = 10801");
            Schema.change(direct, "ALTER TABLE k_log WITH gc_grace_seconds = 10800");
            pod.set(next);

            await(waiting.toCompletableFuture().orTimeout(500, TimeUnit.SECONDS));
            assertThat(await(store.sequence(0))).isEqualTo(2);
            assertThat(store.trouble()).isNull();
        }
    }

    @Test
    void namesWithoutAnAddressAreRefused() {
        assertThatThrownBy(() -> Sessions.open(Keyspace.settings(), null, List::of))
                .hasMessageContaining("no address is known for [localhost]");
    }

    /** Another address of the tests' Cassandra. */
    private static final class Relay implements AutoCloseable {
        private final ServerSocket server = new ServerSocket(0, 16, InetAddress.getLoopbackAddress());
        private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

        Relay() throws IOException {
            var _ = threads.submit(this::accept);
        }

        InetSocketAddress address() {
            return new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
        }

        private Void accept() throws IOException {
            var target = CassandraServer.shared().address();
            while (true) {
                var in = server.accept();
                var out = new Socket(target.getAddress(), target.getPort());
                var _ = threads.submit(() -> copy(in, out));
                var _ = threads.submit(() -> copy(out, in));
            }
        }

        private static long copy(Socket from, Socket to) throws IOException {
            try (from;
                    to) {
                return from.getInputStream().transferTo(to.getOutputStream());
            }
        }

        @Override
        public void close() throws IOException {
            server.close();
            // An interrupt closes the socket that a virtual thread reads.
            threads.shutdownNow();
            threads.close();
        }
    }
}
