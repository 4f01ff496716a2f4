package kontor.kernel.flow;

import static org.assertj.core.api.Assertions.assertThat;

import kontor.kernel.message.Ids;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class GateIdTest {
    private static GateId gate(String key) {
        return new GateId("Club.move", GateId.TURN, key);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ada@example.com", "Zoë", "7", "personal:of nobody"})
    void aKeyAndItsConcealedFormNameTheSameGateOnTheSameShard(String key) {
        var concealed = gate(GateId.concealed(key));

        assertThat(concealed.key()).matches("personal:[0-9a-f]{32}");
        assertThat(concealed).isEqualTo(gate(key)).hasSameHashCodeAs(gate(key)).isNotEqualTo(gate(key + "x"));
        assertThat(concealed.shard(128)).isEqualTo(Ids.shard(key, 128));
        assertThat(GateId.concealed(concealed.key())).isEqualTo(concealed.key());
    }
}
