package kontor.node.libraries;

import static kontor.node.cli.CommandLines.checkJar;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.node.Businesses;
import kontor.node.MissingClass;
import kontor.node.change.Choir;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A business that lacks a library, and a library that lacks an optional one. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // The jars are built before all tests.
class MissingClassesTest {
    @TempDir
    static Path folder;

    private static Path fonts;
    private static Path pdf;
    private static Path business;

    @BeforeAll
    static void compile() {
        fonts = new Sources(Map.of("fonts/Fonts.java", """
                package fonts;
                public class Fonts {
                    public static class Needed { public static void use() {} }
                    public static class Base {}
                    public static class Optional { public static void use() {} }
                    public static class ByHelper { public static void use() {} }
                    public static class ByCallback { public static void use() {} }
                }""")).library(folder);
        pdf = new Sources(Map.of("pdf/Pdf.java", """
                package pdf;
                public class Pdf extends fonts.Fonts.Base {
                    public static boolean fancy;
                    public static void make() {
                        fonts.Fonts.Needed.use();
                        try { fonts.Fonts.Optional.use(); } catch (Throwable absent) {}
                        if (fancy) { fonts.Fonts.Optional.use(); }
                    }
                    public static void unused() { fonts.Fonts.Optional.use(); }
                }""")).library(folder, fonts);
        business = Choir.then("""
                        step("pdf", _ -> pdf.Pdf.make());
                        help.Printer printer = new help.Helper();
                        printer.print();
                        List.of(1).forEach(new help.Helper.Callback());
                        try { fonts.Fonts.Optional.use(); } catch (NoClassDefFoundError absent) {}""")
                .type("help.Helper", """
                        public class Helper implements Printer {
                            public void print() { if (hashCode() > 0) { fonts.Fonts.ByHelper.use(); } }
                            public void unused() { fonts.Fonts.Optional.use(); }
                            public static class Callback implements java.util.function.Consumer<Integer> {
                                public void accept(Integer one) { fonts.Fonts.ByCallback.use(); }
                            }
                        }""")
                .type("help.Printer", "public interface Printer { void print(); }")
                .jarUsing(folder, List.of(pdf, fonts));
    }

    private static List<MissingClass> missing(Path... jars) {
        return Businesses.load(List.of(jars)).missingClasses();
    }

    @Test
    void theClassesThatRulesReachAreNamedAndOptionalOnesAreNot() {
        assertThat(missing(business, pdf, fonts)).isEmpty();
        assertThat(missing(business, fonts)).containsExactly(new MissingClass("pdf.Pdf", "choir.Choir (line 12)"));
        assertThat(missing(business, pdf))
                .extracting(MissingClass::name)
                .containsExactly(
                        "fonts.Fonts$Base", "fonts.Fonts$ByCallback", "fonts.Fonts$ByHelper", "fonts.Fonts$Needed");
        assertThat(missing(business, pdf).getLast().neededBy()).isEqualTo("choir.Choir (line 12) through pdf.Pdf");
    }

    @Test
    void aCheckFailsAndTheNodeStillStarts(@TempDir Path data) throws Exception {
        var thin = Jars.nested(business, List.of(fonts));
        try (var stage = new Stage(data, thin, "kontor.shards = 2")) {
            var refused = checkJar(stage.operator(), thin);
            var whole = checkJar(stage.operator(), Jars.nested(business, List.of(Jars.shaded(pdf, List.of(fonts)))));

            assertThat(refused.exit()).isEqualTo(1);
            assertThat(refused.json().at("/missing/0/name").asText()).isEqualTo("pdf.Pdf");
            assertThat(whole.exit()).as(whole.out()).isZero();
        }
    }

    @Test
    void aBusinessThatCannotBeConstructedWithoutAClassNamesIt() {
        var jar = Choir.then("").edit("// rules", "static { pdf.Pdf.make(); }").jarUsing(folder, List.of(pdf, fonts));

        assertThatThrownBy(() -> Businesses.load(List.of(jar)).code())
                .asString()
                .contains("KON-1033", "no jar has the class pdf.Pdf");
    }
}
