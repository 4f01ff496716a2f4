package kontor.ingress.mcp;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import kontor.ingress.http.Calls;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OriginsTest {
    private static void check(String... headers) {
        Origins.check(Calls.post("/mcp", "{}", headers));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"https://kontor.example", "http://localhost:6274", "http://127.0.0.1:3000", "http://[::1]:80"})
    void pagesOfTheNodeAndOfTheUsersMachineMayCall(String origin) {
        assertThatCode(() -> check("Host: kontor.example:8443", "Origin: " + origin))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://evil.example",
                "https://kontor.example.evil.example",
                "null",
                "http://localhost.evil.example"
            })
    void pagesOfOtherSitesMayNot(String origin) {
        assertThatThrownBy(() -> check("Host: kontor.example", "Origin: " + origin))
                .hasFieldOrPropertyWithValue("code", "KON-1403");
    }

    @Test
    void programsSendNoOrigin() {
        assertThatCode(() -> check("Host: kontor.example")).doesNotThrowAnyException();
    }

    @Test
    void aProxyMayForwardTheNodesHostName() {
        assertThatCode(() -> check(
                        "Host: 10.0.0.7:8080", "X-Forwarded-Host: kontor.example", "Origin: https://kontor.example"))
                .doesNotThrowAnyException();
    }
}
