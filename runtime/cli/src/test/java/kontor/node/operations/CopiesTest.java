package kontor.node.operations;

import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.kontor;
import static kontor.node.operations.Installation.keysIn;
import static kontor.node.operations.Installation.storageIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import kontor.node.webhook.Partner;
import kontor.testkit.FreePorts;
import kontor.testkit.cassandra.CassandraServer;
import kontor.testkit.postgres.PostgresServer;
import kontor.testkit.s3.S3Server;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy of a store is recognized, is paused, and cannot damage its original, even with the same configuration. */
@Tag("slow")
final class CopiesTest {
    @TempDir
    Path folder;

    @AutoClose
    private final Partner partner = new Partner();

    private Installation postgres(String settings) throws IOException, SQLException {
        return Installation.on(PostgresServer.shared(), folder, settings);
    }

    @Test
    void aDumpIsPausedAndErasesAPersonOnlyInItself() throws Exception {
        var production = postgres(storageIn(folder));
        try (var running = production.start()) {
            running.enter("ada", "Adalind");
            assertThat(production.run("doctor").out()).contains("has no archive");
            production.succeeds("backup");
        }
        assertThat(production.run("doctor").out()).contains("backup reaches");
        var copy = production.copy();
        assertThat(copy.run("backup").err()).contains("KON-3721", "is a copy");

        try (var staging = copy.start()) {
            assertThat(staging.isPaused()).isTrue();
            assertThat(staging.resumed().erase("ada")).startsWith("20");
            staging.assertHasErased("ada", "Adalind");
        }
        assertThat(copy.run("backup").err()).contains("KON-3721", "another copy");

        production.succeeds("backup", "--verify");
        try (var running = production.start()) {
            assertThat(running.isPaused()).isFalse();
            production.succeeds("backup");
            running.assertHas("ada", "Adalind");
        }
    }

    @Test
    void aCopiedKeyspaceIsPausedAndCannotChangeTheKeysOrTheBackupOfItsOriginal() throws Exception {
        var cassandra = CassandraServer.shared();
        var settings = storageIn(folder) + keysIn(folder)
                + "kontor.store { kind = cassandra, cassandra { contact-points = \"127.0.0.1:%d\", datacenter = datacenter1, keyspace = %s, timeout = 60 s } }";
        int port = cassandra.address().getPort();
        var production = Installation.embedded(folder, settings.formatted(port, "desk_original"));
        try (var running = production.start()) {
            running.enter("ada", "Adalind");
            production.succeeds("backup");
        }
        Keyspaces.copy(cassandra, "desk_original", "desk_copy");
        var copy = Installation.embedded(folder, settings.formatted(port, "desk_copy"));

        try (var staging = copy.start()) {
            assertThat(staging.isPaused()).isTrue();
            staging.assertHas("ada", "Adalind");
            assertThat(staging.resumed().erase("ada")).isEqualTo("409 KON-3742");
        }
        assertThat(copy.run("backup").err()).contains("KON-3721");

        production.succeeds("backup", "--verify");
        try (var running = production.start()) {
            assertThat(running.isPaused()).isFalse();
            running.assertHas("ada", "Adalind");
        }
    }

    @Test
    void aDumpCannotDeleteWhatItsOriginalKeepsInS3() throws Exception {
        var s3 = S3Server.shared();
        var login = "{ endpoint = \"%s\", access-key = \"%s\", secret-key-file = \"%s\" }"
                .formatted(
                        s3.endpoint(), S3Server.ACCESS_KEY, Files.writeString(folder.resolve("secret"), s3.secret()));
        var production = postgres("""
                kontor.backup { to = "s3://%s", s3 %s }
                kontor.files { place = "s3://%s", s3 %s }
                kontor.personal.master-key-file = "%s"
                """.formatted(
                        s3.newBucket(),
                        login,
                        s3.newBucket(),
                        login,
                        Files.writeString(folder.resolve("master"), "m".repeat(32))));
        try (var running = production.start()) {
            running.enter("ada", "Adalind");
            production.succeeds("backup");
        }
        var copy = production.copy();

        try (var staging = copy.start()) {
            assertThat(staging.isPaused()).isTrue();
            assertThat(staging.resumed().erase("ada")).startsWith("20");
        }
        assertThat(copy.run("backup").err()).contains("KON-3721");

        assertThat(production.succeeds("backup", "--verify").err()).contains("forgotten: 0");
        try (var running = production.start()) {
            running.assertHas("ada", "Adalind");
        }
    }

    @Test
    void aCopiedFolderIsPausedAndCannotDestroyKeysThatItSharesUntilItIsDeclaredProduction() throws Exception {
        var production = Installation.embedded(folder, keysIn(folder));
        try (var running = production.start()) {
            running.enter("ada", "Adalind");
        }
        var copy = production.copy();

        assertThat(copy.run("doctor").out()).contains("is a copy and starts paused");
        try (var staging = copy.start()) {
            assertThat(staging.isPaused()).isTrue();
            assertThat(staging.resumed().erase("ada")).isEqualTo("409 KON-3742");
            staging.assertHas("ada", "Adalind");
        }
        try (var running = production.start()) {
            assertThat(running.isPaused()).isFalse();
            assertThat(copy.run("use-as", "production").err()).contains("KON-3746");
            running.assertHas("ada", "Adalind");
        }

        copy.succeeds("use-as", "production");
        try (var successor = copy.start()) {
            assertThat(successor.erase("ada")).isEqualTo("204");
        }
        try (var former = production.start()) {
            assertThat(former.isPaused()).isTrue();
        }
    }

    @Test
    void aStagingSystemMakesOnlyTheCallsThatAreAllowed() throws Exception {
        var production = Installation.embedded(folder, "");
        String first;
        try (var running = production.start()) {
            running.operator()
                    .write(
                            "POST",
                            "/subscriptions",
                            "{'url':'%s','events':['Member.created']}".formatted(partner.url()));
            first = running.remind("ada", partner);
        }
        var copy = production.copy();
        copy.succeeds("use-as", "staging");

        try (var staging = copy.start()) {
            assertThat(staging.isPaused()).isTrue();
            var operator = staging.resumed().operator();
            staging.enter("bob", "Bobrik");
            operator.wake(first);
            var noted = operator.send("Member.noted", "{'id':'bob','url':''}");
            for (var run : List.of(first, noted)) {
                assertThat(operator.awaitState(run, "failed").toString()).contains("KON-3745", "staging.allow-calls");
            }
            await(() -> operator.get("/runs?state=failed").get("items"), failed -> failed.size() == 3);
        }
        assertThat(partner.taken()).isEmpty();

        try (var staging = copy.with("kontor.staging.allow-calls = [fetch]").start()) {
            assertThat(staging.isPaused()).isFalse();
            staging.operator().finish(staging.remind("cyd", partner));
        }
        assertThat(partner.taken())
                .singleElement()
                .satisfies(call -> assertThat(call.body()).contains("cyd"));
        assertThatThrownBy(copy.with("kontor.staging.allow-calls = [mail]")::start)
                .hasMessageContaining("expected some of ai, email");
    }

    @Test
    void anEmbeddedStagingSystemNeverWritesToTheBackupOfItsOriginal() throws Exception {
        var production =
                Installation.embedded(folder, "kontor.backup.to = \"%s\"\n".formatted(folder.resolve("backup")));
        var staging = production.emptied();
        try (var running = production.start()) {
            running.enter("ada", "Adalind");
            await(() -> running.metric("kontor_store_backup_lag_seconds"), lag -> lag == 0);
            staging.succeeds("restore");
            staging.succeeds("use-as", "staging");

            assertThat(staging.run("use-as", "production").err()).contains("KON-3746");
        }
        assertThat(staging.run("after-restore").err()).contains("is a staging system");
        staging.succeeds("backup", folder.resolve("staging.db"));
        var restored = production.emptied();
        assertThat(restored.succeeds("restore", "--from", folder.resolve("staging.db"))
                        .out())
                .contains("backup of a staging system");

        for (var copy : List.of(staging, restored)) {
            try (var started = copy.start()) {
                assertThat(started.erase("ada")).isEqualTo("204");
            }
        }

        assertThat(production.succeeds("backup", "--verify").err()).contains("forgotten: 0");
        try (var running = production.start()) {
            running.assertHas("ada", "Adalind");
        }
    }

    @Test
    void aCloneOfTheServerIsACopyWhileItsOriginalRunsAndAStandbyThatLagsIsNot() throws Exception {
        try (var server = PostgresServer.create()) {
            var production = Installation.on(server, folder, storageIn(folder));
            var running = production.start();
            running.enter("ada", "Adalind");
            try (var lagging = server.snapshot();
                    var clone = server.snapshot()) {
                try (running) {
                    clone.start();
                    try (var staging = production.on(clone).start()) {
                        assertThat(staging.isPaused()).isTrue();
                        staging.erase("ada");
                    }
                    assertThat(running.operator().get("/cluster").findValues("address"))
                            .hasSize(1);
                    running.assertHas("ada", "Adalind");
                }
                server.failOverTo(lagging);
            }

            try (var promoted = production.start()) {
                assertThat(promoted.isPaused()).isFalse();
                promoted.assertHas("ada", "Adalind");
                production.succeeds("backup");
            }
        }
    }

    @Test
    void aNodeOnALogicalReplicaIsRefusedBeforeItWritesAnything() throws Exception {
        try (var server = PostgresServer.create()) {
            server.execute("postgres", "ALTER SYSTEM SET wal_level = logical");
            server.kill();
            server.start();
            var production = Installation.on(server, folder, "");
            try (var _ = production.start()) {
                var replica = production.copy();
                server.execute(replica.database(), "TRUNCATE kontor.document, kontor.document_name");
                server.execute(
                        production.database(),
                        "CREATE PUBLICATION documents FOR TABLE kontor.document, kontor.document_name");
                server.execute(
                        production.database(), "SELECT pg_create_logical_replication_slot('documents', 'pgoutput')");
                server.execute(
                        replica.database(),
                        "CREATE SUBSCRIPTION documents CONNECTION 'host=127.0.0.1 port=%d user=%s password=%s dbname=%s' PUBLICATION documents WITH (create_slot = false)"
                                .formatted(
                                        server.port(), PostgresServer.USER, server.password(), production.database()));
                await(() -> isReplicated(server, replica.database()), done -> done);

                assertThatThrownBy(replica::start).hasMessageContaining("logical replica");
                assertThat(replica.run("use-as", "production").err()).contains("KON-3743");
            }
        }
    }

    private static boolean isReplicated(PostgresServer server, String database) {
        try (var connection = server.connect(database);
                var statement = connection.createStatement();
                var row =
                        statement.executeQuery("SELECT bool_and(srsubstate IN ('s', 'r')) FROM pg_subscription_rel")) {
            return row.next() && row.getBoolean(1);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aRestoredStoreThatHasSeenItsOriginalRunningDoesNotTakeOverWhenThatStops() throws Exception {
        var production = postgres(storageIn(folder));
        var restored = production.emptied();
        try (var running = production.start()) {
            running.enter("ada", "Adalind");
            production.succeeds("backup");
            restored.succeeds("restore");

            assertThat(restored.run("backup").err()).contains("KON-3721");
            restored.start().close();
        }

        try (var staging = restored.start()) {
            staging.erase("ada");
        }

        assertThat(restored.run("backup").err()).contains("KON-3721");
        try (var running = production.start()) {
            assertThat(running.isPaused()).isFalse();
            running.assertHas("ada", "Adalind");
        }
    }

    @Test
    void aNodeWhoseSeedsLeadToTheNodesOfAnotherStoreIsRefused() throws Exception {
        int seed = FreePorts.one();
        var settings = storageIn(folder) + keysIn(folder)
                + "kontor { store.kind = third, cluster { port = %d, seeds = \"127.0.0.1:%d\" } }";
        try (var running =
                Installation.embedded(folder, settings.formatted(seed, seed)).start()) {
            assertThatThrownBy(Installation.embedded(folder, settings.formatted(FreePorts.one(), seed))::start)
                    .hasMessageContaining("runs on another store");

            running.enter("ada", "Adalind");
            running.assertHas("ada", "Adalind");
        }
    }

    @Test
    void aNodeWithOtherFileStorageThanTheRunningOneIsRefused() throws Exception {
        var first = postgres(storageIn(folder));
        try (var running = first.start()) {
            assertThatThrownBy(first.sibling(storageIn(folder.resolve("other")))::start)
                    .hasMessageContainingAll("the running nodes do not use", "files.place");

            try (var second = first.sibling(storageIn(folder)).start()) {
                running.enter("ada", "Adalind");
                second.assertHas("ada", "Adalind");
            }
        }
    }
}
