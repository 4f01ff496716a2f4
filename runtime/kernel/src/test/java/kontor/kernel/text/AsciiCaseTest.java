package kontor.kernel.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class AsciiCaseTest {
    @Test
    void theNextSpellingIsFoundAfterAnyText() {
        var spellings = new TreeSet<>(List.of("B@C", "B@c", "b@C", "b@c"));
        var texts = List.of("");
        for (int length = 0; length <= 4; length++) {
            texts.forEach(text ->
                    assertThat(AsciiCase.spellingAfter("b@C", text)).as(text).isEqualTo(spellings.higher(text)));
            texts = texts.stream()
                    .flatMap(text -> "0@BC_bcé".chars().mapToObj(next -> text + (char) next))
                    .toList();
        }
    }
}
