package kontor.node.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipFile;
import kontor.kernel.lint.OutsideCall;
import kontor.kernel.model.Json;
import kontor.kernel.run.step.StepResults;
import kontor.node.Businesses;
import kontor.node.change.Operator;
import kontor.node.jars.KotlinBusinesses;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a node makes of the classes that Kotlin's compiler writes. */
class KotlinProjectIT {
    @RegisterExtension
    static final Built BUILT = new Built();

    private static final String KOTLIN = """
            package tea
            import kontor.sdk.*
            import kontor.sdk.Do.*
            import kotlin.random.Random
            import kotlin.time.*

            enum class Size { SMALL, EXTRA_LARGE }
            data class Id(val value: String)
            data class Box(val id: Id, val isPaid: Boolean, val xPos: Long, val size: Size, val parts: Map<Int, List<Id>>) {
                val label get() = "box " + id
            }
            data class Defaults(val name: String, val grams: Int = 500, val spare: Int = 0, val note: String? = null, val tag: String = name + "!")
            data class Required(val name: String, val grams: Int, val isNew: Boolean = true)
            data class Hidden(private val secret: String) { private var counted = 0; override fun toString() = secret + counted }

            abstract class Base : Business
            object Single : Base() {
                val careless = on(`$`.Order.shipped) {
                    Random.nextInt()
                    (1..6).random()
                    listOf(1, 2).shuffled()
                    Clock.System.now()
                    TimeSource.Monotonic.markNow()
                    var total = 0
                    step("add") { total = 1 }
                    val tally = Tally()
                    step("count") { tally.sum += 1 }
                    hashSetOf(Size.SMALL, Size.EXTRA_LARGE).forEach { sleep(days(1)) }
                    for ((size, _) in hashMapOf(Size.SMALL to 1)) step(size.name) { }
                    setOf(Size.SMALL, Size.EXTRA_LARGE).forEach { sleep(days(1)) }
                }
            }
            class Careful : Business {
                private fun <T : Any> retried(type: Class<T>, work: () -> T) = step("own", type) { work() }
                val careful = on(`$`.Order.shipped) {
                    listOf(1, 2).shuffled(Random(7))
                    retried(String::class.java) { "" + Clock.System.now() + Random.nextInt() }
                    all(listOf("a"), String::class.java) { it.uppercase() }
                }
                val late by lazy { on(`$`.Order.shipped) { } }
                val fetching = on(`$`.Order.shipped) { java.net.URI("http://nowhere.invalid").toURL().readText() }
            }
            val stray = on(`$`.Order.shipped) { }
            class Tally { var sum = 0 }
            data class Drawn(val id: String = java.util.UUID.randomUUID().toString())
            """;

    @TempDir
    static Path folder;

    private static Businesses businesses;
    private static List<SourceCompiler.Remark> mistakes;

    @BeforeAll
    static void compile() throws IOException {
        var project = folder.resolve("tea");
        Template.write(project, null, BuildTool.MAVEN, Template.Language.KOTLIN);
        // The examples on the class path of these tests have an Order, too.
        var order = project.resolve("src/main/java/tea/Order.java");
        Files.writeString(order, Files.readString(order).replace("@Noun", "@Noun(name = \"Purchase\")"));
        var more = Files.writeString(project.resolve("src/main/kotlin/tea/More.kt"), KOTLIN);
        var read = ProjectReader.read(project);
        try (var compiler = new SourceCompiler(read)) {
            var classes = Files.createDirectories(folder.resolve("1/classes"));
            assertThat(compiler.compile(classes)).noneMatch(SourceCompiler.Remark::error);
            businesses = CompiledProject.load(classes, read.libraries()).businesses();

            Files.writeString(more, "package tea\nval wrong: Int = \"text\"");
            mistakes = compiler.compile(Files.createDirectories(folder.resolve("2/classes")));
        }
    }

    @AfterAll
    static void unload() {
        businesses.unload();
    }

    private static Object read(String type, String json) throws ClassNotFoundException {
        return Json.as(Operator.json(json), businesses.loader().loadClass("tea." + type));
    }

    @Test
    void everyConcreteBusinessIsFoundWithoutAList() {
        assertThat(businesses.classes())
                .extracting(Class::getName)
                .filteredOn(name -> name.startsWith("tea."))
                .containsExactly("tea.Careful", "tea.Single", "tea.Tea");
    }

    @Test
    void aRuleThatNoFieldOfABusinessHoldsGetsAWarning() throws IOException {
        var warnings = new ArrayList<String>();
        try (var jar = new ZipFile(businesses.copies().getFirst().file().toFile())) {
            KotlinBusinesses.in("tea.jar", jar, warnings::add);
            assertThat(KotlinBusinesses.in("test-classes", jar, warnings::add)).isEmpty();
        }

        assertThat(warnings)
                .map(warning -> warning.replaceFirst(" is a rule.*", ""))
                .containsExactlyInAnyOrder("KON-1110 tea.Careful.late", "KON-1110 tea.MoreKt.stray");
    }

    @Test
    void readingAUrlIsACallOutsideAStep() {
        assertThat(businesses.code().outsideCalls())
                .extracting(OutsideCall::rule)
                .contains("Careful.fetching");
    }

    @Test
    void aCompileErrorNamesItsLine() {
        assertThat(mistakes)
                .filteredOn(SourceCompiler.Remark::error)
                .singleElement()
                .asString()
                .contains("More.kt:2:");
    }

    @Test
    void theClockAndRandomNumbersGetWarningsOutsideAStepAndNoneInsideOne() {
        var code = businesses.code();
        var unordered = "iterates over a collection without an order, whose sequence differs between JVMs";

        assertThat(code.findings())
                .extracting(finding -> finding.line() + " " + finding.what().replaceFirst(" \\(.*", ""))
                .containsExactly(
                        "19 uses randomness",
                        "20 uses randomness",
                        "21 uses randomness",
                        "22 reads the wall clock",
                        "23 reads the wall clock",
                        "28 " + unordered,
                        "29 " + unordered);
        assertThat(code.warnings())
                .filteredOn(warning -> warning.contains("KON-1133"))
                .map(warning -> warning.replaceAll(".*\\((More.kt:\\d+)\\).*", "$1"))
                .containsExactly("More.kt:25", "More.kt:27");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Box      | {'id':{'value':'a'},'isPaid':true,'xPos':3,'size':'extra_large','parts':{'1':[{'value':'b'}]}} | Box(id=Id(value=a), isPaid=true, xPos=3, size=EXTRA_LARGE, parts={1=[Id(value=b)]})
            Defaults | {'name':'a'}                               | Defaults(name=a, grams=500, spare=0, note=null, tag=a!)
            Defaults | {'name':'a','grams':0,'note':'n','tag':''} | Defaults(name=a, grams=0, spare=0, note=n, tag=)
            Required | {'name':'a','grams':0}                     | Required(name=a, grams=0, isNew=true)
            Hidden   | {'secret':'s','counted':2}                 | s2
            """)
    void aDataClassIsReadWithItsDefaultsAndSurvivesAsTheResultOfAStep(String type, String json, String expected)
            throws Exception {
        var value = read(type, json);

        assertThat(value).hasToString(expected);
        assertThat(Json.as(StepResults.stored(value, value.getClass(), "a step"), value.getClass()))
                .hasToString(expected)
                .isEqualTo(value);
    }

    @Test
    void aMissingPropertyWithoutADefaultIsNotReadAsZeroOrNull() {
        assertThatThrownBy(() -> read("Required", "{'name':'a'}")).hasMessageContaining("'grams' is missing");
        assertThatThrownBy(() -> read("Required", "{'grams':1}")).hasMessageContaining("parameter name");
        assertThatThrownBy(() -> read("Drawn", "{}")).hasMessageContaining("not constant");
    }

    @Test
    void aPairThatWouldComeBackWithOtherClassesIsRefused() throws Exception {
        var type = businesses.loader().loadClass("kotlin.Pair");
        var pair = type.getConstructor(Object.class, Object.class);

        assertThat(StepResults.stored(pair.newInstance("a", 1), type, "a step"))
                .hasToString("{\"first\":\"a\",\"second\":1}");
        assertThatThrownBy(() -> StepResults.stored(pair.newInstance("a", 1L), type, "a step"))
                .hasMessageContaining("Long comes back as Integer");
    }
}
