package kontor.node.release;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import kontor.node.Patience;
import kontor.node.change.Choir;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import kontor.node.libraries.Jars;
import kontor.seeds.TakesMinutes;
import kontor.testkit.FreePorts;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Releases with 30 MB of libraries and a JDBC driver, on a running node. */
@Tag("slow")
class LargeReleaseTest {
    private static final int MEGABYTES = 30;

    /** Every place where a business's code executes fails unless the context class loader is its own. */
    private static final Sources BUSINESS = Choir.then("""
                    Own.check();
                    db.list($.Singer);
                    mail("Again");
                    Own.check();
                    mail(step("driver", String.class, _ -> Own.driver() + " of Hello"));""")
            .edit("}); // rules", """
                    }).when(_ -> Own.check()).concurrency(5, _ -> "" + Own.check()).priority(_ -> Own.check() ? 1 : 0);
                    static { Own.check(); }
                    public Choir() { Own.check(); }""")
            .edit("Joined(String id) {}", "Joined(String id) { public Joined { Own.check(); } }")
            .type("choir.Own", """
                    public final class Own {
                        static volatile boolean wrong;

                        static boolean check() {
                            wrong |= Thread.currentThread().getContextClassLoader() != Own.class.getClassLoader();
                            return true;
                        }

                        static String driver() throws java.sql.SQLException {
                            var driver = java.sql.DriverManager.getDriver("jdbc:h2:mem:");
                            var own = driver.getClass().getClassLoader() == Own.class.getClassLoader()
                                    && ServiceLoader.load(java.sql.Driver.class).findFirst().orElseThrow().getClass() == driver.getClass();
                            return check() && own && !wrong ? "own driver" : "foreign loader";
                        }
                    }""");

    @TempDir
    Path folder;

    private static Path packed(Sources sources, Path folder) throws IOException {
        var libraries = List.of(Jars.published(Jars.H2).getFirst(), Jars.ballast(folder, MEGABYTES, 1));
        return Jars.nested(sources.jar(folder), libraries);
    }

    @Test
    void twoReleasesShareTheirLibrariesEachFindsItsDriverAndTheOlderIsCollected() throws Exception {
        try (var stage = new Stage(folder, packed(BUSINESS, folder), "kontor.shards = 8")) {
            var operator = stage.operator();
            var deployments = stage.node().deployments();
            var ada = Choir.join(operator, "ada");
            var started = loaderOf(deployments, deployments.live().get().release());
            var old = deployments.live().get().release();
            var newest =
                    stage.deploy(packed(BUSINESS.edit("Hello", "Hi"), folder)).release();
            awaitCollected(started, deployments);

            operator.finish(Choir.join(operator, "bob"));
            operator.finish(ada);
            operator.awaitMails(
                    "choir@example.com",
                    List.of("Hello", "Again", "own driver of Hello", "Hi", "Again", "own driver of Hi"));
            assertThat(backupMegabytes("both.db")).isBetween(MEGABYTES + 2L, MEGABYTES + 6L);

            awaitCollected(loaderOf(deployments, old), deployments);
            sweepTwice(deployments);
            assertThat(operator.get("/releases").findValuesAsText("id")).containsExactly(newest);
            assertThat(backupMegabytes("one.db")).isGreaterThan(MEGABYTES);

            stage.deploy(Choir.then(""));
            sweepTwice(deployments);
            assertThat(backupMegabytes("none.db")).isLessThan(3);
            assertThat(folder.resolve("data/releases")).isEmptyDirectory();
        }
    }

    @Test
    @TakesMinutes
    void anotherNodeLoadsTheReleaseFromCassandra() throws Exception {
        try (var cassandra = CassandraServer.create(folder.resolve("cassandra"))) {
            cassandra.start();
            int seed = FreePorts.one();
            try (var first = node(cassandra, seed, seed, Choir.then("").jar(folder))) {
                var deployments = first.node().deployments();
                var operator = first.operator();
                var small = loaderOf(deployments, deployments.live().get().release());
                try (var second = node(cassandra, FreePorts.one(), seed, packed(BUSINESS, folder))) {
                    var large = second.node().deployments().live().get().release();
                    Operator.await(() -> deployments.live().get().release(), large::equals);
                }
                awaitCollected(small, deployments);
                var ada = Choir.join(operator, "ada");
                var followed = loaderOf(deployments, deployments.live().get().release());
                first.deploy(packed(BUSINESS.edit("Hello", "Hi"), folder));
                operator.finish(ada);
                operator.awaitMails("choir@example.com", List.of("Hello", "Again", "own driver of Hello"));
                assertThat(chunkMegabytes(cassandra)).isBetween(MEGABYTES + 2L, MEGABYTES + 3L);

                awaitCollected(followed, deployments);
                first.deploy(Choir.then(""));
                sweepTwice(deployments);
                assertThat(chunkMegabytes(cassandra)).isZero();
            }
        }
    }

    private Stage node(CassandraServer cassandra, int port, int seed, Path jar) throws Exception {
        var home = Files.createDirectories(folder.resolve("node-" + port + "/data"));
        return new Stage(home.resolveSibling(""), jar, """
                kontor.shards = 8
                kontor.store { kind = cassandra, cassandra { contact-points = "127.0.0.1:%d", datacenter = datacenter1, keyspace = choir, timeout = 60 s } }
                kontor.cluster { host = "127.0.0.1", port = %d, seeds = "127.0.0.1:%d" }
                kontor.personal.keys = "%s"
                pekko.cluster.failure-detector.acceptable-heartbeat-pause = 60s
                """.formatted(
                        cassandra.address().getPort(), port, seed, folder.resolve("keys")));
    }

    private static long chunkMegabytes(CassandraServer cassandra) {
        var all = SimpleStatement.newInstance("SELECT payload FROM choir.k_snapshot")
                .setPageSize(8)
                .setTimeout(Patience.USUAL);
        try (var session = CqlSession.builder()
                .addContactPoint(cassandra.address())
                .withLocalDatacenter("datacenter1")
                .build()) {
            long bytes = 0;
            for (var row : session.execute(all)) {
                bytes += Objects.requireNonNull(row.getByteBuffer(0)).remaining();
            }
            return bytes >> 20;
        }
    }

    private static WeakReference<ClassLoader> loaderOf(Deployments deployments, String release) {
        var newest = deployments.live().get();
        var model = newest.release().equals(release) ? newest : deployments.load(release, newest);
        return new WeakReference<>(
                Objects.requireNonNull(model.noun("Singer")).noun().type().getClassLoader());
    }

    private static void awaitCollected(WeakReference<ClassLoader> loader, Deployments deployments) {
        Operator.await(
                () -> {
                    deployments.unloadIdle();
                    System.gc();
                    return loader.refersTo(null);
                },
                isCollected -> isCollected);
    }

    private static void sweepTwice(Deployments deployments) {
        deployments.sweep(Instant.now());
        deployments.sweep(Instant.now().plus(Duration.ofHours(2)));
    }

    private long backupMegabytes(String name) throws IOException {
        var backup = folder.resolve(name);
        var printed = kontor(
                "backup", backup.toString(), "--data", folder.resolve("data").toString());
        assertThat(printed.exit()).as(printed.err()).isZero();
        return Files.size(backup) >> 20;
    }
}
