package kontor.kernel.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import kontor.kernel.words.Warehouse;
import kontor.seeds.SeededTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EquivalenceTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'a':1,'b':2}     | {'b':2,'a':1} | true
            99                | 99.0          | true
            [{'a':null}]      | [{}]          | true
            [1,2]             | [2,1]         | false
            [null]            | []            | false
            99                | '99'          | false
            {'a':{}}          | {}            | false
            {'a':false}       | {}            | false
            9007199254740993  | 9007199254740992 | false
            """)
    void equivalentSpellingsAreEqual(String a, String b, boolean same) {
        assertThat(Equivalence.test(Warehouse.json(a), Warehouse.json(b))).isEqualTo(same);
        assertThat(Equivalence.test(Warehouse.json(b), Warehouse.json(a))).isEqualTo(same);
    }

    @SeededTest(1)
    void anyValueEqualsWhatTheStoreReturnsAndHasTheBytesThatWereCounted(long seed) {
        var random = new SplittableRandom(seed);
        for (int i = 0; i < 2_000; i++) {
            var value = Json.of(any(random, 3));
            var text = Json.text(value);
            assertThat(Equivalence.test(value, Json.parse(text)))
                    .as("seed %d: %s", seed, text)
                    .isTrue();
            assertThat(Sizes.of(value)).as("seed %d: %s", seed, text).isEqualTo(Json.bytes(value).length);
        }
    }

    private static Object any(SplittableRandom random, int depth) {
        return switch (random.nextInt(depth == 0 ? 7 : 9)) {
            case 0 -> (long) random.nextInt();
            case 1 -> random.nextFloat();
            case 2 -> random.nextDouble();
            case 3 -> BigDecimal.valueOf(random.nextInt(1, 999), random.nextInt(-9, 9));
            case 4 -> random.nextBoolean();
            case 5 -> new byte[random.nextInt(99)];
            case 6 -> text(random);
            case 7 ->
                Stream.generate(() -> any(random, depth - 1))
                        .limit(random.nextInt(4))
                        .toList();
            default -> Map.of(text(random), any(random, depth - 1), "b", any(random, depth - 1));
        };
    }

    private static String text(SplittableRandom random) {
        return Character.toString(random.nextInt(300)) + "€😀";
    }
}
