package kontor.kernel.lint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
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

    private static List<String> warned(String members) throws ClassNotFoundException {
        return Compiled.shop("""
                static final String D = "0 0 * * *";
                static final List<String> L = List.of("a");
                static void book(String p) { undo(() -> {}); }
                static class Base {
                    static final kontor.sdk.words.Branching KEPT = atOnce(2).keepCompleted();
                    static kontor.sdk.words.Branching kept() { return KEPT; }
                    static void shared(String p) { book(p); }
                    void inherited(String p) { book(p); }
                    void hook(String p) {}
                    void off(String p) { book(p); }
                    void callsHook(String p) { hook(p); }
                    void callsOff(String p) { off(p); }
                    private void hidden(String p) {}
                    void callsHidden(String p) { hidden(p); }
                }
                static class Sub extends Base {
                    void hook(String p) { book(p); }
                    void off(String p) {}
                    void hidden(String p) { book(p); }
                    void callsSuper(String p) { super.hook(p); }
                }
                interface Part { void go(String p); default void byDefault(String p) { book(p); } }
                static class Car implements Part { public void go(String p) { book(p); } }
                static class Walk implements Part { public void go(String p) {} }
                static class Fan {
                    void fan() { all(L, atOnce(2), Shop::book); }
                    void fork(Lambdas.Body<String> body) { all(L, atOnce(2), body); }
                }
                static class SubFan extends Fan {}
                static class Booking implements Lambdas.Body<String> { public void run(String p) { book(p); } }
                abstract static class Template implements Business {
                    abstract void reserve(String p);
                }
                static class Yard extends Template {
                    void reserve(String p) { book(p); }
                    static void each(Part part) { all(L, atOnce(2), part::go); }
                """ + members + "}").ineffectiveStatements().stream()
                .filter(warning -> warning.startsWith("KON-1180 rule Yard."))
                .map(warning -> warning.split("[ .]", -1)[3])
                .toList();
    }

    @Test
    void aBranchIsFollowedIntoInheritedMethodsOverridesAndInterfaces() throws ClassNotFoundException {
        assertThat(warned("""
                final Rule inherited = every(D, () -> all(L, atOnce(2), p -> new Sub().inherited(p)));
                final Rule shared = every(D, () -> all(L, atOnce(2), p -> Sub.shared(p)));
                final Rule override = every(D, () -> all(L, atOnce(2), p -> { Base b = new Sub(); b.hook(p); }));
                final Rule template = every(D, () -> all(L, atOnce(2), p -> new Sub().callsHook(p)));
                final Rule implemented = every(D, () -> all(L, atOnce(2), p -> { Part c = new Car(); c.go(p); }));
                final Rule byDefault = every(D, () -> all(L, atOnce(2), p -> new Walk().byDefault(p)));
                final Rule fan = every(D, () -> new SubFan().fan());
                final Rule fork = every(D, () -> new SubFan().fork(Shop::book));
                final Rule object = every(D, () -> all(L, atOnce(2), new Booking()));
                """))
                .containsExactlyInAnyOrder(
                        "inherited",
                        "shared",
                        "override",
                        "template",
                        "implemented",
                        "byDefault",
                        "fan",
                        "fork",
                        "object");
    }

    @Test
    void aCallReachesTheObjectsThatItsRuleMakesCapturesOrReadsFromAField() throws ClassNotFoundException {
        assertThat(warned("""
                static final Map<String, Part> PARTS = new HashMap<>();
                static { PARTS.put("a", new Car()); }
                final Part car = new Car();
                final Part walk = new Walk();
                final Rule made = every(D, () -> each(new Car()));
                final Rule lambda = every(D, () -> each(p -> book(p)));
                final Rule field = every(D, () -> each(car));
                final Rule registered = every(D, () -> each(PARTS.get("a")));
                final Rule business = every(D, () -> all(L, atOnce(2), p -> ((Template) this).reserve(p)));
                final Rule otherField = every(D, () -> each(walk));
                final Rule otherObject = every(D, () -> each(new Walk()));
                """)).containsExactlyInAnyOrder("made", "lambda", "field", "registered", "business");
    }

    @Test
    void anUndoThatTheBranchDoesNotReachOrAnInheritedChoiceGetsNoWarning() throws ClassNotFoundException {
        assertThat(warned("""
                final Rule away = every(D, () -> all(L, atOnce(2), p -> new Sub().off(p)));
                final Rule template = every(D, () -> all(L, atOnce(2), p -> new Sub().callsOff(p)));
                final Rule base = every(D, () -> all(L, atOnce(2), p -> new Base().hook(p)));
                final Rule bySuper = every(D, () -> all(L, atOnce(2), p -> new Sub().callsSuper(p)));
                final Rule hidden = every(D, () -> all(L, atOnce(2), p -> new Sub().callsHidden(p)));
                final Rule parent = every(D, () -> { book("a"); new SubFan().fork(_ -> {}); });
                final Rule constant = every(D, () -> all(L, Sub.KEPT, Shop::book));
                final Rule helper = every(D, () -> all(L, Sub.kept(), Shop::book));
                """)).isEmpty();
    }
}
