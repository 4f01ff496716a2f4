package kontor.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ExplorationTest extends SampleRepository {
    private static final String ONE_SLOT = "-Dkontor.test.slots=1";
    private static final Pattern COMMAND = Pattern.compile("(?m)^  \\./kontor test '(.*?)' (\\S+=(\\d+))");

    @Test
    void newSeedsFindARareFaultAndThePrintedCommandRepeatsIt() throws Exception {
        compile("one", "RareTest", """
                @Test void unseeded() { assert false; }
                @Nested class Inner {
                    @Test @Tag("seeded") void draws() {
                        Assumptions.assumeTrue(Long.getLong("kontor.seed") % 2 == 0);
                        assert Long.getLong("kontor.seed") % 7 != 3;
                    }
                }""");

        assertThat(run("all", "-Dkontor.test.explore=5m", ONE_SLOT, "-Dkontor.size=9"))
                .isEqualTo(1);

        assertThat(printed).contains(" 3 failed\n", " '-Dkontor.size=9'").doesNotContain("unseeded");
        assertThat(commands())
                .extracting(command -> Long.parseLong(command.group(3)))
                .hasSize(3)
                .doesNotHaveDuplicates()
                .allMatch(seed -> seed % 7 == 3);
        var command = commands().getFirst();
        assertThat(run("all", "-Dtest=" + command.group(1), command.group(2))).isEqualTo(1);
        assertThat(printed).contains("0 passed, 1 failed");
    }

    @Test
    void itEndsAfterItsTime() throws Exception {
        compile("one", "@Tag(\"seeded\")", "GoodTest", PASSES);

        assertThat(run("all", "-Dkontor.test.explore=2s", ONE_SLOT)).isZero();

        assertThat(printed).containsPattern("[1-9]\\d*  one GoodTest");
    }

    @Test
    void aSeedThatEndsItsJvmIsNamedAndTheOtherClassesContinue() throws Exception {
        for (var name : List.of("FatalTest", "LethalTest")) {
            compile("one", "@Tag(\"seeded\")", name, "@Test void exits() { System.exit(0); }");
        }

        assertThat(run("all", "-Dkontor.test.explore=5m", ONE_SLOT)).isEqualTo(1);

        assertThat(commands())
                .extracting(command -> command.group(1))
                .containsExactlyInAnyOrder("sample.FatalTest#exits", "sample.LethalTest#exits");
    }

    @Test
    void aTimeNeedsAUnitAndAFixedSeedIsRefused() throws Exception {
        assertThat(Options.duration("--explore", "1h 30min")).isEqualTo(Duration.ofMinutes(90));
        for (var wrong : List.of("20", "0m", "-1m", "1.5h", "")) {
            assertThat(run("all", "-Dkontor.test.explore=" + wrong)).isEqualTo(2);
            assertThat(printed).startsWith("--explore is \"" + wrong + "\"");
        }
        assertThat(run("all", "-Dkontor.test.explore=1m", "-Dkontor.seed=1")).isEqualTo(2);
        assertThat(printed).contains("draws its own seeds");
    }

    private List<MatchResult> commands() {
        return COMMAND.matcher(printed).results().toList();
    }
}
