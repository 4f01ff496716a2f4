package kontor.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SqlSectionTest {
    @TempDir
    Path folder;

    private NodeConfig load(String entry, Map<String, String> variables) throws IOException {
        var file = Files.writeString(folder.resolve("kontor.conf"), "kontor.sql.books {\n" + entry + "\n}");
        return NodeConfig.load(file, variables);
    }

    @Test
    void aPasswordFileIsReadForEachConnectionAndNotByCommands() throws IOException {
        var file = folder.resolve("password");
        var books = load("url = \"jdbc:h2:mem:\", user = sa, password-file = \"" + file + "\"", Map.of())
                .provisions()
                .sql()
                .get("books");
        assertThatThrownBy(books.password()::get).hasMessageContaining("kontor.sql.books.password-file cannot be read");
        Files.writeString(file, "first\n");
        assertThat(books.password().get()).isEqualTo("first");
        Files.writeString(file, "second");
        assertThat(books.password().get()).isEqualTo("second");
        assertThat(books.toString()).doesNotContain("second");
        assertThat(books.keep()).isEqualTo(Duration.ofDays(90));
    }

    @Test
    void variablesOverrideAnEntryOrMakeOne() throws IOException {
        var config = load(
                "url = \"jdbc:h2:mem:\", pool-size = 3, password-variable = KONTOR_BOOKS",
                Map.of(
                        "KONTOR_SQL_BOOKS_URL", "jdbc:postgresql://db/books",
                        "KONTOR_BOOKS", "one",
                        "KONTOR_SQL_OLD_CRM_URL", "jdbc:mysql://db/crm?password=hunter2",
                        "KONTOR_SQL_OLD_CRM_USER", "crm",
                        "KONTOR_SQL_OLD_CRM_PASSWORD", "two"));
        assertThat(config.provisions().sql().values())
                .extracting(one -> one.name() + " " + one.url() + " " + one.user() + ":"
                        + one.password().get() + " " + one.poolSize())
                .containsExactly(
                        "books jdbc:postgresql://db/books :one 3",
                        "old-crm jdbc:mysql://db/crm?password=*** crm:two 10");
        assertThat(config.report().remarks()).isEmpty();
        assertThat(config.report().toString()).doesNotContain("hunter2", "two");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://db:5432/books?user=a@b&password=hun;ter2&ssl=true",
                "jdbc:postgresql://db/books?sslpassword=hunter2",
                "jdbc:postgresql://ada:hun@ter2@db:5432/books",
                "jdbc:mysql://ada:hun/ter2@db/books",
                "jdbc:mysql://(host=db,user=ada,password=hunter2)/books",
                "jdbc:sqlserver://db:1433;user=a@b;Password={hun;}}ter2};encrypt=true",
                "jdbc:h2:tcp://db/books;USER=sa;PASSWORD=hunter2",
                "jdbc:oracle:thin:ada/hunter2@//db:1521/books",
                "jdbc:db2://db:50000/books:password=hunter2;"
            })
    void aPasswordInAUrlIsNeverPrinted(String url) throws IOException {
        var config = load("url = \"" + url + "\"", Map.of());
        assertThat(config.provisions().sql().get("books").url().toString()).contains("***", "db");
        assertThat(config.toString()).doesNotContain("hun", "ter2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    url = ""                                      | kontor.sql.books.url is missing
                    url = "postgres://ada:hunter2@db/books"       | is 'postgres://ada:***@db/books'; expected a JDBC URL
                    url = "'jdbc:h2:mem:;PASSWORD=hunter2'"       | with these quotes
                    password = hunter2                            | there is no key kontor.sql."books".password
                    password-variable = "hunter2!"                | password-variable is not a name
                    pool-size = 0                                 | pool-size is '0'
                    timeout = 30                                  | timeout is '30'; expected a time above 0 with its unit
                    connect-timeout = soon                        | connect-timeout is 'soon'
                    isolation = none                              | expected one of read_committed, repeatable_read
                    table = "my keys"                             | table is 'my keys'
                    keep = 1 day                                  | keep is less than kontor.retention
                    """)
    void aWrongValueIsNamed(String line, String message) {
        assertThatThrownBy(() -> load("url = \"jdbc:h2:mem:\"\n" + line, Map.of()))
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }
}
