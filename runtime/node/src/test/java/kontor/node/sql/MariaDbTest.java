package kontor.node.sql;

import static kontor.node.sql.Database.column;
import static kontor.node.sql.Database.execute;
import static kontor.sdk.Do.*;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import kontor.kernel.sql.Dialect;
import kontor.sdk.Retry;
import kontor.testkit.postgres.MariaDbServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways in which MariaDB differs from the other databases. */
@Tag("slow")
class MariaDbTest {
    private static MariaDbServer server;
    private static Database books;
    private static Desk desk;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        server = new MariaDbServer();
        books = new Database(server.url(), "kontor", "");
        desk = new Desk(folder, books.entry("books", ""));
    }

    @AfterAll
    static void stop() throws IOException {
        desk.close();
        server.close();
    }

    @Test
    void aWriteThatARollbackLeavesFailsTheRunAndIsNotRepeated() {
        books.execute("create table old (n int) engine = MyISAM");

        assertThat(desk.outcome(() -> api.sql("books").transaction("post", one -> {
                    execute(one, "insert into old values (1)");
                    execute(one, "delete from missing");
                })))
                .startsWith("failed KON-4615")
                .contains("MyISAM");
        assertThat(books.number("select count(*) from old")).isOne();
    }

    @Test
    void aCommitInsideAnotherStatementIsRefusedAndLeavesNothing() {
        books.execute("create table halves (n int)");

        for (var ending : List.of(
                "set @x=1, autocommit=1",
                "/*!50000 commit */",
                "execute immediate 'commit'",
                "begin not atomic commit; end")) {
            assertThat(desk.outcome(() -> api.sql("books").transaction("post", one -> {
                        execute(one, "insert into halves values (1)");
                        execute(one, "create or replace temporary table notes (n int)");
                        execute(one, ending);
                    })))
                    .startsWith("failed KON-4614")
                    .contains("ends the transaction");
        }
        assertThat(books.number("select count(*) from halves")).isZero();
    }

    @Test
    void aConflictUnderSnapshotIsolationIsRepeatedWithinTheAttempt() {
        books.execute("create table stock (id int primary key, n int); insert into stock values (1, 0)");
        var executions = new AtomicInteger();

        assertThat(desk.outcome(() -> api.sql("books").retry(Retry.never()).transaction("post", one -> {
                    column(one, "select n from stock");
                    if (executions.incrementAndGet() == 1) {
                        books.execute("update stock set n = n + 1");
                    }
                    execute(one, "update stock set n = n + 1");
                })))
                .isEqualTo("completed");
        assertThat(executions).hasValue(2);
        assertThat(books.number("select n from stock")).isEqualTo(2);
    }

    @Test
    void theDialectIsFoundBehindAnyWrapperOrElseByTheProduct() throws SQLException {
        assertThat(Dialect.of("jdbc:aws-wrapper:postgresql://db/books")).isEqualTo(Dialect.POSTGRESQL);
        try (var connection = books.connect()) {
            assertThat(Dialect.of("jdbc:acme://db/books").orThatOf(connection)).isEqualTo(Dialect.MYSQL);
        }
    }
}
