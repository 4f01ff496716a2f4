package kontor.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import kontor.connectors.webhook.Scheme;
import kontor.sdk.KontorException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebhookSectionTest {
    @TempDir
    Path folder;

    private NodeConfig load(String entry) throws IOException {
        var file = Files.writeString(folder.resolve("kontor.conf"), "kontor.webhooks.shop { " + entry + " }");
        return NodeConfig.load(file, Map.of("KONTOR_HOOK", "not base64!"));
    }

    @Test
    void aFileHasOneSecretALineAsAnyEditorSavesIt() throws IOException {
        var secrets = Files.writeString(folder.resolve("secrets"), "\uFEFFwhsec_new \r\n\r\nwhsec_old\r\n");
        var shop = load("scheme = Stripe, tolerance = 10 minutes, secret-file = \"" + secrets + "\"")
                .connectors()
                .webhooks()
                .incoming()
                .get("shop");
        assertThat(shop.scheme()).isEqualTo(Scheme.STRIPE);
        assertThat(shop.tolerance()).isEqualTo(Duration.ofMinutes(10));
        assertThat(shop.secrets().get()).containsExactly("whsec_new", "whsec_old");
    }

    @Test
    void aSecretsVariableIsKnownAndItsValueIsNotReported() throws IOException {
        var report = load("scheme = github, secret-variable = KONTOR_HOOK").report();
        assertThat(report.remarks()).isEmpty();
        assertThat(report.settings().toString()).doesNotContain("not base64!");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            scheme = paypal | expected one of stripe, github, shopify, slack, standard, hmac
            scheme = stripe, secret = abc | there is no key kontor.webhooks."shop".secret
            scheme = stripe, secret-variable = UNSET | has no secret
            scheme = standard-webhooks | not whsec_ and Base64
            scheme = github, tolerance = 5 minutes | no time is signed
            scheme = stripe, tolerance = 300 | with its unit
            scheme = stripe, header = X-Sig | belongs to scheme = hmac
            scheme = hmac | header is missing
            scheme = hmac, header = X, signed = "{id}" | expected {body} once
            scheme = hmac, header = X, timestamp-header = T, signed = "{body}" | need each other
            scheme = hmac, header = X, algorithm = md5 | expected one of sha1, sha256
            """)
    void aMistakeStopsTheStartAndIsNamed(String entry, String told) {
        assertThatThrownBy(() -> load("secret-variable = KONTOR_HOOK, " + entry))
                .hasFieldOrPropertyWithValue("code", "KON-1001")
                .hasMessageContaining(told);
    }

    @Test
    void changedSecretsCountWithoutARestartAndUnreadableOnesDoNot() {
        var content = new AtomicReference<>(List.of("old"));
        var nanos = new AtomicLong();
        var secrets = new ReloadingSecrets<>(
                () -> {
                    if (content.get().isEmpty()) {
                        throw new KontorException("KON-1001", "the file is empty");
                    }
                    return content.get();
                },
                nanos::get);
        content.set(List.of("new"));
        assertThat(secrets.get()).containsExactly("old");
        nanos.addAndGet(ReloadingSecrets.FRESH.toNanos());
        assertThat(secrets.get()).containsExactly("new");
        content.set(List.of());
        nanos.addAndGet(ReloadingSecrets.FRESH.toNanos());
        assertThat(secrets.get()).containsExactly("new");
    }
}
