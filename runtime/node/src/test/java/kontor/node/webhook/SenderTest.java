package kontor.node.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import kontor.connectors.webhook.Sender;
import kontor.connectors.webhook.SenderSettings;
import kontor.connectors.webhook.StandardSecrets;
import kontor.kernel.webhook.Outgoing.Attempt;
import kontor.kernel.webhook.Outgoing.Result;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Every address here is the test's own partner. */
class SenderTest {
    private static final String SECRET = StandardSecrets.generate();

    @AutoClose
    private final Partner partner = new Partner();

    private static Sender allowing(String... allow) {
        return new Sender(new SenderSettings(List.of(allow), Duration.ofSeconds(60)));
    }

    private static Attempt post(Sender sender, String url) {
        return sender.post(url, "msg_1", "{\"name\":\"Zoë\"}", List.of(SECRET), Instant.now());
    }

    @Test
    void anAddressInsideTheNetworkIsRefusedHoweverItIsWritten() {
        var sender = allowing();
        for (var host : List.of("127.0.0.1", "localhost", "2130706433", "[::ffff:127.0.0.1]")) {
            var url = partner.url().replace("127.0.0.1", host).replace("http:", "https:");
            assertThatThrownBy(() -> sender.check(url), url).hasFieldOrPropertyWithValue("code", "KON-4502");
            // A name may resolve to another address after it was checked.
            assertThat(post(sender, url).error()).as(url).startsWith("KON-4502");
        }
        assertThat(post(sender, partner.url()).error()).startsWith("KON-4501").contains("use https");
        assertThat(partner.taken()).isEmpty();
    }

    @Test
    void anAllowedNetworkGetsARequestThatThePartnersLibraryVerifies() {
        var sender = allowing("127.0.0.0/8");
        sender.check(partner.url());
        assertThat(post(sender, partner.url())).isEqualTo(new Attempt(Result.SENT, 204, null, null));
        assertThat(partner.taken().getFirst().isSignedWith(SECRET)).isTrue();
        assertThat(partner.taken().getFirst().isSignedWith(StandardSecrets.generate()))
                .isFalse();
    }

    @Test
    void aRedirectIsAFailureAndRetryAfterIsHeard() {
        var sender = allowing("127.0.0.1");
        partner.answers(_ -> 307);
        assertThat(post(sender, partner.url()).error()).contains("redirects are not followed");
        assertThat(partner.refused()).hasSize(1);
        partner.answers(_ -> 429);
        assertThat(post(sender, partner.url()).retryAfter()).isEqualTo(Duration.ofMinutes(2));
    }

    @Test
    void anInvalidAddressOrOneWithAPasswordIsRefused() {
        for (var url : List.of("partner", "file:///hooks", partner.url().replace("//", "//user:password@"))) {
            assertThatThrownBy(() -> allowing("127.0.0.1").check(url), url)
                    .hasFieldOrPropertyWithValue("code", "KON-4501");
        }
    }
}
