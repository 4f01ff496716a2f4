package kontor.kernel.lint;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class UnthrownRefusalsTest {
    @Test
    void aRefusalThatIsDiscardedGetsAWarningAndOneThatIsThrownGetsNone() throws ClassNotFoundException {
        var warnings = Compiled.shop("""
                static final String D = "0 0 * * *";
                static class Yard implements Business {
                    static void check(int n) { if (n < 0) refuse("negative"); }
                    final Rule direct = every(D, () -> { refuse("no"); });
                    final Rule helper = every(D, () -> check(-1));
                    final Rule lambda = every(D, () -> Optional.of(1).ifPresent(_ -> refuse("taken")));
                    final Rule thrown = every(D, () -> { throw refuse("no"); });
                    final Rule supplied = every(D, () -> Optional.empty().orElseThrow(() -> refuse("none")));
                }""").ineffectiveStatements();

        assertThat(warnings)
                .allMatch(warning -> warning.startsWith("KON-1134 rule "))
                .extracting(warning -> warning.split(" ", -1)[2])
                .containsExactlyInAnyOrder("Yard.direct", "Yard.helper", "Yard.lambda");
    }

    @Test
    void aRefusalThatAnInheritedMethodDiscardsGetsAWarning() throws ClassNotFoundException {
        var warnings = Compiled.shop("""
                static class Base { void check() { refuse("no"); } }
                static class Yard extends Base implements Business {
                    final Rule inherited = every("0 0 * * *", () -> check());
                }""").ineffectiveStatements();

        assertThat(warnings).singleElement().asString().startsWith("KON-1134 rule Yard.inherited ");
    }
}
