package kontor.node.config;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IssuersTest {
    @TempDir
    Path folder;

    private void load(String ofFirst, String ofSecond) throws IOException {
        var conf = Files.writeString(folder.resolve("kontor.conf"), """
                kontor.http.issuers {
                  a { issuer = "https://a.example", audience = shop, url = "https://a.example/keys", role = buyer, %s }
                  b { issuer = "https://b.example", audience = app, url = "https://b.example/keys", role = buyer, %s }
                }""".formatted(ofFirst, ofSecond));
        var _ = NodeConfig.load(conf, Map.of());
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "'', role = guest", "sub-prefix = x, sub-prefix = x", "shares-accounts = true, ''"})
    void twoIssuersWhoseCustomersCouldBeConfusedAreRefused(String ofFirst, String ofSecond) {
        assertThatThrownBy(() -> load(ofFirst, ofSecond))
                .hasFieldOrPropertyWithValue("code", "KON-1203")
                .hasMessageContainingAll("http.issuers.a", "http.issuers.b", "sub-prefix", "shares-accounts");
    }

    @ParameterizedTest
    @CsvSource({
        "'', sub-prefix = b-",
        "shares-accounts = true, shares-accounts = true",
        "'', issuer = \"https://a.example\""
    })
    void aPrefixSharedAccountsOrOneProviderWithTwoAudiencesAreAccepted(String ofFirst, String ofSecond) {
        assertThatCode(() -> load(ofFirst, ofSecond)).doesNotThrowAnyException();
    }
}
