package kontor.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.node.Businesses;
import kontor.node.KontorNode;
import kontor.node.access.Caller;
import kontor.node.access.Office;
import kontor.node.change.Sources;
import kontor.node.config.NodeConfig;

/** A closed node with the nouns of a bicycle rental: references, personal fields, dates and several currencies. */
public record Rentals(KontorNode node, Caller root) implements AutoCloseable {
    private static final String KEY = "0123456789abcdef0123456789abcdef";

    private static final Sources SOURCES = Sources.of("hire", "Hire")
            .type("hire.Renter", """
                    @Noun
                    public record Renter(String id, @Personal String name, @Unique @Nullable String licence) {}
                    """)
            .type("hire.Bike", """
                    @Noun public record Bike(String id, String title) {}
                    """)
            .type("hire.Rental", """
                    @Noun
                    public record Rental(String id, Ref<Renter> by, @Nullable String bike, Status status,
                            java.time.@Nullable LocalDate from, java.time.@Nullable Instant returned,
                            @AtLeast(0) BigDecimal price, @Nullable Currency currency, @Nullable Fee deposit,
                            @Personal(of = "by") @Nullable BigDecimal damage, @Nullable Long metres,
                            @Nullable List<Extra> extras, @Nullable StoredFile photo, @Nullable String note,
                            java.time.@Nullable OffsetDateTime due) {
                        public enum Status { BOOKED, OUT, RETURNED }
                        public record Fee(BigDecimal amount, String currency) {}
                        public record Extra(Ref<Bike> spare, int days) {}
                        @Verb(reply = Quote.class) public record Ask(@Subject String id, int days) {}
                        public record Quote(BigDecimal price) {}
                    }
                    """)
            .type("hire.Hire", """
                    public final class Hire implements Business {
                        final Rule quote = on($.Rental.ask, ask -> {
                            var rental = db.get($.Rental, ask.id());
                            return new Rental.Quote(rental.price().multiply(BigDecimal.valueOf(ask.days())));
                        });
                    }
                    """);

    public static Rentals start(Path folder) throws IOException, InterruptedException {
        var config = NodeConfig.load(null, Map.of("KONTOR_HTTP_KEYS", "root=" + KEY))
                .withData(folder.resolve("data"))
                .withPort(0);
        var node = KontorNode.start(config, Businesses.load(List.of(SOURCES.jar(folder))));
        return new Rentals(node, new Caller(node.url(), KEY));
    }

    /** Returns a caller with a new key that has these roles. */
    public Caller with(String... roles) {
        var key = "{'name':'%s','roles':['%s']}".formatted(Office.fresh("key"), String.join("','", roles));
        return root.with(root.post("/keys", key).at("/key"));
    }

    /** Creates a renter, and returns the id. */
    public String renter(String name) {
        return create("Renter", "'name':'" + name + "'");
    }

    /** Creates a booked rental with further members, and returns the id. */
    public String rental(String renter, String members) {
        return create("Rental", "'by':'" + renter + "','status':'booked'," + members);
    }

    public String create(String noun, String members) {
        var answer = root.post("/db/" + noun, "{" + members + "}");
        assertThat(answer.status()).as(answer.text()).isEqualTo(201);
        return answer.at("/id");
    }

    @Override
    public void close() {
        node.close();
    }
}
