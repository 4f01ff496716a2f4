package kontor.ingress.routes.messages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import kontor.ingress.http.Calls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeaderFilterTest {
    private static List<String> kept(List<String> named, String... headers) {
        var kept = new HeaderFilter(named).apply(Calls.get("/api/x", headers).headers());
        return kept.properties().stream().map(Map.Entry::getKey).toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Authorization: x",
                "Cookie: a=b",
                "X-Api-Key: x",
                "X-Auth-Token: x",
                "X-Access-Token: x",
                "X-Session-Id: x",
                "Ocp-Apim-Subscription-Key: x",
                "X-Functions-Key: x",
                "X-Client-Secret: x",
                "ApiKey: x",
                "Api_Key: x",
                "X-Original: Bearer abc",
                "X-Forwarded-User: Basic YTpi",
                "X-Assertion: eyJhbGciOiJub25lIn0.e30.x"
            })
    void credentialsAreNotStored(String header) {
        assertThat(kept(List.of("*"), header)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "X-Request-Id: 7",
                "Idempotency-Key: k",
                "Accept-Language: de",
                "X-Shop: berlin",
                "X-Author: Ada",
                "User-Agent: curl",
                "X-Hub-Signature-256: sha256=ab",
                "Sec-Fetch-Site: none"
            })
    void otherHeadersAreStored(String header) {
        assertThat(kept(List.of("*"), header)).hasSize(1);
    }

    @Test
    void aListSelectsTheStoredHeaders() {
        var headers = new String[] {"X-Shop: berlin", "X-Auth-Token: x", "Cookie: a=b"};
        assertThat(kept(List.of("x-shop"), headers)).containsExactly("x-shop");
        assertThat(kept(List.of("*", "X-Auth-Token"), headers)).containsExactlyInAnyOrder("x-shop", "x-auth-token");
        assertThat(kept(List.of(), headers)).isEmpty();
    }
}
