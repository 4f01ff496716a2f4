package kontor.node.cli;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.TransactionRow;
import kontor.kernel.flow.TransactionRow.Reservation;
import kontor.kernel.message.Cause;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.message.Ids;
import kontor.kernel.message.TransactionLink;
import kontor.kernel.message.TransactionSignal;
import kontor.kernel.model.Json;
import kontor.kernel.port.Meters;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.node.access.Caller;
import kontor.node.change.Stage;
import kontor.node.config.NodeConfig;
import kontor.node.http.Theatre;
import kontor.node.move.NodePresence;
import kontor.seeds.TakesMinutes;
import kontor.store.journal.JournalStore;
import kontor.testkit.FreePorts;
import kontor.testkit.cassandra.CassandraServer;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The doctor and the metrics tell a reservation that a crash has left from one that stays. */
@Tag("slow")
final class DoctorReservationsTest {
    private static final int SHARDS = 8;
    private static final Instant SINCE = Instant.parse("2020-01-02T03:04:05Z");

    @TempDir
    Path folder;

    private Path jar;
    private String settings;

    @BeforeEach
    void compile() {
        jar = Theatre.SOURCES.jar(folder);
    }

    @Test
    void theReservationsOfAStoppedStoreAreNormalAndEndAtTheNextStart() throws Exception {
        settings = "kontor.shards = " + SHARDS;
        isSettledByAStart();
    }

    @Test
    void aChangeWhoseNounIsGoneStaysOnPostgres() throws Exception {
        sharePostgres();
        staysWhileANodeRuns();
    }

    @Test
    void anOldReservationOfARunningClusterFails() throws Exception {
        sharePostgres();
        sellASeat();
        write("ada", reservation("Wallet", "ada"));

        // A node that is running, but has not started the entity's shard.
        try (var store = open();
                var _ = NodePresence.announce(store)) {
            var check = doctor();
            assertThat(check.path("state").asText()).as(check.toString()).isEqualTo("failed");
            assertThat(check.path("found").asText())
                    .contains("more than a minute", "Wallet 'ada' by run run-ada since 2020");
            assertThat(check.path("advice").asText()).contains("/health/ready");
        }
    }

    private void sharePostgres() throws Exception {
        var postgres = PostgresServer.shared();
        share("kind = postgres, postgres.url = \"%s?user=%s&password=%s\""
                .formatted(postgres.url(postgres.newDatabase()), PostgresServer.USER, postgres.password()));
    }

    @Test
    @TakesMinutes
    void onCassandra() throws Exception {
        try (var cassandra = CassandraServer.create(folder.resolve("cassandra"))) {
            cassandra.start();
            share("kind = cassandra, cassandra { contact-points = \"127.0.0.1:%d\", timeout = 60 s }"
                    .formatted(cassandra.address().getPort()));
            isSettledByAStart();
            staysWhileANodeRuns();
        }
    }

    private void share(String store) {
        settings = "kontor { shards = %d, cluster.port = %d, personal.keys = \"%s\", store { %s } }"
                .formatted(SHARDS, FreePorts.one(), folder.resolve("keys"), store);
    }

    private void sellASeat() throws Exception {
        try (var stage = new Stage(folder, jar, settings)) {
            var caller = new Caller(stage.node().url(), "");
            Theatre.sell(caller, "ada", "a1");
            assertThat(caller.get("/db/Wallet/ada/transaction").each("id")).containsExactly("a1", "ada");
        }
    }

    private void isSettledByAStart() throws Exception {
        sellASeat();
        write("ada", reservation("Wallet", "ada"));

        var check = doctor();
        assertThat(check.path("state").asText()).as(check.toString()).isEqualTo("note");
        assertThat(check.path("found").asText())
                .contains("Wallet 'ada' by run run-ada since 2020-01-02T03:04:05.000Z (not committed)");
        assertThat(check.path("advice").asText()).contains("normal after a crash");

        try (var stage = new Stage(folder, jar, settings)) {
            stage.operator().write("PATCH", "/db/Wallet/ada", "{'cents':1}");
        }
        assertThat(doctor().path("found").asText()).isEqualTo("no entity is reserved");
    }

    private void staysWhileANodeRuns() throws Exception {
        var event = new EntityVersion("Voucher", "v1", 3);
        var links = List.of(new TransactionSignal.Link(event, event));
        write(
                "v1",
                reservation("Voucher", "v1"),
                new TransactionRow.Committing(new TransactionSignal.Commit("t-v1", 0, links)));

        try (var stage = new Stage(folder, jar, settings)) {
            var caller = new Caller(stage.node().url(), "");
            Caller.await(() -> caller.get("/metrics").text().contains("\nkontor_node_reserved_entities 1.0"));
            assertThat(caller.get("/metrics").text()).containsPattern("\nkontor_node_oldest_reservation_seconds [1-9]");

            var check = doctor();
            assertThat(check.path("state").asText()).as(check.toString()).isEqualTo("failed");
            assertThat(check.path("found").asText())
                    .contains("no business has its noun", "Voucher 'v1' by run run-v1", "(committed)");
        }
    }

    private static Reservation reservation(String noun, String id) {
        var cause = Cause.ofStep("run-" + id, 0).partOf(new TransactionLink(null, Map.of()));
        var change = new TransactionRow.PlannedChange(
                Json.object().put("id", id).put("cents", 0), List.of("cents"), 1, SINCE);
        return new Reservation("t-" + id, 0, new EntityVersion(noun, id, 2), cause, change, SINCE);
    }

    /** Writes rows to the shard of an id, as a node does before it crashes. */
    private void write(String id, FlowRow... rows) throws Exception {
        int shard = Ids.shard(id, SHARDS);
        var events = Stream.of(rows)
                .<ShardEvent>map(row -> new ShardEvent.FlowMoved(row.name(), row))
                .toList();
        try (var store = open()) {
            long epoch = await(store.own(shard));
            await(store.write(new ShardRecord(shard, await(store.sequence(shard)) + 1, epoch, events)));
        }
    }

    private JournalStore open() throws Exception {
        var config = NodeConfig.load(Files.writeString(folder.resolve("kontor.conf"), settings), Map.of())
                .withData(folder.resolve("data"));
        return config.store().open(config.site(), List.of(), Meters.NONE);
    }

    private JsonNode doctor() {
        var outcome = CommandRunner.run(
                "doctor",
                "--json",
                "--conf",
                folder.resolve("kontor.conf").toString(),
                "--data",
                folder.resolve("data").toString(),
                "--business",
                jar.toString());
        return outcome.items().stream()
                .filter(check -> check.path("check").asText().equals("transactions"))
                .findFirst()
                .orElseThrow(() -> new AssertionError(outcome));
    }
}
