package kontor.node.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows that their records would refuse: those of forgotten persons, and those with values that a type cannot have. */
@Tag("slow")
class UnreadableRowsTest {
    private static final Sources CLUB = Sources.of("club", "Club")
            .type("club.Member", """
                    @Noun public record Member(String id, @Personal String email, @Personal int age, Home home, long visits) {
                        public Member {
                            if (!email.matches(".+@.+") || age < 18 || home.street().isBlank()) throw new IllegalArgumentException("no member");
                        }
                        public record Home(@Personal String street, String town) {
                            public Home { Objects.requireNonNull(street); }
                        }
                        @Verb(reply = Told.class) public record Ask(String id) {}
                        @Verb(reply = Told.class) public record Join(String id, @Personal int age) {
                            public Join { if (age < 18) throw new IllegalArgumentException("too young"); }
                        }
                        public record Told(String text) {}
                    }""")
            .type("club.Seen", "@Noun public record Seen(String id) {}")
            .type("club.Club", """
                    public final class Club implements Business {
                        final Rule ask = on($.Member.ask, ask -> {
                            each($.Member, where($.Member.visits.is(0L)), member -> db.upsert($.Seen, new Seen("each-" + member.id())));
                            var updated = db.update($.Member, ask.id(), $.Member.visits.plus(1L));
                            return new Member.Told(db.list($.Member).size() + " " + db.get($.Member, ask.id()).equals(updated) + " " + updated);
                        }).retry(Retry.never());
                        final Rule join = on($.Member.join, join -> new Member.Told("in")).retry(Retry.never());
                        final Rule visited = on($.Member.visits.reaches(1L), member -> { db.upsert($.Seen, new Seen("visit-" + member.id())); })
                                .when(member -> member.home().town().equals("Bern")).concurrency(1, member -> member.id());
                    }""");

    private static final Sources SHOP =
            Sources.of("shop", "Shop").type("shop.Price", """
                    @Noun public record Price(String id, Object currency, java.time.YearMonth month, java.time.OffsetTime opens) {
                        @Verb(reply = Told.class) public record Ask(String id) {}
                        public record Told(String text) {}
                    }""").type("shop.Shop", """
                    public final class Shop implements Business {
                        final Rule ask = on($.Price.ask, ask -> new Price.Told(db.list($.Price).size() + " prices")).retry(Retry.never());
                    }""");

    @TempDir
    Path folder;

    private static JsonNode ended(Operator operator, String type, String data, String state) {
        return operator.awaitState(operator.send(type, data), state);
    }

    @Test
    void aForgottenRowIsReadEverywhereWithoutItsChecksWhichHoldForAllElse() throws IOException, InterruptedException {
        try (var stage = new Stage(folder, CLUB)) {
            var operator = stage.operator();
            var member = "{'id':'%s','email':'%s','age':30,'home':{'street':'Main','town':'Bern'},'visits':0}";
            operator.write("POST", "/db/Member", member.formatted("ann", "ann@example.com"));
            operator.write("POST", "/db/Member", member.formatted("bob", "bob@example.com"));
            operator.write("POST", "/db/Member/bob/forget", "");

            assertThat(ended(operator, "Member.ask", "{'id':'bob'}", "completed")
                            .toString())
                    .contains("2 true Member[id=bob, email=null, age=0, home=Home[street=null, town=Bern], visits=1]");
            Operator.await(
                    () -> operator.count("Seen", "{'id':{'$in':['each-bob','visit-bob']}}"), count -> count == 2);

            assertThat(ended(operator, "Member.join", "{'id':'cy','age':0}", "failed")
                            .toString())
                    .contains("too young");
            operator.write(
                    "POST", "/db/Member", member.formatted("dee", "no address").replace("'visits':0", "'visits':5"));
            assertThat(ended(operator, "Member.ask", "{'id':'ann'}", "failed").toString())
                    .contains("KON-1422", "the stored Member 'dee' cannot be read", "no member");
        }
    }

    @Test
    void aValueThatWasStoredUncheckedIsReportedNamedAndCanBeCorrected() throws IOException, InterruptedException {
        try (var stage = new Stage(folder, SHOP)) {
            var operator = stage.operator();
            var price = "{'id':'%s','currency':'%s','month':'%s','opens':'%s'}";
            operator.write("POST", "/db/Price", price.formatted("old", "Franken", "2026-11", "09:00+02:00"));

            var report = stage.deploy(SHOP.edit("Object currency", "Currency currency"));
            assertThat(report.toString()).contains("currency", "has a value that its type cannot have");
            assertThat(operator.call("POST", "/db/Price", price.formatted("new", "Franken", "2026-02", "08:00Z"))
                            .toString())
                    .contains("KON-1422", "expected a currency as CHF");
            assertThat(operator.call("PATCH", "/db/Price/old", "{'currency':'Taler'}")
                            .path("status")
                            .asInt())
                    .isEqualTo(422);
            operator.write("POST", "/db/Price", price.formatted("new", "CHF", "2026-02", "08:00Z"));
            var failed = ended(operator, "Price.ask", "{'id':'a'}", "failed");
            assertThat(failed.toString()).contains("the stored Price 'old' cannot be read at /currency", "PATCH");

            operator.write("PATCH", "/db/Price/old", "{'currency':'CHF'}");
            var run = failed.get("id").asText();
            operator.write("POST", "/runs/" + run + "/retry", "");
            assertThat(operator.awaitState(run, "completed").toString()).contains("2 prices");
            assertThat(List.of(
                            operator.get("/db/Price?sort=month")
                                    .at("/items/0/id")
                                    .asText(),
                            operator.get("/db/Price?sort=opens")
                                    .at("/items/0/id")
                                    .asText()))
                    .containsExactly("new", "old");
        }
    }

    @Test
    void aTextCannotBecomeACurrencyWhileARowHasAnother() throws IOException, InterruptedException {
        var texts = SHOP.edit("Object currency", "String currency");
        try (var stage = new Stage(folder, texts)) {
            stage.operator()
                    .write("POST", "/db/Price", "{'id':'p','currency':'Franken','month':'2026-11','opens':'09:00Z'}");

            assertThatThrownBy(() -> stage.deploy(texts.edit("String currency", "Currency currency")))
                    .hasMessageContaining("has a value that its type cannot have");
        }
    }
}
