package kontor.node.libraries;

import static kontor.node.change.Logged.logOf;
import static kontor.node.cli.CommandLines.kontor;
import static kontor.node.libraries.TeamJars.business;
import static kontor.node.libraries.TeamJars.deploy;
import static kontor.node.libraries.TeamJars.load;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.attribute.SourceFileAttribute;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kontor.node.Businesses;
import kontor.node.KontorNode;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.cli.CommandLines.Printed;
import kontor.node.jars.ClassConflict;
import kontor.node.jars.JarCopy;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two teams bundle the same vocabulary and library, in versions that may differ. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // The jars are built before all tests.
class ClassConflictsTest {
    private static final String LABEL = """
            @Noun public record Label(String id, String zip, String city, List<Part> parts) {
                @Verb public record Wanted(String id) {}
                public String line() { return parts.stream().map(part -> zip + " " + part).toList() + "!"; }
            }""";
    private static final String PART = "public record Part(int width, int height) {}";
    private static final String PRINTER = "@Noun public interface Printer { @Verb record Jam(String id) {} }";

    @TempDir
    static Path folder;

    private static TeamJars jars;
    private static Path words;
    private static Path billing;
    private static Path fulfilment;

    @BeforeAll
    static void compile() throws IOException {
        jars = new TeamJars(folder);
        words = jars.words("words-1.jar", LABEL, PART, PRINTER);
        billing = jars.bundle(
                "billing.jar", business("billing.Billing", "final Rule see = on($.Label.created, _ -> {});"), words);
        fulfilment = jars.bundle("fulfilment.jar", business("fulfilment.Fulfilment", """
                final Rule print = on($.Label.wanted, wish -> {
                    sleep(java.time.Duration.ofDays(1));
                    db.create($.Label, new Label(wish.id(), "01067", "Dresden", List.of()));
                });"""), words);
    }

    private static Path edited(String old, String by) throws IOException {
        var types = Stream.of(LABEL, PART, PRINTER).map(type -> type.replace(old, by));
        return jars.words("words-2.jar", types.toArray(String[]::new));
    }

    private static List<ClassConflict> conflictsWith(Path otherWords) throws IOException {
        return load(jars.rebundled(billing, otherWords), fulfilment).conflicts();
    }

    private static Path library(String name, int result) throws IOException {
        return jars.named(
                name,
                new Sources(Map.of(
                                "tax/Tax.java",
                                        "package tax; public class Tax { int rate() { return " + result + "; } }",
                                "tax/package-info.java", "@Deprecated(since = \"" + result + "\") package tax;",
                                "module-info.java", "module tax.v" + result + " {}"))
                        .library(folder));
    }

    private static Printed check(KontorNode node, Object... arguments) {
        return kontor(Stream.concat(Stream.of("check", "--url", node.url()), Stream.of(arguments))
                .map(Object::toString)
                .toArray(String[]::new));
    }

    @Test
    void jarsDisagreeAboutAWordIfItsDataOrItsNameDiffers() throws IOException {
        for (var edit : List.of(
                List.of("String zip, String city", "String city, String zip", "words.Label"),
                List.of("Wanted(String id)", "Wanted(String id, @Nullable String note)", "words.Label$Wanted"),
                List.of("int width, int height", "int height, int width", "words.Part"),
                List.of("String city", "@Unique String city", "words.Label"),
                List.of("@Noun public interface", "@Noun(name = \"Press\") public interface", "words.Printer"),
                List.of("@Verb record Jam(String id) {}", "@Verb record Run(String id) {}", "words.PrinterWords"))) {
            assertThat(conflictsWith(edited(edit.get(0), edit.get(1))))
                    .as(edit.get(1))
                    .singleElement()
                    .returns(true, ClassConflict::concernsWords)
                    .returns("words-2.jar in billing.jar", ClassConflict::used)
                    .returns("words-1.jar in fulfilment.jar", ClassConflict::hidden)
                    .satisfies(conflict -> assertThat(conflict.names()).contains(edit.get(2)));
        }
    }

    @Test
    void aJarWithoutACopyDisagreesIfItConstructsARecordWhoseComponentsHaveMoved() throws IOException {
        var bare = jars.rebundled(fulfilment);
        var swapped = edited("String zip, String city", "String city, String zip");

        assertThat(load(swapped, bare).conflicts())
                .singleElement()
                .returns(true, ClassConflict::concernsWords)
                .returns("words-2.jar", ClassConflict::used)
                .returns("the vocabulary that fulfilment.jar was compiled against", ClassConflict::hidden)
                .returns(List.of("words.Label"), ClassConflict::names);
        assertThat(load(jars.rebundled(billing, swapped), bare).conflicts()).hasSize(1);
        assertThat(load(jars.rebundled(fulfilment, swapped)).conflicts()).hasSize(1);

        assertThat(load(words, bare).conflicts()).isEmpty();
        assertThat(load(edited("city", "town"), bare).conflicts()).isEmpty();
        assertThat(load(swapped, jars.rebundled(billing)).conflicts()).isEmpty();
    }

    @Test
    void aVocabularyThatIsOnlyNamedInFullIsComparedToo() throws IOException {
        var sources = new Sources(Map.of()).type("sales.Sales", """
                public final class Sales implements Business {
                    final Rule cut = on(words.$.Label.wanted, _ -> new words.Part(3, 4).width());
                }""");
        var sales = jars.rebundled(jars.bundle("sales.jar", sources, words));

        assertThat(load(edited("int width, int height", "int height, int width"), sales)
                        .conflicts())
                .singleElement()
                .returns(List.of("words.Part"), ClassConflict::names);
    }

    @Test
    void anotherMethodBodyIsAConflictButNoDisagreement() throws IOException {
        assertThat(conflictsWith(edited("\"!\"", "\"?\"")))
                .singleElement()
                .returns("words-1.jar", ClassConflict::dropping)
                .returns(List.of("words.Label"), ClassConflict::names);
    }

    @Test
    void aNounThatTheFirstCopyLacksIsNamedAsTheReasonWhyABusinessCannotBeConstructed() throws IOException {
        var more = jars.words("words-2.jar", LABEL, PART, PRINTER, "@Noun public record Box(String id) {}");
        var packing = jars.bundle(
                "packing.jar", business("packing.Packing", "final Rule see = on($.Box.created, _ -> {});"), more);

        assertThat(load(packing, billing).conflicts()).singleElement().returns(false, ClassConflict::concernsWords);
        assertThatThrownBy(() -> load(billing, packing).code())
                .asString()
                .contains("KON-1142", "billing.jar", "packing.jar");
    }

    @Test
    void copiesThatDifferOnlyByTheirCompilationAreTheSame() throws IOException {
        var stripping = ClassFile.of(
                ClassFile.ConstantPoolSharingOption.NEW_POOL, ClassFile.LineNumbersOption.DROP_LINE_NUMBERS);
        var files = Jars.read(words);
        files.replaceAll((name, bytes) -> !name.endsWith(".class")
                ? bytes
                : stripping.transformClass(stripping.parse(bytes), (out, element) -> {
                    if (!(element instanceof SourceFileAttribute)) {
                        out.with(element instanceof ClassFileVersion ? ClassFileVersion.of(65, 0) : element);
                    }
                }));

        assertThat(conflictsWith(Jars.write(folder, files))).isEmpty();
        assertThat(conflictsWith(edited("@Verb", "\n\n@Verb"))).isEmpty();
    }

    @Test
    void librariesConflictBetweenJarsInEveryPackagingButNotInsideOne() throws IOException {
        var old = library("tax-1.jar", 16);
        var current = library("tax-2.jar", 19);
        var both = jars.rebundled(billing, words, old, current);
        var taxed = jars.rebundled(fulfilment, words, current);

        assertThat(load(both, fulfilment).conflicts()).isEmpty();
        assertThat(load(billing, old, current).conflicts()).isEmpty();
        for (var release : List.of(
                load(both, taxed),
                load(Jars.shaded(billing, List.of(old)), taxed),
                load(billing, fulfilment, old, current))) {
            assertThat(release.conflicts())
                    .singleElement()
                    .returns(List.of("tax.Tax"), ClassConflict::names)
                    .returns("tax-2.jar", ClassConflict::dropping);
        }
    }

    @Test
    void twoJarsCannotBothReplaceTheCheckoutPage() throws IOException {
        var page = "templates/kontor-checkout.html";
        var blue = Jars.with(folder, billing, page, "blue");

        assertThat(load(blue, fulfilment).conflicts()).isEmpty();
        assertThat(load(blue, Jars.with(folder, fulfilment, page, "red")).conflicts())
                .singleElement()
                .returns(List.of(page), ClassConflict::names);
    }

    @Test
    void aCheckObjectsUntilAGoneBusinessOrALibraryIsConfirmed(@TempDir Path data) throws Exception {
        var swapped = jars.rebundled(billing, edited("String zip, String city", "String city, String zip"));
        var old = jars.rebundled(billing, words, library("tax-1.jar", 16));
        var current = jars.rebundled(fulfilment, words, library("tax-2.jar", 19));
        var renamed = jars.bundle(
                "accounts.jar",
                business("billing.Accounts", "final Rule other = on($.Label.created, _ -> {});")
                        .edit("public final", "@Was(\"Billing\") public final"),
                words);
        try (var node = new TeamJars(data).start("", load(billing, fulfilment))) {
            assertThat(check(node, billing))
                    .returns(1, Printed::exit)
                    .satisfies(printed -> assertThat(printed.out()).contains("--dropping Fulfilment"));
            assertThat(check(node, billing, "--dropping", "Fulfilment").exit()).isZero();
            assertThat(check(node, renamed, fulfilment).exit()).isZero();

            assertThat(check(node, old, current))
                    .returns(1, Printed::exit)
                    .satisfies(printed -> assertThat(printed.out())
                            .contains("CONFLICT tax-1.jar in billing.jar and tax-2.jar in fulfilment.jar"));
            assertThat(check(node, old, current, "--dropping", "tax-2.jar").exit())
                    .isZero();

            var refused = check(node, swapped, fulfilment, "--dropping", "words-1.jar", "--json");
            assertThat(refused.exit()).isEqualTo(1);
            assertThat(refused.json().at("/conflicts/0/names/0").asText()).isEqualTo("words.Label");

            assertThatThrownBy(() -> deploy(node, swapped, fulfilment))
                    .asString()
                    .contains("KON-1142");
            assertThat(logOf(() -> deploy(node, old, current))).contains("KON-1143");
        }
    }

    @Test
    void aReleaseThatIsDeployedAlreadyRestartsAndKeepsItsSleepingRuns(@TempDir Path data) throws Exception {
        var nodes = new TeamJars(data);
        var unique = jars.rebundled(billing, edited("String city", "@Indexed String city"));
        var release = load(unique, fulfilment);
        String run;
        try (var node = nodes.start("", asAnEarlierVersionSawIt(release))) {
            var operator = new Operator(node.url());
            run = operator.send("Label.wanted", "{'id':'l'}");
            operator.awaitState(run, "sleeping");
        }

        assertThat(logOf(() -> nodes.start("", release).close())).containsPattern("WARN.*KON-1142");

        var withoutRule = jars.bundle("fulfilment.jar", business("fulfilment.Fulfilment", ""), words);
        try (var node = nodes.start("", load(billing, withoutRule))) {
            var operator = new Operator(node.url());
            operator.finish(run);
            assertThat(operator.get("/db/Label/l").at("/state/city").asText()).isEqualTo("Dresden");
        }
    }

    // The same jars, and so the same id, as one bundle, within which nothing is compared.
    private static Businesses asAnEarlierVersionSawIt(Businesses release) {
        var copies = release.copies();
        var first = copies.getFirst();
        var others = copies.stream().skip(1).toList();
        var whole = new JarCopy(
                first.name(),
                first.file(),
                first.hash(),
                others.stream().map(JarCopy::hash).toList());
        return Businesses.loadCopies(
                Stream.concat(Stream.of(whole), others.stream()).toList());
    }
}
