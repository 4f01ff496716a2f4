package kontor.node;

import static kontor.node.change.Operator.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import kontor.node.access.Caller;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.config.NodeConfig;
import kontor.sdk.KontorException;
import kontor.testkit.FreePorts;
import kontor.testkit.postgres.PostgresServer;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that brings a new release, whose noun has one more component. */
@Tag("slow")
class FailedStartTest {
    private static final Sources FIRST = Sources.of("desk", "Desk")
            .type("desk.Ticket", "@Noun public record Ticket(String id) {}")
            .type("desk.Desk", "public final class Desk implements Business {}");
    private static final Sources SECOND = FIRST.edit("String id", "String id, @Nullable String note");

    @TempDir
    Path folder;

    private KontorNode start(Sources release, String data, String settings) throws IOException, InterruptedException {
        var text = "kontor { shards = 4, http.port = 0, data = \"" + folder.resolve(data) + "\" }\n" + settings;
        var config = NodeConfig.load(Files.writeString(folder.resolve(data + ".conf"), text), Map.of());
        return KontorNode.start(config, Businesses.load(List.of(release.jar(folder))));
    }

    private void isRefused(String code, String data, String settings) {
        assertThatThrownBy(() -> start(SECOND, data, settings).close())
                .as(settings)
                .hasFieldOrPropertyWithValue("code", code);
    }

    private static int releases(KontorNode node) {
        return new Operator(node.url()).get("/releases").get("items").size();
    }

    private static String storeIn(String database) {
        var server = PostgresServer.shared();
        return "kontor.store.postgres.url = \"" + server.url(database) + "?user=" + PostgresServer.USER + "&password="
                + server.password() + "\"\n";
    }

    private static long count(String database, String rows) {
        try (var connection = PostgresServer.shared().connect(database);
                var statement = connection.createStatement();
                var row = statement.executeQuery("SELECT count(*) FROM " + rows)) {
            row.next();
            return row.getLong(1);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static long newColumns(String database) {
        return count(
                database,
                "information_schema.columns WHERE table_name ILIKE '%ticket%' AND column_name ILIKE '%note%'");
    }

    @Test
    void aSingleNodeThatIsRefusedHasRecordedNoRelease() throws Exception {
        start(FIRST, "a", "").close();

        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            isRefused("KON-1202", "a", "kontor.http.port = " + taken.getLocalPort());
        }
        isRefused("KON-1203", "a", "kontor.http.jwt.url = \"https://127.0.0.1/keys\"");
        assertThatThrownBy(() -> start(SECOND, "a", "kontor.mail { host = \"127.0.0.1\", from = \"<<\" }")
                        .close())
                .isInstanceOf(KontorException.class);

        try (var node = start(FIRST, "a", "")) {
            assertThat(releases(node)).isOne();
        }
    }

    @Test
    void theClusterKeepsItsReleaseAndTablesUntilANodeIsLetIn() throws Exception {
        var database = PostgresServer.shared().newDatabase();
        var store = storeIn(database);
        try (var running = start(FIRST, "a", store);
                var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            isRefused("KON-1207", "b", store + "kontor.cluster.port = " + taken.getLocalPort());
            isRefused("KON-1205", "b", store + "kontor.cluster.join-within = 1 ms");
            var keys = Files.writeString(folder.resolve("keys"), "me=" + "k".repeat(32));
            isRefused(
                    "KON-1210", "b", store + "kontor { environment = production, http.keys-file = \"" + keys + "\" }");

            assertThat(releases(running)).isOne();
            assertThat(newColumns(database)).isZero();

            try (var _ = start(SECOND, "b", store)) {
                assertThat(releases(running)).isEqualTo(2);
                assertThat(newColumns(database)).isPositive();
            }
        }
    }

    @Test
    void aNodeIsAliveButNotReadyWhileItMigrates() throws Exception {
        var database = PostgresServer.shared().newDatabase();
        int port = FreePorts.one();
        var caller = new Caller("http://127.0.0.1:" + port, "");
        var starting = new FutureTask<>(() -> start(FIRST, "a", storeIn(database) + "kontor.http.port = " + port));
        try (var connection = PostgresServer.shared().connect(database);
                var statement = connection.createStatement()) {
            statement.execute("""
                    SELECT pg_advisory_lock(1);
                    CREATE FUNCTION hold() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN
                      IF current_query() ILIKE '%ticket%' THEN PERFORM pg_advisory_xact_lock(1); END IF;
                    END $$;
                    CREATE EVENT TRIGGER hold ON ddl_command_end EXECUTE FUNCTION hold()""");
            Thread.ofPlatform().start(starting);
            await(
                    () -> count(
                            database,
                            "pg_stat_activity WHERE datname = current_database() AND wait_event = 'advisory'"),
                    waiting -> waiting > 0);

            assertThat(caller.get("/health/alive").status()).isEqualTo(200);
            assertThat(caller.get("/health/ready").status()).isEqualTo(503);
            assertThat(caller.post("/db/Ticket", "{\"id\":\"t\"}").at("/status"))
                    .isEqualTo("503");
        }
        try (var node = starting.get()) {
            assertThat(caller.get("/health/ready").status()).isEqualTo(200);
            assertThat(node.store().serverTime().orElseThrow())
                    .isCloseTo(Instant.now(), Assertions.within(1, ChronoUnit.MINUTES));
        }
    }

    @Test
    void aNodeIsNotReadyUntilItHasLoadedTheMetricsOfTheLastHour() throws Exception {
        int port = FreePorts.one();
        var caller = new Caller("http://127.0.0.1:" + port, "");
        var damaged =
                Files.writeString(Files.createDirectory(folder.resolve("a")).resolve("figures"), "damaged");
        var readiness = new ArrayList<Integer>();

        // The warning about the file is logged by the last part of the start, which waits for this request.
        try (var _ = new LogLines(Class.forName("kontor.ingress.metrics.SampleFile"), line -> {
                    if (line.contains(damaged.toString())) {
                        readiness.add(caller.get("/health/ready").status());
                    }
                });
                var _ = start(FIRST, "a", "kontor.http.port = " + port)) {
            readiness.add(caller.get("/health/ready").status());
        }

        assertThat(readiness).containsExactly(503, 200);
    }

    @Test
    void aLowerVersionFollowsTheClusterAndAHigherOneRollsItBack() throws Exception {
        var version = storeIn(PostgresServer.shared().newDatabase())
                + "kontor.store.postgres.max-connections = 6, kontor.cluster.app-version = ";
        try (var running = start(SECOND, "a", version + "v1.10.0")) {
            var second = running.deployments().live().get().release();

            try (var old = start(FIRST, "b", version + "v1.9.0, kontor.settings.rate = low")) {
                assertThat(old.deployments().live().get().release()).isEqualTo(second);
                assertThat(releases(running)).isOne();
                assertThat(new Operator(running.url())
                                .get("/cluster")
                                .get("differingSettings")
                                .toString())
                        .contains("settings.rate")
                        .doesNotContain("low");
            }

            try (var _ = start(FIRST, "b", version + "v1.10.1")) {
                await(() -> running.deployments().live().get().release(), release -> !release.equals(second));
            }
        }
    }
}
