package kontor.node.sql;

import static kontor.node.change.Operator.await;
import static kontor.node.sql.Database.column;
import static kontor.node.sql.Database.execute;
import static kontor.sdk.Do.*;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import kontor.sdk.KontorException;
import kontor.sdk.Lambdas.SqlTask;
import kontor.sdk.Retry;
import kontor.testkit.postgres.MariaDbServer;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The behaviour that is the same in PostgreSQL, MariaDB, H2 and SQLite. */
@Tag("slow")
@ParameterizedClass
@ValueSource(strings = {"postgres", "mariadb", "h2", "sqlite"})
class SqlContractTest {
    private static final Map<String, Database> DATABASES = new HashMap<>();
    private static MariaDbServer mariadb;
    private static Desk desk;

    private final String source;
    private final String id = UUID.randomUUID().toString();
    private final AtomicInteger executions = new AtomicInteger();

    record Entry(String id, int number) {}

    SqlContractTest(String source) {
        this.source = source;
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        DATABASES.put("postgres", Database.in(PostgresServer.shared()));
        mariadb = new MariaDbServer();
        DATABASES.put("mariadb", new Database(mariadb.url(), "kontor", ""));
        DATABASES.put("h2", new Database("jdbc:h2:" + folder.resolve("books"), "sa", ""));
        DATABASES.put("sqlite", new Database("jdbc:sqlite:" + folder.resolve("books.db"), "", ""));
        var settings = new StringBuilder();
        DATABASES.forEach((name, database) -> {
            database.execute("create table ledger (id varchar(40), amount int check (amount > 0))");
            settings.append(database.entry(name, "")).append(database.entry(name + "-single", "pool-size = 1"));
        });
        desk = new Desk(folder, settings.toString());
    }

    @AfterAll
    static void stop() throws IOException {
        desk.close();
        mariadb.close();
    }

    private void post(Connection connection) throws SQLException {
        executions.incrementAndGet();
        execute(connection, "insert into ledger values ('" + id + "', 1)");
    }

    private boolean isOneOf(String... sources) {
        return List.of(sources).contains(source);
    }

    private long rows() {
        return DATABASES.get(source).number("select count(*) from ledger where id = '" + id + "'");
    }

    private String transaction(SqlTask body) {
        return desk.outcome(() -> api.sql(source).transaction("post", body));
    }

    @Test
    void aReplayReturnsTheResultsAndExecutesNoBody() {
        var seen = new AtomicReference<List<Object>>();
        var run = desk.start(() -> {
            var entry = api.sql(source).transaction("post", Entry.class, connection -> {
                post(connection);
                return new Entry("Žofie\0", executions.get());
            });
            var ids = api.sql(source)
                    .query(
                            "find",
                            String[].class,
                            connection -> column(connection, "select id from ledger where id = '" + id + "'")
                                    .toArray(String[]::new));
            sleep(days(1));
            seen.set(List.of(entry, List.of(ids)));
        });
        desk.operator.awaitState(run, "sleeping");
        DATABASES.get(source).execute("insert into ledger values ('" + id + "', 2)");

        var ended = desk.operator.finish(run);

        assertThat(seen).hasValue(List.of(new Entry("Žofie\0", 1), List.of(id)));
        assertThat(executions).hasValue(1);
        assertThat(ended.findValuesAsText("target")).contains(source + ".post", source + ".find");
    }

    @Test
    void aBurstBeyondThePoolWaitsAndWritesEachRowOnce() {
        var runs = IntStream.range(0, 40)
                .mapToObj(_ -> desk.start(() -> api.sql(source).transaction("post", this::post)))
                .toList();
        assertThat(runs).allSatisfy(run -> assertThat(desk.outcome(run)).isEqualTo("completed"));
        assertThat(rows()).isEqualTo(40);
    }

    @Test
    void anExceptionRollsBackAndAnOperatorsRetryWritesOnce() {
        var broken = new AtomicBoolean(true);
        var run = desk.start(() -> api.sql(source).transaction("post", connection -> {
            post(connection);
            execute(connection, broken.get() ? "insert into ledger values ('x', -1)" : "select 1");
        }));
        assertThat(desk.outcome(run)).startsWith("failed KON-2512 sql '" + source + ".post' failed");
        assertThat(executions).hasValue(2);
        assertThat(rows()).isZero();

        broken.set(false);
        assertThat(desk.retry(run)).isEqualTo("completed");
        assertThat(rows()).isOne();
    }

    @Test
    void aRefusalRollsBackAndIsFinal() {
        assertThat(transaction(connection -> {
                    post(connection);
                    throw refuse("the year is closed");
                }))
                .isEqualTo("refused KON-2500 the year is closed");
        assertThat(executions).hasValue(1);
        assertThat(rows()).isZero();
    }

    @Test
    void aRuleCatchesATransactionThatHasUsedUpItsAttempts() {
        var caught = new AtomicReference<String>();
        assertThat(desk.outcome(() -> {
                    try {
                        api.sql(source)
                                .retry(new Retry(3, Duration.ZERO, Duration.ZERO))
                                .transaction("post", connection -> {
                                    post(connection);
                                    throw new SQLException("no");
                                });
                    } catch (KontorException e) {
                        caught.set(e.code());
                    }
                }))
                .isEqualTo("completed");
        assertThat(caught).hasValue("KON-2513");
        assertThat(executions).hasValue(3);
        assertThat(rows()).isZero();
    }

    @Test
    void aResultThatCannotBeReadBackRollsBack() {
        assertThat(desk.outcome(() -> api.sql(source).transaction("post", List.class, connection -> {
                    post(connection);
                    return List.of(new Entry(id, 1));
                })))
                .startsWith("failed KON-2514")
                .contains(source + ".post");
        assertThat(rows()).isZero();
    }

    @Test
    void aWordInsideTheBodyRollsBack() {
        assertThat(transaction(connection -> {
                    post(connection);
                    sleep(days(1));
                }))
                .startsWith("failed KON-2511 sleep(...)");
        assertThat(rows()).isZero();
    }

    @Test
    void aBodyThatEndsItsTransactionFailsEvenIfItCatchesTheError() {
        List<SqlTask> endings = List.of(
                Connection::commit,
                Connection::rollback,
                connection -> connection.setAutoCommit(true),
                connection -> connection.unwrap(Connection.class).commit(),
                connection -> connection.createStatement().getConnection().commit(),
                connection -> connection.getMetaData().getConnection().commit(),
                connection -> connection
                        .createStatement()
                        .executeQuery("select 1")
                        .getStatement()
                        .getConnection()
                        .commit(),
                connection -> execute(connection, "/* done */ COMMIT"),
                connection -> connection.prepareStatement("select ';'; rollback"));
        for (var ending : endings) {
            assertThat(transaction(connection -> {
                        post(connection);
                        try {
                            ending.run(connection);
                        } catch (SQLException e) {
                            // As a careless library does.
                        }
                    }))
                    .startsWith("failed KON-4614");
        }
        assertThat(rows()).isZero();
    }

    @Test
    void closingAndSavepointsAreHarmlessAndTheConnectionEndsWithTheBody() {
        var kept = new AtomicReference<Connection>();
        assertThat(transaction(connection -> {
                    kept.set(connection);
                    try (connection) {
                        connection.setAutoCommit(false);
                        post(connection);
                    }
                    var savepoint = connection.setSavepoint();
                    post(connection);
                    assertThatThrownBy(() -> execute(connection, "insert into ledger values ('x', -1)"));
                    connection.rollback(savepoint);
                    connection.createStatement().executeQuery("select 'commit' from ledger");
                }))
                .isEqualTo("completed");
        assertThat(rows()).isOne();
        assertThatThrownBy(() -> post(kept.get())).hasMessageContaining("only valid inside its body");
    }

    @Test
    void aBodyMayCreateItsTablesFirst() {
        assertThat(transaction(connection -> {
                    execute(connection, "create table if not exists accounts (id int)");
                    post(connection);
                    if (executions.get() == 1) {
                        throw new SQLException("not yet");
                    }
                }))
                .isEqualTo("completed");
        assertThat(rows()).isOne();
    }

    @Test
    void aDefinitionAfterAWriteCommitsNothing() {
        assertThat(transaction(connection -> {
                    post(connection);
                    execute(connection, "create table late (id int)");
                    throw refuse("no");
                }))
                .startsWith(isOneOf("h2", "mariadb") ? "failed KON-4614" : "refused");
        assertThat(rows()).isZero();
    }

    private Connection driversOwn(Connection lent) throws SQLException, ClassNotFoundException {
        var name = switch (source) {
            case "postgres" -> "org.postgresql.jdbc.PgConnection";
            case "sqlite" -> "org.sqlite.SQLiteConnection";
            case "h2" -> "org.h2.jdbc.JdbcConnection";
            default -> "org.mariadb.jdbc.Connection";
        };
        return (Connection) lent.unwrap(Class.forName(name));
    }

    @Test
    void aCommitBehindTheConnectionsBackIsPreventedOrNeverHiddenByARefusal() {
        var outcome = transaction(connection -> {
            post(connection);
            driversOwn(connection).commit();
            throw refuse("too late");
        });

        assertThat(outcome)
                .matches(
                        isOneOf("postgres")
                                ? "failed KON-4614 .*"
                                : "failed KON-4615 .*delete the row with the step_key.*");
        assertThat(rows()).isEqualTo(isOneOf("postgres") ? 0 : 1);
    }

    @Test
    void noStatementOfTheDialectCommitsHalfOfABody() {
        var endings = switch (source) {
            case "postgres" ->
                List.of(
                        "END",
                        "end work",
                        "select e'\\''; commit; --'",
                        "create function f() returns int return 1; commit",
                        "prepare transaction 'x'");
            case "mariadb" ->
                List.of(
                        "lock tables ledger write",
                        "begin",
                        "analyze table ledger",
                        "flush tables",
                        "set session autocommit = 1");
            case "sqlite" -> List.of("end transaction");
            default -> List.of("set autocommit true");
        };
        for (var ending : endings) {
            assertThat(transaction(connection -> {
                        post(connection);
                        assertThatThrownBy(() -> execute(connection, ending)).isInstanceOf(SQLException.class);
                        assertThatThrownBy(() -> post(connection)).isInstanceOf(SQLException.class);
                    }))
                    .as(ending)
                    .startsWith("failed KON-4614");
        }
        assertThat(rows()).isZero();
    }

    @Test
    void whatAFunctionLeavesInTheSessionReachesNoLaterStep() {
        record Trace(String leave, String look) {}
        var temporary = new Trace("create temporary table scratch (n int)", "create temporary table scratch (n int)");
        var traces = switch (source) {
            case "postgres" ->
                List.of(
                        temporary,
                        new Trace(
                                "select set_config('app.tenant', 'north', false)",
                                "select 1 where current_setting('app.tenant', true) = 'north'"),
                        new Trace(
                                "select pg_advisory_lock(49)",
                                "select 1 from pg_locks where locktype = 'advisory' and objid = 49"));
            case "mariadb" ->
                List.of(
                        temporary,
                        new Trace("select @tenant := 'north'", "select 1 from dual where @tenant is not null"));
            case "h2" -> List.of(new Trace("select set(@tenant, 'north')", "select 1 where @tenant is not null"));
            default -> List.of(temporary);
        };
        var single = source + "-single";
        for (var trace : traces) {
            assertThat(desk.outcome(() -> api.sql(single).transaction("leave", one -> execute(one, trace.leave()))))
                    .isEqualTo("completed");
            assertThat(desk.outcome(() -> api.sql(single).transaction("look", one -> {
                        try (var statement = one.createStatement()) {
                            assertThat(statement.execute(trace.look())
                                            && statement.getResultSet().next())
                                    .isFalse();
                        }
                    })))
                    .as(trace.leave())
                    .isEqualTo("completed");
        }
    }

    @Test
    void aRollbackBehindTheConnectionsBackIsNoSuccess() {
        assertThat(transaction(connection -> {
                    post(connection);
                    driversOwn(connection).rollback();
                    post(connection);
                }))
                .contains("failed", "rolled back in the middle of its body");
        assertThat(rows()).isZero();
    }

    @Test
    void aCaughtErrorCommitsAllOrNothing() {
        // SQLite's error rolls the transaction back, PostgreSQL's aborts it, and H2's only ends its statement.
        var failing = "insert " + (source.equals("sqlite") ? "or rollback" : "") + " into ledger values ('x', -1)";
        var outcome = transaction(connection -> {
            post(connection);
            for (var sql : List.of(failing, "insert into ledger values ('" + id + "', 1)")) {
                try {
                    execute(connection, sql);
                } catch (SQLException e) {
                    // As a careless library does.
                }
            }
        });
        assertThat(outcome)
                .containsPattern(
                        switch (source) {
                            case "postgres" -> "failed .* has caught an error .* violates check constraint";
                            case "sqlite" -> "failed .* has caught an error .* CHECK constraint";
                            default -> "completed";
                        });
        assertThat(rows()).isEqualTo(isOneOf("h2", "mariadb") ? 2 : 0);
        assertThat(transaction(this::post)).isEqualTo("completed");
    }

    @Test
    void aQueryCannotWrite() {
        assertThat(desk.outcome(() -> api.sql(source).query("find", String.class, connection -> {
                    post(connection);
                    return "";
                })))
                .startsWith("failed KON-4614")
                .contains("use transaction");
        var insert = "insert into ledger values ('" + id + "', 1)";
        var hidden = switch (source) {
            case "postgres" -> "with one as (" + insert + " returning id) select * from one";
            case "sqlite" -> "with one as (select 1) " + insert;
            case "mariadb" -> "execute immediate \"" + insert + "\"";
            default -> "select * from final table (" + insert + ")";
        };
        desk.outcome(() -> api.sql(source).query("find", String.class, connection -> {
            execute(connection, hidden);
            return "";
        }));
        assertThat(rows()).isZero();
        assertThat(transaction(this::post)).isEqualTo("completed");
    }

    @Test
    void aCancelStopsAnEndlessStatementAndRollsBack() {
        var endless = source.equals("h2")
                ? "select max(rand()) from system_range(1, 1000000000000000)"
                : "with recursive n(i) as (select 1 union all select i from n) select count(*) from n";
        var stopped = new AtomicBoolean();
        var run = desk.start(() -> api.sql(source).transaction("post", connection -> {
            post(connection);
            try {
                execute(
                        connection,
                        switch (source) {
                            case "postgres" -> "select pg_sleep(3600)";
                            case "mariadb" -> "select count(*) from seq_1_to_1000000000000000 where rand() < 2";
                            default -> endless;
                        });
            } catch (SQLException e) {
                stopped.set(true);
            }
        }));
        await(executions::get, count -> count > 0);

        desk.operator.write("POST", "/runs/" + run + "/cancel", "");

        assertThat(desk.outcome(run)).startsWith("cancelled");
        await(stopped::get, yes -> yes);
        assertThat(transaction(this::post)).isEqualTo("completed");
        assertThat(rows()).isOne();
    }
}
