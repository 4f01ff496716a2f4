package kontor.node.sql;

import static kontor.node.sql.Database.column;
import static kontor.node.sql.Database.execute;
import static kontor.sdk.Do.*;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.util.List;
import java.util.Map;
import kontor.examples.vocabulary.$;
import kontor.kernel.model.Json;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.builtin.Email.Mail;
import kontor.testkit.Rehearsal;
import org.junit.jupiter.api.Test;

class SqlRehearsalTest {
    public static final class Books implements Business {
        final Rule post = on($.Customer.signup, customer -> {
            api.sql("books").transaction("post", connection -> {
                execute(connection, "create table if not exists ledger (id varchar(9))");
                execute(connection, "insert into ledger values ('" + customer.id() + "')");
                if (customer.id().equals("careless")) {
                    connection.commit();
                }
            });
            var rows = api.sql("books").query("count", Integer.class, Books::count);
            send($.Email.send, Mail.text("desk@example.com", "Entries: " + rows, ""));
        });

        private static int count(Connection connection) throws Exception {
            return column(connection, "select id from ledger").size();
        }
    }

    private static Rehearsal story(String... customers) {
        var story = rehearse(Books.class);
        for (var id : customers) {
            var signup = Json.of(Map.of("id", id, "email", "ada@example.com"));
            story.when($.Customer.signup, Json.as(signup, $.Customer.signup.payload()));
        }
        return story;
    }

    @Test
    void anAnswerTakesThePlaceOfABodyAndATransactionWithoutResultNeedsNone() {
        for (var name : List.of("count", "books.count")) {
            story("ada")
                    .answering("sql", name, _ -> 7)
                    .afterCrashAtEveryStep()
                    .thenSends($.Email.send, mail -> "Entries: 7".equals(mail.subject()))
                    .then(world -> assertThat(world.calls())
                            .anyMatch(call -> call.operation().equals("books.post")));
        }
    }

    @Test
    void aResultWithoutAnswerOrDatabaseSaysWhatToAdd() {
        story("ada")
                .after(hours(1))
                .thenFails("KON-1240 query 'books.count'")
                .then(world -> assertThat(world.runs("post").getFirst().error().detail())
                        .contains("answering(\"sql\", \"books.count\"", "withDatabase(\"books\""));
    }

    @Test
    void aFreshDatabaseForEachPlayHasEachRowOnceWheneverTheNodeDies() {
        story("ada", "bob")
                .withDatabase("books", "jdbc:sqlite::memory:")
                .afterCrashAtEveryStep()
                .thenSends($.Email.send, mail -> "Entries: 2".equals(mail.subject()));
    }

    @Test
    void aDatabaseThatOutlivesThePlaysIsWrittenOnceByEachRehearsal() {
        var books = new Database("jdbc:h2:mem:rehearsed;DB_CLOSE_DELAY=-1", "", "");
        story("ada")
                .withDatabase("books", books::connect)
                .afterCrashAtEveryStep()
                .thenNothingFails();
        story("ada").withDatabase("books", books::connect).thenNothingFails();
        assertThat(books.column("select id from ledger")).containsExactly("ada", "ada");
    }

    @Test
    void aBodyThatCommitsFailsAsOnANode() {
        story("careless").withDatabase("books", "jdbc:h2:mem:").thenFails("KON-4614");
    }
}
