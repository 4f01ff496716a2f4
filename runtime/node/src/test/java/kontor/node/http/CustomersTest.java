package kontor.node.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import kontor.node.TestNode;
import kontor.node.http.Client.Answer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Customers' browsers at {@code /api}: allowed origins, public paths, and the limit for callers without an account. */
@Tag("slow")
class CustomersTest {
    private static final String KEY = "k".repeat(32);
    private static final String SHOP = "Origin: https://shop.example";
    private static final String ALLOWED = "access-control-allow-origin";
    private static final int PER_MINUTE = 2;

    private static TestNode running;
    private static Client node;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        running = Storefront.start(folder, """
                api.origins = ["HTTPS://Shop.example:443/"]
                api.public-paths = ["GET /products/*", "POST /orders", "/pages/**"]
                limits.anonymous-per-minute = %d
                proxies = 1
                """.formatted(PER_MINUTE), Map.of("KONTOR_HTTP_KEYS", "ops=" + KEY));
        node = new Client(running.url());
    }

    @AfterAll
    static void stop() {
        running.close();
    }

    private static String stranger() {
        return "X-Forwarded-For: " + Client.fresh("address");
    }

    private static Answer preflight(String path, String origin) {
        return node.send(
                "OPTIONS",
                path,
                null,
                origin,
                "Access-Control-Request-Method: PUT",
                "Access-Control-Request-Headers: authorization,content-type");
    }

    @Test
    void anAllowedPageMayAskWithoutAToken() {
        var answer = preflight("/api/account", SHOP);

        assertThat(answer.status()).isEqualTo(204);
        assertThat(answer.header(ALLOWED)).isEqualTo("https://shop.example");
        assertThat(answer.header("access-control-allow-methods")).isEqualTo("PUT");
        assertThat(answer.header("access-control-allow-headers")).isEqualTo("authorization,content-type");
        assertThat(answer.header("vary")).isEqualTo("Origin");
        assertThat(answer.headers().firstValue("access-control-allow-credentials"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "/api/products/1, https://shop.example.net, 403",
        "/api/products/1, http://shop.example, 403",
        "/api/products/1, null, 403",
        "/db/Task, https://shop.example, 401",
        "/events, https://shop.example, 401"
    })
    void noOtherPageAndNoOtherRouteIsShared(String path, String origin, int status) {
        var answer = preflight(path, "Origin: " + origin);

        assertThat(answer.status()).isEqualTo(status);
        assertThat(answer.headers().firstValue(ALLOWED)).isEmpty();
        assertThat(node.get(path, "Origin: " + origin, stranger()).headers().firstValue(ALLOWED))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /api/products/7, 200",
        "HEAD, /api/products/7/, 200",
        "POST, /api/orders, 200",
        "DELETE, /api/pages, 200",
        "GET, /api/pages/a/b?c=d, 200",
        "POST, /api/products/7, 401",
        "GET, /api/products, 401",
        "GET, /api/products/7/cost, 401",
        "GET, /api/products/7%2Fcost, 401",
        "GET, /api/pages/%2E%2E/account, 401",
        "GET, /api/pagesx, 401",
        "GET, /api/orders, 401"
    })
    void onlyTheNamedPathsArePublicAndAPageCanReadEachAnswer(String method, String path, int status) {
        var answer = node.send(method, path, null, SHOP, stranger());

        assertThat(answer.status()).isEqualTo(status);
        assertThat(answer.header(ALLOWED)).isEqualTo("https://shop.example");
    }

    @Test
    void aRetryWithoutATokenIsOneCall() {
        var key = "Idempotency-Key: " + Client.fresh("order");

        assertThat(node.post("/api/orders", "{\"n\":1}", key, stranger()).text())
                .isEqualTo("POST /orders by null");
        assertThat(node.post("/api/orders", "{\"n\":1}", key, stranger()).status())
                .isEqualTo(200);
        assertThat(node.post("/api/orders", "{\"n\":2}", key, stranger()).status())
                .isEqualTo(409);
    }

    @Test
    void anAddressWithoutAnAccountIsLimitedWhateverItClaims() {
        var made = node.post(
                "/events",
                "{\"type\":\"API.generateKey\",\"data\":{\"account\":\"ada\"}}",
                "Prefer: wait=60",
                "Authorization: Bearer " + KEY);
        var refusal = Stream.iterate(1, i -> i + 1)
                .limit(100)
                .map(i -> node.get(
                        "/api/products/7",
                        SHOP,
                        "Authorization: Bearer wrong-" + i,
                        "X-Forwarded-For: 198.51.100." + i + ", [2001:db8::" + i + "]:" + i))
                .filter(answer -> answer.status() == 429)
                .findFirst()
                .orElseThrow();

        assertThat(refusal.at("/detail"))
                .contains("more than " + PER_MINUTE, "try again in " + refusal.header("retry-after") + " s");
        assertThat(refusal.header(ALLOWED)).isEqualTo("https://shop.example");
        assertThat(node.get("/api/products/7", stranger()).status()).isEqualTo(200);
        assertThat(node.get(
                                "/api/products/7",
                                "Authorization: Bearer " + made.at("/result/key"),
                                "X-Forwarded-For: 2001:db8::1")
                        .text())
                .endsWith("by ada");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            api.origins = ["shop.example"]; a scheme and a whole host name
            api.origins = ["https://*.example"]; a scheme and a whole host name
            api.origins = ["https://shop.example/cart"]; without a path
            api.public-paths = ["/api/products"]; the path without /api
            api.public-paths = ["products"]; expected a path
            api.public-paths = ["/products*"]; whole segments
            api.public-paths = ["/products/{id}"]; whole segments
            public-url = "kontor.example"; expected a URL
            """)
    void anEntryThatCouldNeverMatchIsRefusedAtTheStart(String key, String message, @TempDir Path folder) {
        assertThatThrownBy(() -> Storefront.start(folder, key, Map.of())).hasMessageContaining(message);
    }
}
