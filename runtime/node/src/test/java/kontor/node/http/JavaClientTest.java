package kontor.node.http;

import static kontor.sdk.Do.where;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kontor.client.CallFailedException;
import kontor.client.CallFailedException.Problem;
import kontor.client.KontorClient;
import kontor.examples.saas.AcmeAnalytics;
import kontor.examples.vocabulary.$;
import kontor.examples.vocabulary.Account;
import kontor.examples.vocabulary.Customer;
import kontor.kernel.model.Json;
import kontor.node.Patience;
import kontor.node.TestNode;
import kontor.node.access.Caller;
import kontor.sdk.Ref;
import kontor.sdk.StoredFile;
import kontor.sdk.builtin.Task;
import kontor.sdk.words.Command;
import kontor.sdk.words.Sort;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Java client against a real node, with the records and the {@code $} of the examples. */
@Tag("slow")
class JavaClientTest {
    private static final String KEY = "0123456789abcdef0123456789abcdef";

    private static TestNode node;
    private static Caller root;
    private static KontorClient client;

    record Everything(
            BigDecimal price,
            long large,
            Account.Status status,
            Map<Account.Status, Integer> byStatus,
            Ref<Account> account,
            List<Ref<Customer>> customers,
            Instant at,
            LocalDate day,
            ZonedDateTime zoned,
            Duration length,
            Currency currency,
            StoredFile file,
            boolean isOpen,
            String none) {
        public boolean isOverdue() {
            return true;
        }
    }

    @BeforeAll
    static void start() {
        node = TestNode.start(null, Map.of("KONTOR_HTTP_KEYS", "root=" + KEY), AcmeAnalytics.class);
        root = new Caller(node.url(), KEY);
        client = KontorClient.at(node.url()).key(KEY).patience(Patience.USUAL).build();
    }

    @AfterAll
    static void stop() {
        client.close();
        node.close();
    }

    private static HttpServer server() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        return server;
    }

    private static KontorClient clientOf(HttpServer server) {
        return KontorClient.at("http://127.0.0.1:" + server.getAddress().getPort())
                .patience(Patience.USUAL)
                .build();
    }

    @Test
    void aVerbIsSentOnceForAKeyAndItsEntityIsReadWhateverItsId() {
        var ada = new Customer("a/b c+ü?#%", "ada@example.com", "Ada", null);

        assertThat(client.send($.Customer.signup, ada, "Müller 1").duplicate()).isFalse();
        assertThat(client.send($.Customer.signup, ada, "Müller 1").duplicate()).isTrue();

        Caller.await(() -> client.find($.Account, ada.email()).isPresent());
        root.post("/db/Customer", Json.text(Json.of(ada)));
        assertThat(client.get($.Customer, ada.id())).isEqualTo(ada);
        assertThat(client.row($.Customer, ada.id()).version()).isEqualTo(1);
        assertThat(client.find($.Customer, "count")).isEmpty();
        var other = new Customer("eve", "eve@example.com", null, null);
        assertThat(failure(() -> client.send($.Customer.signup, other, "Müller 1"))
                        .code())
                .isEqualTo("KON-1409");
    }

    @Test
    void aClientLearnsFromANodeThatItOwnsASubject() throws IOException {
        // It answers 404 to everything, which is no reason to try the next address.
        var other = server();
        var olga = new Customer("olga", "olga@example.com", "Olga", null);
        var builder = KontorClient.at("http://127.0.0.1:" + other.getAddress().getPort(), node.url())
                .key(KEY)
                .patience(Patience.USUAL);
        try (var plain = builder.build();
                var direct = builder.sendToOwners(true).build()) {
            assertThat(failure(() -> plain.send($.Customer.signup, olga))).isNotNull();

            Caller.await(() -> failure(() -> direct.send($.Customer.signup, olga)) == null);

            Caller.await(() -> client.find($.Account, olga.email()).isPresent());
        } finally {
            other.stop(0);
        }
    }

    @Test
    void conditionsAndOrdersAreThoseOfTheRules() {
        for (int i = 0; i < 5; i++) {
            root.post("/db/Account", "{'id':'w%d','customer':'w+','status':'active','credits':%d}".formatted(i, i));
        }
        var mine = $.Account.customer.is("w+").and($.Account.status.is(Account.Status.ACTIVE));
        var chain = IntStream.range(2, 80)
                .mapToObj(i -> $.Account.credits.is((long) i))
                .reduce($.Account.email.not(null), (a, b) -> a.or(b));

        assertThat(client.count($.Account, where(mine, chain))).isEqualTo(3);
        assertThat(client.list($.Account, where(mine), $.Account.credits.descending(), 2))
                .map(Account::id)
                .containsExactly("w4", "w3");
        assertThat(client.stream($.Account, where(mine, chain.negated())))
                .map(Account::id)
                .containsExactly("w0", "w1");
    }

    private static CallFailedException failure(Runnable call) {
        return catchThrowableOfType(CallFailedException.class, call::run);
    }

    @Test
    void refusalsHaveTheirCodesAndFields() {
        var invalid = failure(() -> client.send($.Customer.signup, new Customer("x", null, null, null)));
        assertThat(invalid.code()).isEqualTo("KON-1422");
        assertThat(invalid.problems()).map(Problem::pointer).containsExactly("/email");
        assertThat(invalid.isUndecided()).isFalse();
        assertThat(failure(() -> client.get($.Account, "nobody")).code()).isEqualTo("KON-1404");
        assertThat(failure(() -> client.ask($.Task.complete, new Task.Complete("none", "approved", null)))
                        .status())
                .isEqualTo(404);
        try (var stranger = KontorClient.at(node.url()).build()) {
            assertThat(failure(() -> stranger.find($.Account, "a")).status()).isEqualTo(401);
        }
    }

    @Test
    void aCommandWhoseAnswersAreLostTakesEffectOnce() throws IOException {
        var proxy = server();
        var attempts = new AtomicInteger();
        proxy.createContext("/", exchange -> {
            var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            var key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
            var answer = root.post(exchange.getRequestURI().getPath(), body, "Idempotency-Key", key);
            if (attempts.incrementAndGet() > 2) {
                exchange.sendResponseHeaders(answer.status(), 0);
                exchange.getResponseBody().write(answer.text().getBytes(StandardCharsets.UTF_8));
            }
            exchange.close();
        });
        try (var unlucky = clientOf(proxy)) {
            var create = Json.as(Json.parse("{\"account\":\"lost\",\"amount\":9.50}"), $.Invoice.create.payload());

            var invoice = unlucky.ask($.Invoice.create, create);

            assertThat(attempts).hasValue(3);
            assertThat(invoice.amount()).isEqualTo("9.50");
            assertThat(client.stream($.Invoice, where($.Invoice.account.is("lost"))))
                    .containsExactly(invoice);
        } finally {
            proxy.stop(0);
        }
    }

    @Test
    void theClientWritesAndReadsARecordAsANodeDoes() throws IOException {
        var everything = new Everything(
                new BigDecimal("9007199254740993.10"),
                Long.MAX_VALUE,
                Account.Status.TRIAL,
                Map.of(Account.Status.ACTIVE, 1),
                Ref.to(Account.class, "a"),
                List.of(Ref.to(Customer.class, "c")),
                Instant.parse("2026-11-01T09:00:00.123Z"),
                LocalDate.of(2026, 11, 1),
                ZonedDateTime.parse("2026-11-02T09:00:00+01:00[Europe/Berlin]"),
                Duration.ofMinutes(90),
                Currency.getInstance("CHF"),
                StoredFile.withId("file_" + "0".repeat(32)),
                true,
                null);
        var nodes = Json.text(Json.of(everything));
        var echo = server();
        echo.createContext("/", exchange -> {
            var same = nodes.equals(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody()
                    .write(("{\"result\":" + (same ? nodes : "[]") + "}").getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        try (var echoed = clientOf(echo)) {
            assertThat(echoed.ask(new Command<>("A.b", Everything.class, Everything.class), everything))
                    .isEqualTo(everything);
        } finally {
            echo.stop(0);
        }
    }

    @Test
    void aConditionWithTenThousandIdsIsListedSortedAndCounted() {
        var ids = IntStream.range(0, 10_000)
                .mapToObj(i -> new UUID(49, i).toString())
                .toList();
        for (int i = 0; i < 3; i++) {
            root.post(
                    "/db/Account",
                    "{'id':'%s','customer':'many','status':'active','credits':%d}".formatted(ids.get(i * 4_000), i));
        }
        var among = where($.Account.id.in(ids));

        assertThat(client.count($.Account, among)).isEqualTo(3);
        assertThat(client.stream($.Account, among)).hasSize(3);
        assertThat(client.list($.Account, among, new Sort<>("credits", true), 2))
                .extracting(Account::id)
                .containsExactly(ids.get(8_000), ids.get(4_000));
    }
}
