package kontor.node.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import kontor.node.TestNode;
import kontor.node.access.Caller;
import kontor.node.access.IdentityProvider;
import kontor.node.change.Sources;

/** A node of a platform for many organisers, whose staff and buyers see only their own rows. */
public final class Ticketing implements AutoCloseable {
    public static final String ROOT = "0123456789abcdef0123456789abcdef";

    public static final Sources SOURCES = Sources.of("tickets", "Tickets")
            .type("tickets.Organiser", "@Noun public record Organiser(String id, @Personal @Nullable String name) {}")
            .type(
                    "tickets.Buyer",
                    "@Noun public record Buyer(String id, @Personal @Nullable String email, @Nullable String nick, long credit,"
                            + " @Personal @Nullable StoredFile photo) {}")
            .type(
                    "tickets.Venue",
                    "@Noun public record Venue(String id, @Indexed String organiser, @Searchable String name, @Nullable List<String> guests) {}")
            .type(
                    "tickets.Scan",
                    "@Noun(fact = true) public record Scan(String id, @Indexed String organiser, String gate) {}")
            .type("tickets.Show", """
                    @Noun
                    public record Show(String id, @Indexed Ref<Organiser> organiser, String title, @Indexed boolean published,
                            @AtLeast(0) long left, @Nullable Long margin, @Personal(of = "organiser") @Nullable String notes,
                            @Unique @Nullable String slug, @Nullable Ref<Venue> venue, @Nullable StoredFile poster,
                            @Nullable StoredFile contract) {
                        @Verb(reply = Show.class) public record Cancel(String id) {}
                        @Verb(reply = Show.class) public record Like(String id) {}
                        @Verb(reply = Summary.class) public record Sum(String id) {}
                        public record Summary(List<Show> shows) {}
                    }
                    """)
            .type("tickets.Booking", """
                    @Noun
                    public record Booking(String id, @Indexed Ref<Buyer> buyer, @Indexed String organiser, Ref<Show> show, long seats,
                            @Personal(of = "buyer") @Nullable String address) {
                        @Verb(reply = Booking.class) public record Hold(String id, Ref<Show> show, Ref<Buyer> buyer, long seats) {}
                        @Verb(action = true) public record Drop(String id) {}
                    }
                    """)
            .type("tickets.Tickets", """
                    public final class Tickets implements Business {
                        final Policy buyers = Policy.forRole("buyer")
                                .reads($.Booking).whose($.Booking.buyer, "sub")
                                .reads($.Buyer).whose($.Buyer.id, "sub")
                                .writes($.Buyer).whose($.Buyer.id, "sub").only($.Buyer.nick, $.Buyer.email, $.Buyer.photo)
                                .reads($.Venue).whose($.Venue.guests, "sub").only($.Venue.guests)
                                .sends($.Booking.hold).fixing("buyer", "sub")
                                .sends($.Booking.drop)
                                .sends($.Show.sum);

                        final Policy staff = Policy.forRole("staff")
                                .reads($.Booking).whose($.Booking.organiser, "org")
                                .writes($.Show).whose($.Show.organiser, "org")
                                .writes($.Venue).whose($.Venue.organiser, "org")
                                .writes($.Scan).whose($.Scan.organiser, "org")
                                .reads($.Task).whose($.Task.assignee, "email")
                                .sends($.Task.complete).about($.Task)
                                .sends($.Show.cancel).about($.Show)
                                .sends($.Show.sum);

                        final Policy visitors = Policy.forAnyone()
                                .reads($.Show, where($.Show.published.is(true))).only($.Show.title, $.Show.left, $.Show.poster)
                                .sends($.Show.like).about($.Show);

                        final Rule hold = on($.Booking.hold, wish -> {
                            if (wish.seats() < 1) {
                                throw refuse("an order has at least one seat");
                            }
                            var show = db.update($.Show, wish.show().id(), $.Show.left.minus(wish.seats()));
                            return db.create($.Booking, new Booking(wish.id(), wish.buyer(), show.organiser().id(), wish.show(), wish.seats(), null));
                        });

                        final Rule drop = on($.Booking.drop, wish -> db.find($.Booking, wish.id()).ifPresent(_ -> db.delete($.Booking, wish.id())));

                        final Rule cancel = on($.Show.cancel, wish -> db.update($.Show, wish.id(), $.Show.published.to(false)));

                        final Rule like = on($.Show.like, wish -> db.get($.Show, wish.id()));

                        final Rule sum = on($.Show.sum, wish -> new Show.Summary(db.find($.Show, wish.id()).stream().toList()));
                        // More members.
                    }
                    """);

    private static final AtomicLong NAMES = new AtomicLong();

    private final TestNode node;

    /** Starts a closed node with further settings. */
    public Ticketing(Path folder, Sources sources, String settings, Map<String, String> variables) throws IOException {
        var conf = Files.writeString(
                Files.createDirectories(folder).resolve("kontor.conf"), "kontor.shards = 4\n" + settings);
        var environment = new HashMap<>(Map.of("KONTOR_CONF", conf.toString(), "KONTOR_HTTP_KEYS", "root=" + ROOT));
        environment.putAll(variables);
        node = TestNode.start(folder.resolve("data"), environment, sources.jar(folder));
    }

    public Ticketing(Path folder, Sources sources, String settings) throws IOException {
        this(folder, sources, settings, Map.of());
    }

    /** Returns the sources with further members of the business. */
    public static Sources with(String members) {
        return SOURCES.edit("// More members.", members);
    }

    public static String fresh(String prefix) {
        return prefix + NAMES.incrementAndGet();
    }

    /** Returns the query of a condition that is written with single quotes. */
    public static String where(String condition) {
        return "?where=" + URLEncoder.encode(condition.replace('\'', '"'), StandardCharsets.UTF_8);
    }

    public TestNode node() {
        return node;
    }

    public Caller root() {
        return new Caller(node.url(), ROOT);
    }

    /** Returns a user of a provider, who has signed in with OpenID Connect. */
    public Caller signIn(IdentityProvider provider, String user) {
        var start = anyone().post("/auth/start", "{'redirect':'http://localhost/'}");
        var code = provider.login(user, URI.create(start.at("/url")).getRawQuery());
        var answer = anyone().post(
                        "/auth/finish",
                        "{'code':'%s','verifier':'%s','redirect':'http://localhost/'}"
                                .formatted(code, start.at("/verifier")));
        return root().with(answer.at("/key"));
    }

    double metric(String name) {
        return root().get("/metrics")
                .text()
                .lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                .findFirst()
                .orElseThrow();
    }

    public Caller anyone() {
        return root().with("");
    }

    public Caller key(String name, String roles, String claims) {
        var made = root().post("/keys", "{'name':'%s','roles':[%s],'claims':%s}".formatted(name, roles, claims));
        assertThat(made.status()).as(made.text()).isEqualTo(201);
        return root().with(made.at("/key"));
    }

    public Caller staff(String organiser) {
        return key(fresh("staff"), "'staff'", "{'org':'%s','email':'%s@example.com'}".formatted(organiser, organiser));
    }

    public Caller buyer(String id) {
        return key(fresh("buyer"), "'buyer'", "{'sub':'%s'}".formatted(id));
    }

    /** Creates an entity as the administrator. */
    public void create(String noun, String state) {
        var made = root().post("/db/" + noun, state);
        assertThat(made.status()).as(made.text()).isEqualTo(201);
    }

    /** Creates a show with ten seats, and returns its id. */
    public String show(String organiser, boolean published) {
        var id = fresh("show");
        create(
                "Show",
                "{'id':'%s','organiser':'%s','title':'Night %s','published':%s,'left':10,'margin':4711}"
                        .formatted(id, organiser, id, published));
        return id;
    }

    @Override
    public void close() {
        node.close();
    }
}
