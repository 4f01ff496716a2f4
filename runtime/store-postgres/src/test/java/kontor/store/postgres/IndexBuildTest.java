package kontor.store.postgres;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.noun;
import static kontor.testkit.contract.StoreFixtures.stored;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.sdk.Indexed;
import kontor.testkit.postgres.PgBouncer;
import kontor.testkit.postgres.PostgresServer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A release adds and removes indexes while a node with the previous one writes. */
@Tag("slow")
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class IndexBuildTest {
    private static final NounModel PLAIN = noun("Member", Plain.class);
    private static final NounModel INDEXED = noun("Member", WithIndexes.class);
    private static final String INDEXES = "SELECT indexrelid::regclass || ' ' || indisvalid FROM pg_index"
            + " WHERE indrelid = '{schema}.n1_member'::regclass AND indexrelid::regclass::text LIKE '%.by%' ORDER BY 1";

    record Plain(String id, @Nullable String team, @Nullable String town) {}

    record WithIndexes(
            String id,
            @Indexed @Nullable String team,
            @Indexed @Nullable String town) {}

    private final PostgresSettings settings;
    private final PostgresStore running;
    private final List<String> complete;

    // A build waits for the transactions of its whole database, which would include those of other tests.
    IndexBuildTest() throws SQLException {
        var server = PostgresServer.shared();
        settings = PostgresSettings.of(
                Schemas.url(PostgresServer.USER, server.password(), server.port(), server.newDatabase()), "club");
        running = Schemas.open(settings, PLAIN);
        complete = List.of("club.by1_team true", "club.by1_town true");
        write("first");
    }

    @AfterEach
    void close() {
        running.close();
    }

    private void write(String id) {
        var fields = Json.object().put("id", id).put("team", "red");
        await(running.write(stored(PLAIN, id, EntityState.NONE, new EntityCommand.Create(fields), 1)));
    }

    private List<String> sql(String sql) {
        return Schemas.query(settings, sql);
    }

    private void awaitRows(String sql, List<String> rows) {
        while (!sql(sql).equals(rows)) {
            LockSupport.parkNanos(20_000_000);
        }
    }

    private CompletableFuture<PostgresStore> start(NounModel noun) {
        return Database.async(() -> Schemas.open(settings, noun)).toCompletableFuture();
    }

    private Connection session(String sql) throws SQLException {
        var connection = new Connector(settings).getConnection();
        new Session(connection, settings.schema()).update(sql);
        return connection;
    }

    /** Stands in for a large table: counts each build, and keeps it from ending until the table {@code gate} has a row. */
    private void slowDownBuilds() {
        sql("""
                CREATE TABLE gate(); CREATE SEQUENCE builds;
                CREATE FUNCTION slow() RETURNS event_trigger LANGUAGE plpgsql AS $$ BEGIN
                  PERFORM nextval('builds');
                  WHILE NOT EXISTS (SELECT FROM gate) LOOP PERFORM pg_sleep(0.05); END LOOP;
                END $$;
                CREATE EVENT TRIGGER slow ON ddl_command_end WHEN TAG IN ('CREATE INDEX') EXECUTE FUNCTION slow()""");
    }

    private void awaitBuild() {
        awaitRows("SELECT is_called FROM builds", List.of("t"));
    }

    @Test
    void writesContinueWhileNodesThatStartAtOnceBuildEachIndexOnce() {
        slowDownBuilds();
        var nodes = Stream.generate(() -> start(INDEXED)).limit(3).toList();
        awaitBuild();

        write("meanwhile");
        Schemas.open(settings, PLAIN).close();

        assertThat(nodes).noneMatch(CompletableFuture::isDone);
        sql("INSERT INTO gate DEFAULT VALUES");
        nodes.stream().map(CompletableFuture::join).toList().forEach(PostgresStore::close);
        awaitRows(INDEXES, complete);
        assertThat(sql("SELECT last_value FROM builds")).containsExactly("2");
    }

    @Test
    void theLeftoverOfAnInterruptedBuildIsReplaced() {
        sql("CREATE INDEX by1_team ON {schema}.n1_member(id);"
                + " UPDATE pg_index SET indisvalid = false WHERE indexrelid = '{schema}.by1_team'::regclass");

        Schemas.open(settings, INDEXED).close();

        assertThat(sql(INDEXES)).isEqualTo(complete);
        assertThat(sql("SELECT pg_get_indexdef('{schema}.by1_team'::regclass)").getFirst())
                .contains("(team");
    }

    @Test
    void aBuildWhoseSessionIsEndedBeginsAgain() {
        slowDownBuilds();
        var node = start(INDEXED);
        awaitBuild();

        sql("SELECT pg_terminate_backend(pid, 9000) FROM pg_stat_activity"
                + " WHERE datname = current_database() AND starts_with(query, '/* indexes')");
        sql("INSERT INTO gate DEFAULT VALUES");

        node.join().close();
        assertThat(sql(INDEXES)).isEqualTo(complete);
    }

    @Test
    void aLongReportAndTheTimeoutsOfTheRoleStopNeitherTheStartNorTheIndex() throws SQLException {
        var report = session("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT FROM {schema}.n1_member");
        sql("ALTER DATABASE " + settings.url().database() + " SET lock_timeout = '1s'");

        try (var _ = Schemas.open(settings, INDEXED)) {
            write("meanwhile");
            assertThat(sql(INDEXES)).containsExactly("club.by1_team false");
            report.close();

            awaitRows(INDEXES, complete);
        }
    }

    @Test
    void aRunningNodeThatSwitchesReleasesDoesNotWaitForTheIndex() {
        slowDownBuilds();

        running.adopt(List.of(INDEXED));

        sql("INSERT INTO gate DEFAULT VALUES");
        awaitRows(INDEXES, complete);
    }

    @Test
    void indexesAreBuiltAndDroppedThroughAPooler() throws Exception {
        var server = PostgresServer.shared();
        try (var bouncer = new PgBouncer(server, PostgresServer.USER, server.password())) {
            var pooled = PostgresSettings.of(
                    Schemas.url(
                            PostgresServer.USER,
                            server.password(),
                            bouncer.port(),
                            settings.url().database()),
                    "club");

            Schemas.open(pooled, INDEXED).close();
            assertThat(sql(INDEXES)).isEqualTo(complete);

            Schemas.open(pooled, PLAIN).close();
            assertThat(sql(INDEXES)).isEmpty();
        }
    }
}
