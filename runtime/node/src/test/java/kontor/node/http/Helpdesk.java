package kontor.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import kontor.node.TestNode;
import kontor.node.access.Caller;
import kontor.node.access.Office;
import kontor.node.change.Sources;

/** A closed node of a club that bills its customers, with the people who answer their questions. */
public record Helpdesk(TestNode node, Caller root) implements AutoCloseable {
    private static final String KEY = "0123456789abcdef0123456789abcdef";

    private static final Sources SOURCES = Sources.of("tea", "TeaClub")
            .type("tea.Customer", """
                    @Noun
                    public record Customer(String id, @Personal @Unique String email, @Personal String name,
                            @Unique @Nullable Long card, @Nullable String region) {
                        @Verb public record Greet(@Subject String id, String text) {}
                        @Verb public record Ban(@Subject String id) {}
                    }
                    """)
            .type("tea.Membership", """
                    @Noun
                    public record Membership(String id, @Indexed Ref<Customer> member, String plan) {
                        @Verb public record Pause(@Subject String id) {}
                    }
                    """)
            .type("tea.Parcel", "@Noun public record Parcel(String id, @Indexed String customerId) {}")
            .type("tea.Review", "@Noun public record Review(String id, Ref<Customer> author) {}")
            .type("tea.Sample", "@Noun public record Sample(String id, @Indexed long customerId) {}")
            .type("tea.Supplier", "@Noun public record Supplier(String id, @Indexed String email) {}")
            .type("tea.TeaClub", """
                    import kontor.sdk.builtin.Invoice;
                    import kontor.sdk.builtin.Payment;

                    public final class TeaClub implements Business {
                        final Policy north = Policy.forRole("north")
                                .reads($.Customer, where($.Customer.region.is("north"))).only($.Customer.name, $.Customer.region)
                                .reads($.Membership, where($.Membership.plan.is("green")));
                        final Policy tea = Policy.forRole("tea")
                                .reads($.Membership, where($.Membership.plan.is("green")))
                                .sends($.Membership.pause).aboutReadable($.Membership);

                        final Rule bill = on($.Membership.created, membership -> {
                            var customer = membership.member().get();
                            for (int month = 1; month <= 2; month++) {
                                var invoice = send($.Invoice.create, Invoice.Create.of(customer.id(), "EUR",
                                        List.of(Invoice.Item.of("Tea box " + month, 1, money("30")))));
                                send($.Payment.charge, new Payment.Charge(invoice.id()));
                                send(Mail.text(customer.email(), "Your tea is on its way", "Enjoy it."));
                                sleep(days(2));
                            }
                        });
                        final Rule greet = on($.Customer.greet, greeting -> {
                            var mail = Mail.text(db.get($.Customer, greeting.id()).email(), greeting.text(), "Hello.");
                            send($.Email.send, mail, in(days(1)));
                            send($.Customer.ban, new Customer.Ban(greeting.id()), in(days(3)));
                            send($.Customer.ban, new Customer.Ban("somebody"), in(days(3)));
                        });
                        final Rule moderate = on($.Review.created, review -> {
                            send($.Customer.ban, new Customer.Ban(review.author().id()), in(days(5)));
                        });
                        final Rule ban = on($.Customer.ban, ban -> {});
                        final Rule pause = on($.Membership.pause, pause -> {});
                    }
                    """);

    public static Helpdesk start(Path folder) throws Exception {
        var node =
                TestNode.start(folder.resolve("data"), Map.of("KONTOR_HTTP_KEYS", "root=" + KEY), SOURCES.jar(folder));
        return new Helpdesk(node, new Caller(node.url(), KEY));
    }

    /** Returns a caller with a new key that has these roles. */
    public Caller with(String... roles) {
        var key = "{'name':'%s','roles':['%s']}".formatted(Office.fresh("key"), String.join("','", roles));
        return root.with(root.post("/keys", key).at("/key"));
    }

    public void create(String noun, String members) {
        var answer = root.post("/db/" + noun, "{" + members + "}");
        assertThat(answer.status()).as(answer.text()).isEqualTo(201);
    }

    /** Creates a customer who has paid the first of two boxes, and has had a mail about it. */
    public void member(String id, String email, String name) {
        create("Customer", "'id':'%s','email':'%s','name':'%s','region':'north'".formatted(id, email, name));
        create("Membership", "'id':'m-%1$s','member':'%1$s','plan':'black'".formatted(id));
        Caller.await(() ->
                root.get("/runs?state=sleeping&subject=m-" + id).each("id").size() == 1
                        && root.get("/db/Delivery?sort=-createdAt&limit=5")
                                .text()
                                .contains(email));
    }

    @Override
    public void close() {
        node.close();
    }
}
