package kontor.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.jwk.gen.OctetSequenceKeyGenerator;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import kontor.ingress.JwtSettings.Keys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("when-ingress-changes")
class JwtSettingsTest {
    private static final String SECRET = "0123456789abcdef0123456789abcdef";

    private static String set() throws JOSEException {
        return new JWKSet(List.of(
                        new RSAKeyGenerator(2048).keyID("r1").generate(),
                        new ECKeyGenerator(Curve.P_256).keyID("e1").generate()))
                .toString(true);
    }

    private static JwtSettings settings(Keys keys) {
        return new JwtSettings("https://id.example", "api", keys, "sub", Duration.ofSeconds(60));
    }

    private static void refuses(String reason, JwtSettings settings) {
        assertThatThrownBy(settings::check)
                .hasFieldOrPropertyWithValue("code", "KON-1203")
                .hasMessageContaining(reason);
    }

    @Test
    void unsafeSettingsAreRefusedAtTheStart() throws JOSEException {
        var usual = JwtSettings.USUAL_ALGORITHMS;
        var set = set();
        refuses("issuer", new JwtSettings("", "api", new Keys.Shared(SECRET), "sub", Duration.ZERO));
        refuses("audience", new JwtSettings("https://id.example", " ", new Keys.Shared(SECRET), "sub", Duration.ZERO));
        refuses("account-claim", new JwtSettings("i", "api", new Keys.Shared(SECRET), "", Duration.ZERO));
        refuses("clock-skew", new JwtSettings("i", "api", new Keys.Shared(SECRET), "sub", Duration.ofHours(1)));
        refuses("shorter", settings(new Keys.Shared("secret")));
        refuses("not a JWK set", settings(new Keys.Given("{}", usual)));
        refuses("no key", settings(new Keys.Given("{\"keys\":[]}", usual)));
        refuses(
                "a secret among its keys",
                settings(new Keys.Given(
                        new JWKSet(new OctetSequenceKeyGenerator(256).generate()).toString(false), usual)));
        for (var algorithm : List.of("HS256", "none", "nonsense", "")) {
            refuses("algorithms", settings(new Keys.Given(set, Set.of(algorithm))));
        }
        refuses("algorithms", settings(new Keys.Given(set, Set.of())));
        for (var url : List.of("http://id.example/keys", "ftp://127.0.0.1/keys", "file:///etc/passwd", "keys")) {
            refuses("url", settings(new Keys.Published(URI.create(url), usual)));
        }
        settings(new Keys.Published(URI.create("https://id.example/keys"), usual))
                .check();
        settings(new Keys.Published(URI.create("http://127.0.0.1:8080/keys"), usual))
                .check();
        settings(new Keys.Given(set, usual)).check();
        settings(new Keys.Given(set, Set.of("RS256"))).check();
        settings(new Keys.Shared(SECRET)).check();
    }

    @Test
    void theSecretIsNotInTheSettingsText() {
        assertThat(settings(new Keys.Shared(SECRET)).toString()).doesNotContain(SECRET);
    }
}
