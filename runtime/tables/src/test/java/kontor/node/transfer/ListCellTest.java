package kontor.node.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.seeds.SeededTest;
import org.junit.jupiter.api.Test;

class ListCellTest {
    @Test
    void quotesAroundAnElementAreRemovedAndAnyOthersStay() {
        assertThat(ListCell.of("\"vip\",\"2024 fair\"", ",").elements()).containsExactly("vip", "2024 fair");
        assertThat(ListCell.of("„a, b“ ; c", ",;").separators()).containsExactly(';');
        assertThat(ListCell.of("5\" pipe, \"Ace\" tools, \"open", ",").elements())
                .containsExactly("5\" pipe", "\"Ace\" tools", "\"open");
    }

    @SeededTest(49)
    void anyElementsComeBackFromTheirQuotedForm(long seed) {
        var random = new Random(seed);
        for (int round = 0; round < 2_000; round++) {
            var elements = Stream.generate(() -> random.ints(1 + random.nextInt(5), 0, 6)
                            .mapToObj(i -> "a\",; 1".substring(i, i + 1))
                            .collect(Collectors.joining()))
                    .limit(1 + random.nextInt(4))
                    .toList();
            var cell = elements.stream()
                    .map(one -> '"' + one.replace("\"", "\"\"") + '"')
                    .collect(Collectors.joining(random.nextBoolean() ? "," : " , "));

            assertThat(ListCell.of(cell, ",;").elements()).as(cell).isEqualTo(elements);
        }
    }
}
