package kontor.ingress.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import kontor.ingress.IngressSettings;
import kontor.ingress.IngressSettings.Limits;
import kontor.ingress.http.Call;
import kontor.ingress.http.Calls;
import kontor.ingress.http.RateLimiter;
import org.junit.jupiter.api.Test;

class RequestGuardTest {
    private static final String KEY = "0123456789abcdef0123";

    private final RequestGuard open = Guards.of(IngressSettings.loopback(0), new RateLimiter(0, () -> 0));
    private final RequestGuard keyed = Guards.of(
            new IngressSettings("0.0.0.0", 0, Map.of("ops", KEY), Limits.DEFAULT), new RateLimiter(0, () -> 0));

    private static void check(RequestGuard guard, Call call, String host) {
        call.remote("10.0.0.1");
        guard.check(call, host, null);
    }

    @Test
    void anOpenNodeAnswersToNamesOfThisMachine() {
        for (var host : List.of(
                "localhost", "localhost:8080", "127.0.0.1:8080", "[::1]:8080", "LOCALHOST", "kontor.localhost")) {
            assertThatCode(() -> check(open, Calls.get("/db"), host)).as(host).doesNotThrowAnyException();
        }
    }

    @Test
    void anOpenNodeRefusesAForeignHost() {
        for (var host : List.of("evil.example", "localhost.evil.example", "127.0.0.1.evil.example:8080", "10.0.0.7")) {
            assertThatThrownBy(() -> check(open, Calls.get("/db"), host))
                    .as(host)
                    .hasFieldOrPropertyWithValue("code", "KON-1403");
        }
    }

    @Test
    void anOpenNodeRefusesForwardedRequests() {
        for (var header : List.of(
                "Forwarded: for=203.0.113.7",
                "X-Forwarded-For: 203.0.113.7",
                "x-forwarded-proto: https",
                "Via: 1.1 proxy",
                "X-Real-IP: 203.0.113.7")) {
            assertThatThrownBy(() -> check(open, Calls.get("/db", header), "127.0.0.1:8080"))
                    .as(header)
                    .hasFieldOrPropertyWithValue("code", "KON-1403")
                    .hasMessageContaining("http.keys-file");
            assertThatCode(() -> check(keyed, Calls.get("/db", header, "Authorization: Bearer " + KEY), "localhost"))
                    .as(header)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void anOpenNodeRefusesPagesOfOtherSites() {
        assertThatThrownBy(() -> check(open, Calls.get("/db", "Origin: https://evil.example"), "localhost"))
                .hasFieldOrPropertyWithValue("code", "KON-1403");
        assertThatThrownBy(() -> check(open, Calls.get("/db", "Origin: null"), "localhost"))
                .hasFieldOrPropertyWithValue("code", "KON-1403");
        assertThatThrownBy(() -> check(open, Calls.post("/events", "", "Sec-Fetch-Site: cross-site"), "localhost"))
                .hasFieldOrPropertyWithValue("code", "KON-1403");
        assertThatCode(() -> check(open, Calls.get("/db", "Origin: http://localhost:8080"), "localhost"))
                .doesNotThrowAnyException();
    }

    @Test
    void withKeysEveryCallNeedsOneAndIsNamedAfterIt() {
        var call = Calls.get("/db", "Authorization: Bearer " + KEY);
        check(keyed, call, "anything.example");
        assertThat(call.by()).isEqualTo("ops");
    }

    @Test
    void withKeysACallWithoutOrWithAnotherKeyIsRefused() {
        for (var header : List.of("Authorization: Bearer nonsense", "Authorization: Basic " + KEY, "X: y")) {
            assertThatThrownBy(() -> check(keyed, Calls.get("/metrics", header), "h"))
                    .as(header)
                    .hasFieldOrPropertyWithValue("code", "KON-1401");
        }
    }

    @Test
    void healthIsPublicAndTheApiHasItsOwnTokens() {
        assertThatCode(() -> check(keyed, Calls.get("/health/ready"), "h")).doesNotThrowAnyException();
        assertThatCode(() -> check(keyed, Calls.get("/api/v1/x"), "h")).doesNotThrowAnyException();
    }

    @Test
    void aCallerOverItsRateIsRefusedUntilTimeHasPassed() {
        var now = new AtomicLong();
        var rated = Guards.of(IngressSettings.loopback(0), new RateLimiter(2, now::get));
        check(rated, Calls.get("/db"), "localhost");
        check(rated, Calls.get("/db"), "localhost");
        assertThatThrownBy(() -> check(rated, Calls.get("/db"), "localhost"))
                .hasFieldOrPropertyWithValue("code", "KON-1429");
        now.addAndGet(500_000_000L);
        assertThatCode(() -> check(rated, Calls.get("/db"), "localhost")).doesNotThrowAnyException();
    }

    @Test
    void concurrentCallersEachGetExactlyOneSecondsRequests() {
        var limiter = new RateLimiter(300, () -> 0);
        var taken = IntStream.range(0, 2_000)
                .parallel()
                .filter(i -> catchThrowable(() -> limiter.count(() -> "caller " + i % 2)) == null);
        assertThat(taken.count()).isEqualTo(600);
    }
}
