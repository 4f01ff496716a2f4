package kontor.node.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.TreeSet;
import kontor.examples.saas.AcmeAnalytics;
import kontor.node.TestNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class KeysTest {
    private static final String KEY = "0123456789abcdef0123456789abcdef";

    @Test
    void withKeysEveryCallButHealthAndTheConsolesFilesNeedsOne() {
        try (var running = TestNode.start(null, Map.of("KONTOR_HTTP_KEYS", "ops=" + KEY), AcmeAnalytics.class)) {
            var node = new Client(running.url());
            assertThat(node.get("/health/ready").status()).isEqualTo(200);
            for (var path : new String[] {"/db", "/metrics", "/openapi.json", "/rules", "/figures", "/nonsense"}) {
                assertThat(node.get(path).status()).as(path).isEqualTo(401);
            }
            for (var path : new String[] {"/", "/console/app.js", "/console/lib/preact.js"}) {
                assertThat(node.get(path).status()).as(path).isEqualTo(200);
            }
            assertThat(node.get("/db").header("www-authenticate")).startsWith("Bearer");
            assertThat(node.get("/db", "Authorization: Bearer wrong").status()).isEqualTo(401);
            assertThat(node.get("/db", "Authorization: Bearer " + KEY).status()).isEqualTo(200);
        }
    }

    @Test
    void aNodeForDevelopmentSaysWithEveryAnswerWhatItMakesUp() {
        try (var running = TestNode.start(null, Map.of("KONTOR_STRIPE_KEY", "sk_test_1"), AcmeAnalytics.class)) {
            var node = new Client(running.url());
            for (var path : new String[] {"/", "/db", "/api/report", "/nonsense"}) {
                assertThat(node.get(path).header("kontor-made-up"))
                        .as(path)
                        .isEqualTo("parcels, answers of language models");
            }
        }
        var production = Map.of("KONTOR_ENV", "production", "KONTOR_HTTP_KEYS", "ops=" + KEY);
        try (var running = TestNode.start(null, production, AcmeAnalytics.class)) {
            assertThat(new Client(running.url()).get("/").header("kontor-made-up"))
                    .isEmpty();
        }
    }

    @Test
    void aNodeForCustomersDoesNotStartWithoutAKey() {
        assertThatThrownBy(() -> TestNode.start(null, Map.of("KONTOR_ENV", "production"), AcmeAnalytics.class))
                .hasFieldOrPropertyWithValue("code", "KON-1231");
    }

    @Test
    void aWriteIsAttributedToTheHolderOfTheKey() {
        try (var running = TestNode.start(null, Map.of("KONTOR_HTTP_KEYS", "ops=" + KEY), AcmeAnalytics.class)) {
            var node = new Client(running.url());
            var key = "Authorization: Bearer " + KEY;
            node.post("/db/Account", "{\"id\":\"a\",\"status\":\"trial\"}", key);
            assertThat(node.get("/db/Account/a/history", key).at("/items/0/by")).isEqualTo("ops");
        }
    }

    @Test
    void aNodeThatOthersReachDoesNotStartWithoutAKey() {
        assertThatThrownBy(() -> TestNode.start(null, Map.of("KONTOR_HTTP_HOST", "0.0.0.0"), AcmeAnalytics.class))
                .hasMessageContaining("no key is configured");
    }

    @Test
    void addressesFollowTheProxyThatHasPutTheNodeAtAPath() {
        try (var running = TestNode.start(null, Map.of("KONTOR_HTTP_KEYS", "ops=" + KEY), AcmeAnalytics.class)) {
            var node = new Client(running.url());
            var headers = new String[] {"Authorization: Bearer " + KEY, "X-Forwarded-Prefix: /kontor/"};
            var made = node.post("/db/Account", "{\"id\":\"a\",\"status\":\"trial\"}", headers);
            assertThat(made.header("location")).isEqualTo("/kontor/db/Account/id/a");
            assertThat(node.get("/openapi.json", headers).at("/servers/0/url")).isEqualTo("/kontor");
        }
    }

    @Test
    void theSameIdempotencyKeyOfTwoCallersNamesTwoWrites() {
        var keys = "ops=" + KEY + ",shop=" + KEY.replace('0', 'a');
        try (var running = TestNode.start(null, Map.of("KONTOR_HTTP_KEYS", keys), AcmeAnalytics.class)) {
            var node = new Client(running.url());
            var made = new TreeSet<String>();
            for (var key : new String[] {KEY, KEY.replace('0', 'a')}) {
                var answer = node.post(
                        "/db/Account", "{\"status\":\"trial\"}", "Authorization: Bearer " + key, "Idempotency-Key: 1");
                assertThat(answer.status()).isEqualTo(201);
                made.add(answer.at("/id"));
            }
            assertThat(made).hasSize(2);
        }
    }

    @Test
    void theCallerThatCancelsARunOrPausesAScheduleIsNamed() {
        try (var running = TestNode.start(null, Map.of("KONTOR_HTTP_KEYS", "ops=" + KEY), AcmeAnalytics.class)) {
            var node = new Client(running.url());
            var key = "Authorization: Bearer " + KEY;
            node.post("/events", Client.signup("c-1", "ada@example.com"), key);
            var asleep = Client.eventually(
                    () -> node.get("/runs?state=sleeping", key),
                    runs -> !runs.json().path("items").isEmpty());
            var run = "/runs/" + asleep.at("/items/0/id");
            assertThat(node.post(run + "/cancel", "", key).status()).isEqualTo(200);
            var operated = node.get(run, key);
            assertThat(operated.at("/operations/0/operation")).isEqualTo("cancel");
            assertThat(operated.at("/operations/0/by")).isEqualTo("ops");

            var schedule = "/schedules/" + node.get("/schedules", key).at("/items/0/rule");
            assertThat(node.post(schedule + "/pause", "", key).status()).isEqualTo(200);
            assertThat(node.get(schedule, key).at("/operations/0/by")).isEqualTo("ops");
        }
    }
}
