package kontor.style;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A random test plays the same seeds in every build, and {@code ./kontor test --explore} finds it and can give it others. */
class SeedRulesTest {
    /** These implement or check the mechanism. */
    private static final Pattern EXEMPT =
            Pattern.compile("runtime/(seeds|test-runner)/.*|.*/(ContractSeed|SeedRulesTest)\\.java");

    /** These start several processes, which takes too long for exploration. */
    private static final Pattern UNEXPLORED = Pattern.compile("runtime/dist/.*/process/.*|.*/CassandraRingTest\\.java");

    private static final Pattern PROPERTY = Pattern.compile("\"kontor\\.(default-)?seeds?\"");
    private static final Pattern USE = Pattern.compile("\\b(Seeds\\.(first|from|of|one)|ContractSeed\\.givenOr)\\(");
    private static final Pattern STATIC_USE = Pattern.compile("\\bstatic [^;={(]*=[^;]*" + USE.pattern());
    private static final Pattern TEST = Pattern.compile("@(Parameterized|Repeated)?Test(Factory)?\\b");
    private static final Pattern TAG =
            Pattern.compile("@(kontor\\.seeds\\.)?(Seeded|SeededTest|Simulator)\\b|@Tag\\(\"seeded\"\\)");

    /** The sources are formatted, so this ends each member of a top-level class. */
    private static final Pattern END_OF_MEMBER = Pattern.compile("\n    }\n");

    private static List<String> findings(String path, String text) {
        var found = new ArrayList<String>();
        if (PROPERTY.matcher(text).find()) {
            found.add(path + " reads a seed property itself: use @SeededTest or Seeds, of runtime/seeds");
        }
        if (STATIC_USE.matcher(text).find()) {
            found.add(
                    path + " keeps a seed in a static field, where exploration cannot change it: read it in the test");
        }
        var parts = Stream.concat(Stream.of(text), END_OF_MEMBER.splitAsStream(text));
        if (!UNEXPLORED.matcher(path).matches() && parts.anyMatch(SeedRulesTest::lacksTag)) {
            found.add(path + " has a test with seeds that exploration cannot find: add @Seeded or @Simulator to it");
        }
        if (END_OF_MEMBER.splitAsStream(text).anyMatch(SeedRulesTest::lacksTest)) {
            found.add(path + " has a method with @Seeded or @Simulator that JUnit does not run: add @Test to it");
        }
        return found;
    }

    private static boolean lacksTest(String member) {
        return member.matches("(?s).* @(Seeded|Simulator)\\b.*")
                && !TEST.matcher(member).find();
    }

    private static boolean lacksTag(String code) {
        return USE.matcher(code).find()
                && TEST.matcher(code).find()
                && !TAG.matcher(code).find();
    }

    @Test
    void everyRandomTestCanBeExplored() throws IOException {
        var sources = TestSources.read();
        sources.keySet().removeIf(EXEMPT.asMatchPredicate());

        assertThat(sources.keySet()).anyMatch(path -> path.endsWith("/SimulatorTest.java"));
        assertThat(sources.keySet().stream().flatMap(path -> findings(path, sources.get(path)).stream()))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "long seed = Long.getLong(\"kontor.seed\", 1);",
                "    @Simulator void a() {}",
                "static final Random RANDOM = new Random(Seeds.one(1));",
                "long seed() { return Seeds.one(1);\n    }\n @Test void a() { seed(); }",
                "@Test @Seeded void a() { Seeds.first(2);\n    }\n @Test void b() { Seeds.first(2); }"
            })
    void aTestThatExplorationWouldMissIsFound(String code) {
        assertThat(findings("runtime/kernel/NewTest.java", code)).hasSize(1);
    }
}
