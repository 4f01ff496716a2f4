package kontor.ingress.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OidcSettingsTest {
    @ParameterizedTest
    @CsvSource({"email, false, true", "sub, false, true", "preferred_username, false, false", "upn, true, true"})
    void aSessionOfAnEarlierVersionCountsIfItsNameCouldBeTrusted(String claim, boolean trusted, boolean counts) {
        var claims = new OidcSettings.Claims(claim, "roles", "groups", trusted);
        var settings = new OidcSettings(
                URI.create("https://login.example"), "kontor", null, null, List.of(), claims, Duration.ofHours(8));

        assertThat(settings.honours(Keys.newSecret())).isEqualTo(counts);
        assertThat(settings.honours(Keys.newSecret() + settings.stamp())).isTrue();
    }
}
