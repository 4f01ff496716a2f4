package kontor.kernel.lint;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BranchUndosTest {
    @Test
    void anUndoInABranchGetsAWarningUnlessItsCallChooses() throws ClassNotFoundException {
        var warnings = Compiled.shop("""
                static final String D = "0 0 * * *";
                static final List<String> L = List.of("a");
                static final kontor.sdk.words.Branching SAFE = atOnce(2).undoWithParent();
                static class Yard implements Business {
                    static String book(Object part) { undo(() -> {}); return ""; }
                    static void fork(Lambdas.Body<String> body) { all(L, atOnce(2), body); }
                    final Rule direct = every(D, () -> all(L, atOnce(2).partial(), _ -> undo(() -> {})));
                    final Rule reference = every(D, () -> all(L, String.class, Yard::book));
                    final Rule race = every(D, () -> first(L, String.class, days(1), p -> book(p)));
                    final Rule rows = every(D, () -> each(kontor.sdk.builtin.$.Task, Yard::book));
                    final Rule passed = every(D, () -> fork(Yard::book));
                    final Rule inner = every(D, () -> all(L, SAFE, _ -> all(L, atOnce(1), Yard::book)));
                    final Rule outer = every(D, () -> all(L, atOnce(1), _ -> all(L, SAFE, Yard::book)));
                    final Rule safe = every(D, () -> all(L, SAFE.timeout(days(1)), Yard::book));
                    final Rule kept = every(D, () -> { var o = atOnce(1).keepCompleted(); all(L, o, Yard::book); });
                    final Rule keptRows = every(D, () ->
                        each(kontor.sdk.builtin.$.Task, where(), kontor.sdk.words.CompletedBranches.KEEP, Yard::book));
                    final Rule parent = every(D, () -> all(L, String.class, p -> p).forEach(Yard::book));
                }""").ineffectiveStatements();

        assertThat(warnings)
                .allMatch(warning -> warning.startsWith("KON-1180 rule Yard."))
                .extracting(warning -> warning.split("[ .]", -1)[3])
                .containsExactlyInAnyOrder("direct", "reference", "race", "rows", "passed", "inner", "outer");
    }
}
