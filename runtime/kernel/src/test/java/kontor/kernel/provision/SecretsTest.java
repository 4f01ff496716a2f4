package kontor.kernel.provision;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import kontor.kernel.model.Json;
import kontor.kernel.run.RandomTokens;
import kontor.seeds.SeededTest;
import org.junit.jupiter.api.Test;

class SecretsTest {
    private static final String ALPHABET = "abcXYZ019 +/=&%$\\\"'*.[(ü€";

    private static Secrets of(String value) {
        return new Secrets(Map.of("key", () -> value));
    }

    @SeededTest(1)
    void aSecretIsStruckAsTextAsJsonFromAnAddressAndFromAHeader(long seed) {
        var random = new Random(seed);
        for (int i = 0; i < 300; i++) {
            var value = random.ints(16 + random.nextInt(30), 0, ALPHABET.length())
                    .collect(StringBuilder::new, (text, at) -> text.append(ALPHABET.charAt(at)), StringBuilder::append)
                    .toString();
            var basic = "u".repeat(random.nextInt(3)) + ":" + value;
            var secrets = of(value);

            assertThat(secrets.struck("a " + value + " z")).as("seed %d", seed).isEqualTo("a [secret key] z");
            assertThat(List.of(
                            Json.text(Json.of(value)),
                            "?key=" + URLEncoder.encode(value, UTF_8),
                            "Basic " + Base64.getEncoder().encodeToString(basic.getBytes(UTF_8))))
                    .as("seed %d", seed)
                    .allSatisfy(text -> assertThat(secrets.struck(text))
                            .contains("[secret key]")
                            .hasSizeLessThan(30));
        }
    }

    @Test
    void aValueStaysSecretAfterItsRotation() {
        var file = new AtomicReference<>("the-first-value");
        var secrets = new Secrets(Map.of("key", file::get));
        file.set("the-first-value-and-more");

        assertThat(secrets.read("key")).isEqualTo("the-first-value-and-more");
        assertThat(secrets.struck("the-first-value-and-more, the-first-value")).isEqualTo("[secret key], [secret key]");
    }

    @Test
    void aLineOfAKeyFileIsStruck() {
        var secrets = of("-----BEGIN KEY-----\nMIIEvQIBADANBgkqhkiG9w0B\nAQEFAASCBKcwggSjAgEAAoIB\n-----END KEY-----");

        assertThat(secrets.struck("bad line AQEFAASCBKcwggSjAgEAAoIB")).isEqualTo("bad line [secret key]");
    }

    @Test
    void aShortSecretIsStruckOnlyAsAWordOfItsOwn() {
        assertThat(of("4711").struck("pin=4711 for order 947110")).isEqualTo("pin=[secret key] for order 947110");
    }

    @Test
    void aShortSecretSpoilsOnlyTheResultsOfCodeThatHasReadIt() {
        var phone = Json.object().put("phone", "+49 30 4711");

        assertThat(of("4711").foundIn(phone, Set.of())).isEmpty();
        assertThat(of("4711").foundIn(phone, Set.of("key"))).contains("key");
    }

    @Test
    void aLongSecretIsFoundInAnyResultAlsoAsAName() {
        var result = Json.parse("[{\"the-long-secret\":1}]");

        assertThat(of("the-long-secret").foundIn(result, Set.of())).contains("key");
    }

    @Test
    void aCodeThatContainsAnEarlierOneIsStruckWhole() {
        var secrets = new Secrets(Map.of());
        secrets.hideEverywhere("short", "123456");
        secrets.hideEverywhere("long", "12345678");

        assertThat(secrets.struck("x12345678")).isEqualTo("x[secret long]");
    }

    @Test
    void aValueWithoutLongNumbersOrWordsCannotHoldAToken() {
        assertThat(Json.parse("[42917, 1e5, \"x000001\", {\"042917\":1}, [\"" + "af".repeat(16) + "\"]]"))
                .allMatch(RandomTokens::mayBeIn);
        assertThat(RandomTokens.mayBeIn(Json.parse("{\"id\":\"o-17\",\"paid\":true,\"sum\":29.90}")))
                .isFalse();
    }

    @Test
    void aCodeIsStruckAsANumberWhichHasNoLeadingZeros() {
        var secrets = new Secrets(Map.of());
        RandomTokens.hide("keys.code", Json.of("042917"), secrets);
        RandomTokens.hide("keys.code", Json.of("000001"), secrets);

        assertThat(secrets.struckIn(Json.parse("[42917, 42917.0, \"pin 42917\", 429170, 1]"))
                        .valueStream()
                        .map(JsonNode::asText))
                .containsExactly("[secret code]", "[secret code]", "pin [secret code]", "429170", "1");
    }
}
