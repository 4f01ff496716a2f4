package kontor.store.postgres;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.message;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A primary whose synchronous standby is away shows commits that the standby lacks, and none of them is acknowledged. */
@Tag("slow")
@Timeout(60)
final class SynchronousStandbyTest {
    private static final String WAITING = " FROM pg_stat_activity WHERE wait_event = 'SyncRep'";

    private static PostgresServer server;
    private static int schemas;

    private final PostgresSettings settings = PostgresSettings.of(
            Schemas.url(PostgresServer.USER, server.password(), server.port(), "postgres"), "s" + ++schemas);
    private final PostgresStore store = Schemas.open(settings);

    @BeforeAll
    static void aServerThatHidesWarnings() throws SQLException {
        server = PostgresServer.create();
        server.execute("postgres", "ALTER DATABASE postgres SET client_min_messages = error");
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
    }

    @AfterEach
    void close() {
        requireStandby("");
        store.close();
    }

    private void requireStandby(String name) {
        Schemas.query(settings, "ALTER SYSTEM SET synchronous_standby_names = '" + name + "'");
        Schemas.query(settings, "SELECT pg_reload_conf()");
    }

    // The setting takes effect a moment after the reload.
    private void standbyLeaves() {
        requireStandby("absent");
        for (var probe = probe(); !waits(probe); ) {
            probe = probe();
        }
        cancel("pg_cancel_backend");
        while (!Schemas.query(settings, "SELECT pid" + WAITING).isEmpty()) {
            LockSupport.parkNanos(5_000_000);
        }
    }

    private CompletionStage<?> probe() {
        return Database.async(() -> Schemas.query(settings, "UPDATE {schema}.store SET shards = shards"));
    }

    /** Returns true once a commit waits for the standby, or false if the work ends first. */
    private boolean waits(CompletionStage<?> work) {
        while (!work.toCompletableFuture().isDone()) {
            if (!Schemas.query(settings, "SELECT pid" + WAITING).isEmpty()) {
                return true;
            }
            LockSupport.parkNanos(5_000_000);
        }
        return false;
    }

    private void cancel(String function) {
        Schemas.query(settings, "SELECT " + function + "(pid)" + WAITING);
    }

    private void awaitMessage() {
        while (Schemas.query(settings, "SELECT id FROM {schema}.message").isEmpty()) {
            LockSupport.parkNanos(5_000_000);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"pg_cancel_backend", "pg_terminate_backend"})
    void aRecordWhoseWaitIsEndedIsAcknowledgedOnlyWhenTheStandbyIsBack(String function) {
        await(store.own(1));
        standbyLeaves();
        var write = store.write(LostCommitsTest.accepted(1, "a"));
        assertThat(waits(write)).isTrue();

        cancel(function);
        awaitMessage();

        assertThat(waits(write)).isTrue();
        requireStandby("");
        await(write);
    }

    @Test
    void aDuplicateIsNotRecognisedFromACommitThatOnlyTheRestartedPrimaryHas() throws IOException {
        try (var crashed = Schemas.open(settings)) {
            await(crashed.own(1));
            standbyLeaves();
            var write = crashed.write(LostCommitsTest.accepted(1, "a"));
            assertThat(waits(write)).isTrue();
            server.kill();
            server.start();
            assertThat(waits(write)).isTrue();

            var original = Database.async(this::lookUpPatiently);
            while (Schemas.query(settings, "SELECT pid" + WAITING).size() < 2) {
                assertThat(original.toCompletableFuture()).isNotDone();
            }

            requireStandby("");
            assertThat(await(original)).isTrue();
            await(write);
            assertThat(crashed.commits().lost().toCompletableFuture()).isNotDone();
        }
    }

    // The pool may still have connections to the server that has crashed.
    private boolean lookUpPatiently() {
        var sent = message("a", "subject", 1);
        while (true) {
            var found =
                    await(store.message(sent.source(), sent.id()).handle((logged, _) -> Optional.ofNullable(logged)));
            if (found.isPresent()) {
                return found.get().isPresent();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"document", "key", "erasure"})
    void aChangeWhoseWaitIsCancelledIsRefusedAndItsRepetitionWaitsToo(String kind) {
        try (var keys = LostCommitsTest.keysOf(store, settings)) {
            Supplier<CompletionStage<?>> change = () -> switch (kind) {
                case "document" -> LostCommitsTest.append(store, 1);
                case "key" -> Database.async(() -> keys.add("ada", () -> new byte[1]));
                default -> CompletableFuture.runAsync(() -> keys.destroy("ada"), Thread::startVirtualThread);
            };
            standbyLeaves();

            for (int attempt = 0; attempt < 2; attempt++) {
                var changed = change.get();
                assertThat(waits(changed)).isTrue();
                cancel("pg_cancel_backend");
                assertThatThrownBy(() -> await(changed)).asString().contains("KON-3806");
            }
        }
    }
}
