package kontor.store.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.Random;
import kontor.kernel.where.RowOrder;
import kontor.seeds.SeededTest;

final class TextsTest {
    private static final int[] POINTS = {0, 1, 2, 3, 4, 'a', 0xd7fe, 0xd7ff, 0xd800, 0xdbff, 0xe000, 0xffff, 0x1f600};

    private static String some(Random random, int longest) {
        var text = new StringBuilder();
        random.ints(random.nextInt(longest + 1), 0, POINTS.length).forEach(i -> text.appendCodePoint(POINTS[i]));
        return text.toString();
    }

    @SeededTest(1)
    void escapedTextIsValidAndKeepsItsOrderAndItsParts(long seed) {
        var random = new Random(seed);
        for (int i = 0; i < 20_000; i++) {
            var a = some(random, 5);
            var b = some(random, 2);
            var bytes = Texts.escape(a).getBytes(StandardCharsets.UTF_8);
            int order = Arrays.compareUnsigned(bytes, Texts.escape(b).getBytes(StandardCharsets.UTF_8));

            assertThat(bytes).as("seed %d", seed).doesNotContain(0);
            assertThat(Texts.unescape(new String(bytes, StandardCharsets.UTF_8)))
                    .as("seed %d", seed)
                    .isEqualTo(a);
            assertThat(Integer.signum(order)).as("seed %d", seed).isEqualTo(Integer.signum(RowOrder.compareIds(a, b)));
            assertThat(Texts.escape(a).contains(Texts.escape(b)))
                    .as("seed %d", seed)
                    .isEqualTo(hasPoints(a, b));
        }
    }

    // String.contains would find half of a pair.
    private static boolean hasPoints(String text, String part) {
        return Collections.indexOfSubList(
                        text.codePoints().boxed().toList(),
                        part.codePoints().boxed().toList())
                >= 0;
    }
}
