package kontor.store.cassandra;

import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import kontor.seeds.SeededTest;
import kontor.seeds.ShortLivedJvm;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

/** Kills writers and Cassandra: every acknowledged write survives, and no write is partial. */
// Far longer than the test takes: a write that never completes must not block the build forever.
@Timeout(600)
@Tag("slow")
final class CassandraKillTest {
    private static final int ROUNDS = 3;
    private static final int LINES = 400;
    private final CassandraServer server = CassandraServer.shared();
    private final AcknowledgedWrites expected = new AcknowledgedWrites();
    private final Random random = new Random(1);

    /** Each writer takes the shards from the one that was killed. */
    @SeededTest(1)
    void acknowledgedWritesSurviveAKilledWriter(long seed) throws Exception {
        random.setSeed(seed);
        try (var store = Keyspace.store(List.of(THING), SHARDS)) {
            for (int round = 0; round < ROUNDS; round++) {
                kill(random.nextLong(), 50 + random.nextInt(LINES));
                for (int shard = 0; shard < SHARDS; shard++) {
                    store.own(shard).toCompletableFuture().join();
                }
                expected.check(store, "round " + round + " of seed " + seed);
            }
        }
    }

    private void kill(long seed, int lines) throws IOException, InterruptedException {
        var process = ShortLivedJvm.process(
                        "--sun-misc-unsafe-memory-access=allow",
                        "--enable-native-access=ALL-UNNAMED",
                        "-Xmx256m",
                        "-Dlogback.configurationFile=logback-silent.xml",
                        "-cp",
                        System.getProperty("java.class.path"),
                        CassandraVictim.class.getName(),
                        Integer.toString(server.address().getPort()),
                        Long.toString(seed))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (var out = process.inputReader(StandardCharsets.UTF_8)) {
            for (int i = 0; i < lines; i++) {
                expected.acknowledged(out.readLine());
            }
            // Through the handle: Process would close the stream, which still holds lines.
            process.toHandle().destroyForcibly();
            rest(out);
        } finally {
            process.toHandle().destroyForcibly();
        }
        process.waitFor();
    }

    private void rest(BufferedReader out) throws IOException {
        // The last line may have been cut off.
        for (var line = out.readLine(); line != null; ) {
            var next = out.readLine();
            if (next != null) {
                expected.acknowledged(line);
            }
            line = next;
        }
    }

    /** No write fails: writes in progress wait until Cassandra responds again. */
    @SeededTest(1)
    void acknowledgedWritesSurviveAKilledCassandra(long seed) throws Exception {
        random.setSeed(seed);
        assumeTrue(System.getProperty("kontor.cassandra.port") == null, "somebody else's Cassandra is not killed");
        try (var store = Keyspace.store(List.of(THING), SHARDS)) {
            var acknowledged = new AtomicInteger();
            var writes = new RandomWriter(store, seed, line -> {
                expected.acknowledged(line);
                acknowledged.incrementAndGet();
            });
            var writer = Thread.ofPlatform().start(() -> write(writes));
            await(acknowledged, 50 + random.nextInt(LINES));
            server.kill();
            // Only the writes that were already in progress wait for the restart.
            server.start();
            await(acknowledged, acknowledged.get() + LINES);
            writer.interrupt();
            writer.join();
            writes.settle();
            expected.check(store, "seed " + seed);
            assertThat(store.trouble()).isNull();
        }
    }

    private static void write(RandomWriter writes) {
        try {
            while (true) {
                writes.writeOne();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void await(AtomicInteger acknowledged, int many) throws InterruptedException {
        while (acknowledged.get() < many) {
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
            if (Thread.interrupted()) {
                throw new InterruptedException("while waiting for " + many + " writes");
            }
        }
    }
}
