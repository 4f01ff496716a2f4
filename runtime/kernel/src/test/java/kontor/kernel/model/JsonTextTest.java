package kontor.kernel.model;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import kontor.kernel.message.Ids;
import kontor.seeds.SeededTest;
import org.junit.jupiter.api.Test;

/** Stored hashes are of the text that Jackson writes. */
class JsonTextTest {
    private static final JsonNodeFactory NODES = new JsonNodeFactory(true);
    private static final String CHARACTERS = "ab/ \"\\\b\t\n\f\r\0\u001f\u007f\u00e4\u20ac\u2028\ud83c\udf89";

    private final Random random = new Random(1);

    @SeededTest(1)
    void anyTreeIsWrittenAsJacksonWritesIt(long seed) throws IOException {
        random.setSeed(seed);
        for (int i = 0; i < 5_000; i++) {
            var tree = tree(3);
            var text = Json.text(tree);
            assertThat(text).as("seed %d", seed).isEqualTo(Json.MAPPER.writeValueAsString(tree));
            assertThat(Json.bytes(tree)).as("seed %d: %s", seed, text).isEqualTo(Json.MAPPER.writeValueAsBytes(tree));
        }
    }

    @Test
    void aTreeThatIsDeeperThanAnyInputIsWrittenToo() {
        JsonNode tree = Json.of(1);
        for (int i = 0; i < 200; i++) {
            tree = Json.list().add(tree);
        }
        assertThat(Json.bytes(tree)).asString(StandardCharsets.UTF_8).isEqualTo("[".repeat(200) + 1 + "]".repeat(200));
    }

    @Test
    void aPlainValueBecomesTheNodeThatJacksonMakes() {
        for (var value :
                List.of("text", "half \ud83c", 7, 7L, Long.MIN_VALUE, BigInteger.TEN, BigInteger.TEN.pow(30))) {
            assertThat(Json.of(value)).isEqualTo(Json.MAPPER.<JsonNode>valueToTree(value));
        }
    }

    @Test
    void aWholeNumberHasItsTextAndSizeAtEveryLength() {
        for (int bits = 0; bits <= 65; bits++) {
            var power = BigInteger.TWO.pow(bits);
            for (var number : List.of(power, power.subtract(BigInteger.ONE), power.negate())) {
                assertThat(Json.text(Json.of(number))).isEqualTo(number.toString());
                assertThat(Sizes.of(Json.of(number)))
                        .isEqualTo(number.toString().length());
            }
        }
    }

    @Test
    void aHashIsOfItsPartsWithAZeroBehindEach() {
        // printf 'a\0b\0' | sha256sum
        assertThat(Ids.hash("a", "b")).isEqualTo("8fb20ef63ced4145fc2e983ffe597d1d");
    }

    private JsonNode tree(int depth) {
        return switch (random.nextInt(depth == 0 ? 8 : 11)) {
            case 0 -> NODES.nullNode();
            case 1 -> NODES.booleanNode(random.nextBoolean());
            case 2 -> NODES.numberNode(random.nextInt());
            case 3 -> NODES.numberNode(random.nextLong());
            case 4 -> NODES.numberNode(BigDecimal.valueOf(random.nextInt(2_000) - 1_000, random.nextInt(240) - 120));
            case 5 ->
                random.nextBoolean()
                        ? NODES.numberNode(random.nextDouble())
                        : NODES.numberNode(new BigInteger(90, random));
            case 6, 7 -> NODES.textNode(text());
            case 8 -> {
                var list = NODES.arrayNode();
                random.ints(random.nextInt(4)).forEach(_ -> list.add(tree(depth - 1)));
                yield list;
            }
            default -> {
                var object = NODES.objectNode();
                random.ints(random.nextInt(4)).forEach(_ -> object.set(text(), tree(depth - 1)));
                yield object;
            }
        };
    }

    private String text() {
        var text = new StringBuilder();
        random.ints(random.nextInt(6), 0, CHARACTERS.length()).forEach(i -> text.append(CHARACTERS.charAt(i)));
        return text.toString();
    }
}
