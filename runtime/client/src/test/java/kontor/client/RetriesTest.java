package kontor.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.sdk.Do.where;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import kontor.sdk.words.Command;
import kontor.sdk.words.Noun;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A call is repeated unchanged until an answer decides it, against a server that answers by a script. */
class RetriesTest {
    record Ping(String id) {}

    private static final Command<Ping, Ping> PING = new Command<>("Ping.ping", Ping.class, Ping.class);
    private static final HttpHandler PONG = answer(200, "{'result':{'id':'pong','later':1}}");
    private static final HttpHandler DROP = HttpExchange::close;
    private static final HttpHandler HALF = exchange -> {
        exchange.sendResponseHeaders(200, 100);
        exchange.getResponseBody().write('{');
        exchange.getResponseBody().flush();
    };

    private final Queue<HttpHandler> script = new ConcurrentLinkedQueue<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String url = "http://127.0.0.1:" + server.getAddress().getPort();
    private final KontorClient client =
            KontorClient.at(url + "/").key(" secret\n").build();

    RetriesTest() throws IOException {
        server.createContext("/", exchange -> {
            var headers = exchange.getRequestHeaders();
            requests.add(String.join(
                    " ",
                    exchange.getRequestURI().toString(),
                    headers.getFirst("Authorization"),
                    headers.getFirst("Idempotency-Key"),
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
            script.remove().handle(exchange);
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
        client.close();
    }

    private static HttpHandler answer(int status, String body, String... retryAfter) {
        return exchange -> {
            List.of(retryAfter).forEach(value -> exchange.getResponseHeaders().add("Retry-After", value));
            var bytes = body.replace('\'', '"').getBytes(UTF_8);
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        };
    }

    private CallFailedException failure(KontorClient caller, HttpHandler... answers) {
        script.addAll(List.of(answers));
        return catchThrowableOfType(CallFailedException.class, () -> caller.ask(PING, new Ping("a"), "Müller 1"));
    }

    @Test
    void everyAttemptOfACallIsTheSameRequestAndEachCallHasAKeyOfItsOwn() {
        script.addAll(List.of(DROP, answer(502, "<html>"), answer(500, "{'code':'KON-1500'}"), answer(202, "{}")));
        script.addAll(List.of(PONG, PONG));

        assertThat(client.ask(PING, new Ping("a"))).isEqualTo(new Ping("pong"));
        assertThat(requests).hasSize(5).containsOnly(requests.getFirst());
        assertThat(requests.getFirst())
                .startsWith("/verbs/Ping.ping Bearer secret ")
                .endsWith("{\"id\":\"a\"}");

        client.ask(PING, new Ping("a"));
        assertThat(requests.getLast()).isNotEqualTo(requests.getFirst());
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 503})
    void theNextAttemptWaitsAsLongAsTheNodeAsks(int status) {
        script.addAll(List.of(answer(status, "{}", "1"), PONG));
        long start = System.nanoTime();

        client.ask(PING, new Ping("a"));

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"3600", "Fri, 31 Dec 2100 23:59:59 GMT"})
    void aPauseBeyondThePatienceEndsTheCallAtOnce(String retryAfter) {
        var failure = failure(client, answer(429, "{'code':'KON-1429','detail':'slow down'}", retryAfter));

        assertThat(failure).hasMessageContainingAll("KON-1429 slow down", "'Müller 1'");
        assertThat(failure.code()).isEqualTo("KON-1885");
        assertThat(failure.status()).isEqualTo(429);
        assertThat(requests).singleElement().asString().contains("M%C3%BCller%201");
    }

    @Test
    void anAnswerThatStopsHalfwayIsUndecided() {
        try (var hasty = KontorClient.at(url).patience(Duration.ofMillis(500)).build()) {
            var failure = failure(hasty, HALF);

            assertThat(failure.code()).isEqualTo("KON-1885");
            assertThat(failure.isUndecided()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            one-key             | another-key         | 0
            {"sub":"a"}         | {"sub":"b"}         | 0
            {"sub":"a","org":1} | {"sub":"a","org":2} | 0
            {"sub":"a","exp":1} | {"exp":2,"sub":"a"} | 1
            """)
    void aMessageIsRepeatedOnlyAsTheSameCaller(String first, String second, int used) {
        var tokens = Stream.of(first, second)
                .map(one -> one.startsWith("{")
                        ? "e30." + Base64.getUrlEncoder().encodeToString(one.getBytes(UTF_8)) + "."
                        : one)
                .toList();
        script.addAll(List.of(DROP, PONG));
        try (var changing = KontorClient.at(url).token(tokens.iterator()::next).build()) {
            changing.ask(PING, new Ping("a"));
        }

        assertThat(requests.getLast()).contains("Bearer " + tokens.get(used) + " ");
    }

    @Test
    void theNextNodeIsTriedAndKept() {
        script.addAll(List.of(DROP, PONG, PONG));
        try (var both = KontorClient.at(url + "/one", url + "/two").build()) {
            both.ask(PING, new Ping("a"));
            both.ask(PING, new Ping("a"));
        }

        assertThat(requests).map(request -> request.substring(1, 4)).containsExactly("one", "two", "two");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    409 | {'code':'KON-2001'}                    | KON-2001 | false
                    401 | {'code':'KON-1401'}                    | KON-1401 | true
                    422 | {'code':'KON-1422'}                    | KON-1422 | true
                    200 | {'runs':[{'error':{'code':'KON-5001'}}]} | KON-5001 | false
                    200 | {'result':{'id':[]}}                   | KON-1886 | false
                    200 | <html>                                 | KON-1886 | true
                    301 | moved                                  | KON-1886 | true
                    """)
    void anyOtherAnswerAfterALostOneEndsTheCall(int status, String body, String code, boolean undecided) {
        var failure = failure(client, DROP, answer(status, body));

        assertThat(failure.code()).isEqualTo(code);
        assertThat(failure.isUndecided()).isEqualTo(undecided);
        assertThat(requests).hasSize(2);
    }

    @Test
    void anInterruptEndsTheCallAndStaysSet() {
        var caller = Thread.currentThread();

        assertThat(failure(client, _ -> caller.interrupt())).hasMessageContaining("interrupted");
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void aStreamFollowsTheCursorThroughEmptyAndFailedPages() {
        script.addAll(List.of(
                answer(200, "{'items':[{'state':{'id':'a'}}],'cursor':'1'}"),
                answer(200, "{'items':[],'cursor':'2'}"),
                answer(503, "{}"),
                answer(200, "{'items':[{'state':{'id':'b'}}],'cursor':null}")));

        var pings = client.stream(new Noun<>("Ping", Ping.class), where());
        assertThat(requests).isEmpty();

        assertThat(pings).containsExactly(new Ping("a"), new Ping("b"));
        assertThat(requests.getLast()).contains("&cursor=2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost:8080", "", "http://ada:secret@localhost", "http://localhost/?a=1"})
    void anAddressThatIsNoneIsRefusedBeforeAnyCall(String address) {
        assertThatThrownBy(() -> KontorClient.at(address))
                .hasMessageContaining("http://localhost:8080")
                .hasMessageNotContaining("secret");
    }
}
