package kontor.testrunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FormatsOfTheRunnerTest {
    // The runner is built without any other module, so it cannot use runtime/seeds.
    private final long seed = Long.getLong("kontor.seed", 1);
    private final Random random = new Random(seed);

    @Test
    @Tag("seeded")
    void aResultWithAnyMessagesSurvivesAsOneLine() {
        for (int i = 0; i < 500; i++) {
            var result = new ClassResult("a.BTest", Duration.ofMillis(i), i, messages(), messages());

            assertThat(result.toLine()).as("seed %d", seed).hasLineCount(1);
            assertThat(ClassResult.fromLine(result.toLine()))
                    .as("seed %d", seed)
                    .isEqualTo(result);
        }
    }

    @Test
    @Tag("seeded")
    void theFirstMatchingRuleDecidesHoweverAnEditorSavedTheFile() {
        var slow = new TestClass("runtime/a", "a.SlowTest", Set.of("slow"));
        var plain = new TestClass("runtime/a", "a.PlainTest", Set.of());
        for (int i = 0; i < 200; i++) {
            var text = pick("", "\uFEFF")
                    + "\nintegration runtime/a @slow\ncore runtime/* *Test\n"
                            .replace(" ", pick(" ", "\t", "   "))
                            .replace("\n", pick("\n", "\r\n", " \n\n ", " # core * *\n"));

            assertThat(GroupRules.parse(text).assign(List.of(slow, plain)))
                    .as("seed %d", seed)
                    .isEqualTo(Map.of(slow, Group.INTEGRATION, plain, Group.CORE));
        }
    }

    @Test
    void aRuleWithAnUnknownGroupOrWithoutClassesIsRefusedWithItsLine() {
        assertThatThrownBy(() -> GroupRules.parse("\nunit a *Test"))
                .hasMessageContainingAll(":2 is \"unit a *Test\"", "core");
        assertThatThrownBy(() -> GroupRules.parse("core a")).hasMessageContaining(":1 is \"core a\"");
    }

    private List<String> messages() {
        return Stream.generate(this::message).limit(random.nextInt(3)).toList();
    }

    private String message() {
        return Stream.generate(() -> pick("\t", "\n", "\r", " ", "%", "+", "a", "ü", "😀"))
                .limit(random.nextInt(6))
                .collect(Collectors.joining());
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
