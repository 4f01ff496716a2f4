package kontor.ingress;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import kontor.ingress.IngressSettings.Limits;
import org.junit.jupiter.api.Test;

class IngressSettingsTest {
    private static final String KEY = "0123456789abcdef0123";

    @Test
    void aNodeThatOthersReachDoesNotStartWithoutKeys() {
        assertThatThrownBy(() -> new IngressSettings("0.0.0.0", 0, Map.of(), Limits.DEFAULT).check(false))
                .hasFieldOrPropertyWithValue("code", "KON-1201");
        assertThatCode(() -> new IngressSettings("127.0.0.1", 0, Map.of(), Limits.DEFAULT).check(false))
                .doesNotThrowAnyException();
        assertThatCode(() -> new IngressSettings("0.0.0.0", 0, Map.of("ops", KEY), Limits.DEFAULT).check(false))
                .doesNotThrowAnyException();
    }

    @Test
    void aKeyThatCanBeGuessedIsRefused() {
        assertThatThrownBy(
                        () -> new IngressSettings("127.0.0.1", 0, Map.of("ops", "secret"), Limits.DEFAULT).check(false))
                .hasMessageContaining("at least 16");
    }
}
