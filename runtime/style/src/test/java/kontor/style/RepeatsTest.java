package kontor.style;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A test that only {@code --long} runs because it repeats others names tests that every build runs. */
class RepeatsTest {
    private static final Pattern REPEATS = Pattern.compile("(?m)^ *@Repeats\\(([^)]*)\\)");
    private static final Pattern LEFT_OUT =
            Pattern.compile("(?m)^ *@(Repeats|TakesMinutes|EnabledIf\\w*|Disabled\\w*)\\b");

    private static final Pattern TEST = Pattern.compile("@\\w*Test\\b");

    private static final String KEPT = """
            class KeptTest {
                @Test
                @TakesMinutes
                void slow() {}

                @Test
                void quick() {}

                void noTest() {}
            }""";

    private static List<String> missing(Map<String, String> sources) {
        return sources.values().stream()
                .flatMap(text -> REPEATS.matcher(text).results())
                .flatMap(annotation -> Stream.of(annotation.group(1).split(",", -1)))
                .map(name -> name.replaceAll("[{}\"\\s]", ""))
                .filter(name -> !runs(List.of(name.split("#", 2)), sources))
                .toList();
    }

    private static boolean runs(List<String> name, Map<String, String> sources) {
        var declarations = Stream.concat(
                        Stream.of("class " + name.getFirst()),
                        name.stream().skip(1).map(method -> "void " + method + "("))
                .toList();
        return sources.entrySet().stream()
                .filter(source -> source.getKey().endsWith("/" + name.getFirst() + ".java"))
                .anyMatch(source -> declarations.stream().allMatch(one -> isEnabled(source.getValue(), one)));
    }

    // The sources are formatted, so an empty line precedes the annotations of a declaration.
    private static boolean isEnabled(String text, String declaration) {
        int at = text.indexOf(declaration);
        if (at < 0) {
            return false;
        }
        var annotations = text.substring(Math.max(0, text.lastIndexOf("\n\n", at)), at);
        return !LEFT_OUT.matcher(annotations).find()
                && (declaration.startsWith("class ")
                        || TEST.matcher(annotations).find());
    }

    @Test
    void everyTestThatIsRepeatedRunsInEachBuild() throws IOException {
        var sources = TestSources.read();

        assertThat(sources.values()).anyMatch(REPEATS.asPredicate());
        assertThat(missing(sources))
                .as("the tests that a @Repeats names, but that do not exist or run only with --long")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"GoneTest", "KeptTest#renamed", "KeptTest#slow", "KeptTest#noTest", "AgainTest", ""})
    void aTestThatIsGoneOrLeftOutIsFound(String name) {
        var again = "@Repeats({\"KeptTest\", \"KeptTest#quick\", \"" + name + "\"})\nclass AgainTest {}";

        assertThat(missing(Map.of("a/KeptTest.java", KEPT, "a/AgainTest.java", again)))
                .containsExactly(name);
    }
}
