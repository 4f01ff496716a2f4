package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pekko ignores a key that it does not know. */
final class PekkoKeysTest {
    private static final String OWN_NAMES = ".*\\.(serializers|serialization-bindings|checkers)\\..*";

    @ParameterizedTest
    @ValueSource(strings = {"kontor-pekko.conf", "kontor-cluster.conf"})
    void eachKeyThatKontorSetsIsOneOfPekkos(String resource) {
        var known = ConfigFactory.defaultReference();

        assertThat(ConfigFactory.parseResources(resource).entrySet().stream()
                        .map(Map.Entry::getKey)
                        .filter(key -> key.startsWith("pekko.") && !key.matches(OWN_NAMES)))
                .isNotEmpty()
                .filteredOn(key -> !known.hasPathOrNull(key))
                .isEmpty();
    }
}
