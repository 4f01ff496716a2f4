package kontor.node.sql;

import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.kontor;
import static kontor.node.sql.Database.column;
import static kontor.node.sql.Database.execute;
import static kontor.sdk.Do.*;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.sdk.KontorException;
import kontor.sdk.Lambdas.Task;
import kontor.sdk.Retry;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Everything that can go wrong between a node and a real PostgreSQL. */
@Tag("slow")
class PostgresFaultsTest {
    private static final String WAITS_FOR_KEY =
            "wait_event = 'transactionid' and query like 'insert into kontor_steps%'";

    @TempDir
    Path folder;

    private final AtomicInteger executions = new AtomicInteger();
    private final List<String> results = new CopyOnWriteArrayList<>();
    /** The pool's own connection of the last body. */
    private final AtomicReference<Connection> used = new AtomicReference<>();

    private final Task posting = () -> results.add(api.sql("books").transaction("post", String.class, this::post));
    private Database books;
    private Desk desk;

    @BeforeEach
    void createLedger() throws SQLException {
        books = Database.in(PostgresServer.shared());
        CommitGate.createLedger(books);
    }

    @AfterEach
    void stop() {
        desk.close();
    }

    private void start(String more) throws IOException {
        desk = new Desk(folder, books.entry("books", more));
    }

    private String post(Connection connection) throws SQLException {
        executions.incrementAndGet();
        used.set(connection.unwrap(org.postgresql.jdbc.PgConnection.class));
        return column(connection, "insert into ledger (invoice) values ('i-1') returning entry")
                .getFirst();
    }

    private List<String> entries() {
        return books.column("select entry from ledger");
    }

    @Test
    void aCommitWhoseAnswerIsLostIsFoundByTheSameAttempt() throws Exception {
        start("");
        String run;
        try (var gate = new CommitGate(books)) {
            run = desk.start(posting);
            gate.awaitHeld();
            used.get().abort(Runnable::run);
            await(() -> books.sessions(WAITS_FOR_KEY), count -> count == 1);
        }
        assertThat(desk.outcome(run)).isEqualTo("completed");
        assertThat(desk.ended(run).path("attempts").asInt()).isOne();
        assertThat(executions).hasValue(1);
        assertThat(entries()).containsExactly("1").isEqualTo(results);
    }

    @Test
    void aCommitThatIsCutOffBeforeItsEndIsRepeated() throws Exception {
        start("");
        String run;
        try (var gate = new CommitGate(books)) {
            run = desk.start(posting);
            gate.awaitHeld();
            books.sessions(
                    "case when wait_event = 'advisory' and datname = current_database() then pg_terminate_backend(pid) end");
            await(executions::get, count -> count == 2);
        }
        assertThat(desk.outcome(run)).isEqualTo("completed");
        assertThat(entries()).containsExactly("2").isEqualTo(results);
    }

    @Test
    void aTransactionThatMayHaveCommittedNeverTellsItsRuleThatItHasFailed() throws Exception {
        var name = books.column("select current_database()").getFirst();
        var server = new Database(PostgresServer.shared().url("postgres"), books.user(), books.password());
        start("");
        String run;
        try (var gate = new CommitGate(books)) {
            run = desk.start(() -> {
                try {
                    api.sql("books").retry(Retry.never()).transaction("post", this::post);
                } catch (KontorException e) {
                    results.add(e.code());
                }
            });
            gate.awaitHeld();
            server.execute("alter database " + name + " allow_connections false");
            server.column("select pg_terminate_backend(pid, 60000) from pg_stat_activity where state = 'idle'"
                    + " and query not like '%advisory%' and datname = '" + name + "'");
            used.get().abort(Runnable::run);
            assertThat(desk.outcome(run)).startsWith("failed KON-4611").contains("It may have committed");
        }
        server.execute("alter database " + name + " allow_connections true");

        assertThat(desk.retry(run)).isEqualTo("completed");
        assertThat(results).isEmpty();
        assertThat(entries()).containsExactly("1");
    }

    @Test
    void aCopyOfTheStoreWaitsAtTheKeyAndGetsTheSameResult() throws Exception {
        start("");
        var other = Files.createDirectory(folder.resolve("other"));
        var proceed = new CompletableFuture<Void>();
        desk.outcome(() -> api.sql("books").transaction("creates the table", _ -> {}));
        var run = desk.start(() -> results.add(api.sql("books").transaction("post", String.class, connection -> {
            var entry = post(connection);
            proceed.get();
            return entry;
        })));
        await(executions::get, count -> count == 1);
        var backup = kontor(
                "backup", Files.createDirectory(other.resolve("data")) + "/kontor.db", "--data", folder + "/data");
        assertThat(backup.exit()).as(backup::toString).isZero();

        try (var restored = new Desk(other, books.entry("books", ""))) {
            restored.operator.write("POST", "/resume", "");
            await(() -> books.sessions(WAITS_FOR_KEY), count -> count == 1);
            proceed.complete(null);
            assertThat(restored.outcome(run)).isEqualTo("completed");
        }
        assertThat(desk.outcome(run)).isEqualTo("completed");
        assertThat(results).containsExactly("1", "1");
        assertThat(entries()).containsExactly("1");
    }

    @Test
    void twoStoresRaceToCreateTheTableAndKeepTheirKeysApart() throws Exception {
        start("");
        try (var second = new Desk(Files.createDirectory(folder.resolve("other")), books.entry("books", ""));
                var first = books.connect()) {
            first.setAutoCommit(false);
            execute(first, "create table kontor_steps ()");
            var own = desk.start(posting);
            var other = second.start(posting);
            await(() -> books.sessions("wait_event_type = 'Lock' and query like 'create table%'"), count -> count == 2);
            first.rollback();
            assertThat(List.of(desk.ended(own), second.ended(other)))
                    .allMatch(run -> run.path("state").asText().equals("completed")
                            && run.path("attempts").asInt() == 1);
        }
        assertThat(books.column("select split_part(step_key, ':', 1) from kontor_steps"))
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @Test
    void aTimeoutCancelsTheStatementInTheDatabase() throws Exception {
        start("timeout = 1 second");
        assertThat(desk.outcome(() -> api.sql("books").transaction("post", connection -> {
                    post(connection);
                    execute(connection, "select pg_sleep(3600)");
                })))
                .startsWith("failed KON-5201 sql 'books.post'")
                .doesNotContain("may have committed");
        await(() -> books.sessions("state <> 'idle'"), count -> count == 0);
        assertThat(entries()).isEmpty();
    }

    @Test
    void aTimeoutInTheCommitWritesOnce() throws Exception {
        start("");
        var limit = new AtomicReference<>(Duration.ofSeconds(1));
        desk.outcome(() -> api.sql("books").transaction("creates the table", _ -> {}));
        String run;
        try (var gate = new CommitGate(books)) {
            run = desk.start(() ->
                    results.add(api.sql("books").timeout(limit.get()).transaction("post", String.class, this::post)));
            var outcome = desk.outcome(run);
            assertThat(outcome).startsWith("failed KON-5201");
            // A very slow machine times out before the commit.
            assertThat(gate.held() == 0 || outcome.contains("It may have committed"))
                    .as(outcome)
                    .isTrue();
        }
        limit.set(Duration.ofHours(1));
        assertThat(desk.retry(run)).isEqualTo("completed");
        assertThat(entries()).hasSize(1).isEqualTo(results);
    }

    @Test
    void theDatabaseEndsTheTransactionOfASilentNode() throws Exception {
        start("timeout = 7 minutes");
        desk.outcome(() -> api.sql("books")
                .transaction(
                        "post",
                        connection -> results.addAll(column(connection, "show idle_in_transaction_session_timeout"))));
        assertThat(results).containsExactly("7min");
    }

    @Test
    void deadlocksAndSerialisationFailuresCostNoAttempt() throws Exception {
        books.execute("create table account (id int, total int); insert into account values (1, 0), (2, 0)");
        start("isolation = serializable");
        var both = new CountDownLatch(2);
        var runs = Stream.of(1, 2)
                .map(id -> desk.start(() -> api.sql("books").transaction("move", connection -> {
                    results.addAll(column(connection, "show transaction_isolation"));
                    execute(connection, "update account set total = total + 1 where id = " + id);
                    both.countDown();
                    both.await();
                    execute(connection, "update account set total = total + 1 where id = " + (3 - id));
                })))
                .toList();
        assertThat(runs).allMatch(run -> desk.ended(run).path("attempts").asInt() == 1);
        assertThat(results).hasSizeGreaterThan(2).containsOnly("serializable");
        assertThat(books.column("select total from account")).containsExactly("2", "2");
    }

    @Test
    void aCommitThatTheDatabaseRefusesIsAnOrdinaryFailure() throws Exception {
        books.execute("alter table ledger add unique (invoice) initially deferred");
        start("");
        assertThat(desk.outcome(posting)).isEqualTo("completed");
        assertThat(desk.outcome(posting))
                .contains("failed KON-2512", "duplicate key")
                .doesNotContain("may have committed");
        assertThat(executions).hasValue(3);
    }

    @Test
    void aNarrowRoleIsToldWhatToCreateAndToGrant() throws Exception {
        books.execute("create role narrow login password 'only-for-this-test'; create schema audit;"
                + " grant usage on schema audit to narrow; grant all on ledger, ledger_entry_seq to narrow");
        desk = new Desk(
                folder, new Database(books.url(), "narrow", "only-for-this-test").entry("books", "table = audit.keys"));
        var run = desk.start(posting);
        var outcome = desk.outcome(run);
        assertThat(outcome).startsWith("failed KON-4613").contains("permission denied for schema audit");
        assertThat(doctor()).contains("KON-4613", "create table audit.keys");

        books.execute(outcome.replaceFirst("(?s).*(create table .*? text\\)).*", "$1"));
        books.execute("grant select on audit.keys to narrow");
        assertThat(desk.retry(run)).contains("KON-4613", "permission denied for table keys");

        books.execute("grant insert, update, delete on audit.keys to narrow");
        assertThat(desk.retry(run)).isEqualTo("completed");
        assertThat(executions).hasValue(1);
    }

    @Test
    void aBodyThatSwitchesTheSchemaLeavesItToNoOtherStep() throws Exception {
        books.execute("create schema tenant");
        desk = new Desk(
                folder, books.entry("books", "pool-size = 1, table = public.keys") + books.entry("unqualified", ""));
        assertThat(desk.outcome(
                        () -> api.sql("books").transaction("post", one -> execute(one, "set search_path = tenant"))))
                .isEqualTo("completed");
        assertThat(desk.outcome(posting)).isEqualTo("completed");
        assertThat(desk.outcome(() -> api.sql("unqualified").transaction("post", one -> one.setSchema("tenant"))))
                .isEqualTo("completed");
    }

    @Test
    void aBodyMayTakeARoleWhichStillAppliesToItsDeferredTriggers() throws Exception {
        var role = "clerk_" + System.nanoTime();
        books.execute("""
                create role %1$s; create table audit (who text); create table fees (n int); grant all on audit, fees to %1$s;
                create function audit() returns trigger language plpgsql as 'begin insert into audit values (current_user); return null; end';
                create constraint trigger audit after insert on fees initially deferred for each row execute function audit()""".formatted(role));
        start("");

        assertThat(desk.outcome(() -> api.sql("books")
                        .transaction(
                                "post",
                                one -> execute(one, "set local role " + role + "; insert into fees values (1)"))))
                .isEqualTo("completed");
        assertThat(books.column("select who from audit")).containsExactly(role);
    }

    @Test
    void aConnectionThatHasBecomeReadOnlyIsReplacedWithinTheAttempt() throws Exception {
        var database = "alter database "
                + books.column("select current_database()").getFirst() + " set default_transaction_read_only = ";
        start("");
        books.execute(database + "on");
        assertThat(desk.outcome(() -> api.sql("books").query("look", String.class, one -> "")))
                .isEqualTo("completed");
        books.execute("begin read write; " + database + "off; commit");

        assertThat(desk.outcome(() ->
                        api.sql("books").retry(Retry.never()).transaction("post", one -> execute(one, "select 1"))))
                .isEqualTo("completed");
    }

    private String doctor() {
        return kontor("doctor", "--conf", folder + "/kontor.conf", "--data", folder + "/doctor", "--json")
                .out();
    }

    @Test
    void eachMistakeInTheConfigurationIsNamedAndNoPasswordIsShown() throws Exception {
        var wrong = "wr0ng-and-hidden";
        desk = new Desk(
                folder,
                books.entry("books", "")
                        + new Database(books.url(), books.user(), wrong).entry("locked", "")
                        + new Database(books.url() + "_gone", books.user(), books.password()).entry("gone", "")
                        + new Database("jdbc:mysql://127.0.0.1/crm", "", wrong).entry("crm", ""));
        var outcomes = Stream.of("locked", "gone", "crm", "boks")
                .map(name -> desk.outcome(() -> api.sql(name).transaction("post", this::post)))
                .toList();
        assertThat(outcomes.get(0)).contains("KON-4612", "the data source 'locked'", "password authentication failed");
        assertThat(outcomes.get(1)).contains("KON-4611", "the data source 'gone'", "does not exist");
        assertThat(outcomes.get(2)).contains("KON-4610", "the data source 'crm'", "mysql-connector-j");
        assertThat(outcomes.get(3)).contains("KON-1240", "no data source 'boks'", "books");
        var leaking = desk.outcome(() -> api.sql("books").transaction("post", _ -> {
            throw new SQLException("cannot log in with " + books.password());
        }));
        var doctor = doctor();
        assertThat(doctor).contains("PostgreSQL 1", "KON-4610", "KON-4611", "KON-4612", "password=***");
        assertThat(outcomes + leaking + doctor).doesNotContain(wrong, books.password(), "may have committed");
    }

    @Test
    void aNodeStartsWithoutItsDatabaseAndOutlivesItsCrash() throws Exception {
        try (var server = PostgresServer.create()) {
            books = Database.in(server);
            CommitGate.createLedger(books);
            server.kill();
            start("");
            var run = desk.start(posting);
            assertThat(desk.outcome(run)).startsWith("failed KON-4611");
            server.start();
            assertThat(desk.retry(run)).isEqualTo("completed");

            server.kill();
            server.start();
            assertThat(desk.outcome(posting)).isEqualTo("completed");
            assertThat(entries()).hasSize(2).isEqualTo(results);
        }
    }

    @Test
    void expiredRowsOfAnyStoreAreDeleted() throws Exception {
        books.execute("create table kontor_steps (step_key text primary key, expires_at bigint, result_json text);"
                + " insert into kontor_steps select 'other:' || n, 1, 'null' from generate_series(1, 2500) n");
        start("");
        desk.outcome(posting);
        await(() -> books.column("select result_json from kontor_steps"), rows -> rows.size() <= 1);
        assertThat(books.number("select expires_at / 86400000 - (current_date - date '1970-01-01') from kontor_steps"))
                .as("days until the new row expires")
                .isBetween(89L, 91L);
    }

    @Test
    void theMetricsShowThePoolAndItsQueue() throws Exception {
        start("pool-size = 2");
        List<String> runs;
        try (var _ = new CommitGate(books)) {
            runs = IntStream.range(0, 5).mapToObj(_ -> desk.start(posting)).toList();
            assertThat(await(this::metrics, text -> text.contains("kontor_sql_waiting{source=\"books\"} 3")))
                    .contains("kontor_sql_connections{source=\"books\",state=\"active\"} 2");
        }
        assertThat(runs).allMatch(run -> desk.outcome(run).equals("completed"));
        await(this::metrics, text -> text.contains("kontor_sql_connections{source=\"books\",state=\"idle\"} 2"));
    }

    private String metrics() {
        try (var in = URI.create(desk.operator.url() + "/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
