package kontor.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests of a small repository in real JVMs. Its folder has a space in its name. */
class TestRunTest {
    private static final String PASSES = "@Test void passes() {}";

    private Path root;
    private String printed;

    @BeforeEach
    void writeTheRepository(@TempDir Path folder) throws IOException {
        root = folder.resolve("my checkout");
        write("pom.xml", Files.readString(Path.of("../../pom.xml")));
        write(GroupRules.FILE, "integration * @slow\ncore * *Test\n");
        for (var module : List.of("one", "two")) {
            write(module + "/pom.xml", "<project/>");
            write(module + "/target/test.classpath", System.getProperty("java.class.path"));
            Files.createDirectory(root.resolve(module + "/target/test-classes"));
        }
    }

    @Test
    void eachClassRunsUnderExactlyOneOfTheTwoCommands() throws Exception {
        compile("one", "UnitTest", PASSES + "@Test void elsewhere() { Assumptions.abort(\"needs Linux\"); }");
        compile("one", "ServerTest", "@Nested class Inner { @Tag(\"slow\") @RepeatedTest(3) void starts() {} }");

        assertThat(run("default")).isZero();
        assertThat(printed)
                .contains("UnitTest elsewhere(): needs Linux", "one (core)", "\n1 passed, 0 failed, 1 skipped\n")
                .endsWith("./kontor test --integration\n")
                .doesNotContain("ServerTest");
        assertThat(run("integration")).isZero();
        assertThat(printed).contains("3 passed, 0 failed").doesNotContain("UnitTest");
    }

    @Test
    void theTagOfAParameterizedClassDecidesItsGroup() throws Exception {
        var annotations = """
                @Tag("slow") @org.junit.jupiter.params.ParameterizedClass
                @org.junit.jupiter.params.provider.ValueSource(ints = {1, 2})
                """;
        compile("one", annotations, "StoresTest", PASSES);

        assertThat(run("integration")).isZero();
        assertThat(printed).contains("2 passed, 0 failed");
    }

    @Test
    void oneFailureHidesNoOtherAndOnlyFailuresAreRepeatedWithTheirSeed() throws Exception {
        compile("one", "SeededTest", "@Test void draws() { assert Integer.getInteger(\"kontor.seed\", 0) != 42; }");
        compile("two", "FixtureTest", PASSES + "@BeforeAll static void start() { throw new Error(\"no server\"); }");
        compile("two", "GoodTest", PASSES);

        assertThat(run("default", "-Dkontor.seed=42")).isEqualTo(1);
        assertThat(printed).contains("1 passed, 2 failed", "no server", "SeededTest.java:1", "test --failed");
        assertThat(printed.substring(printed.lastIndexOf("\nFailed\n"))).contains("java.lang.Error: no server");

        assertThat(run("all", "-Dtest=SeededTest", "-Dkontor.seed=1")).isZero();
        compile("two", "FixtureTest", PASSES);
        assertThat(run("failed")).isEqualTo(1);
        assertThat(printed)
                .contains("1 passed, 1 failed", "one SeededTest: draws()")
                .doesNotContain("GoodTest");

        compile("one", "SeededTest", PASSES);
        assertThat(run("failed")).isZero();
        assertThat(printed).contains("1 passed, 0 failed");
        assertThat(run("failed")).isZero();
        assertThat(printed).startsWith("No failed test class");
    }

    @Test
    void aJvmThatExitsEarlyFailsEvenWithStatusZero() throws Exception {
        compile("one", "ExitTest", "@Test void exits() { System.exit(0); }");

        assertThat(run("default")).isEqualTo(1);
        assertThat(run("failed", "-Dmaven.test.failure.ignore=true")).isZero();
        assertThat(printed).contains("status 0, and 1 test classes had not finished");
    }

    @Test
    void aMethodThatPassesDoesNotClearTheFailureOfItsClass() throws Exception {
        compile("one", "MixedTest", PASSES + "@Test void fails() { assert false; }");

        assertThat(run("default")).isEqualTo(1);
        assertThat(run("all", "-Dtest=Mixed*#passes")).isZero();
        assertThat(printed).contains("1 passed, 0 failed");
        assertThat(run("failed")).isEqualTo(1);
    }

    @Test
    void aClassOfNoGroupFailsTheRunBeforeAnyTest() throws Exception {
        compile("one", "GoodTest", PASSES + "static class ForgottenTest {" + PASSES + "}");
        compile("two", "ProcessIT", PASSES);
        compile("two", "Checks", "@Tag(\"slow\")" + PASSES);

        assertThat(run("default")).isEqualTo(2);
        assertThat(printed)
                .contains("no group", "GoodTest$ForgottenTest", "ProcessIT", "Checks")
                .doesNotContain("passed");
    }

    @Test
    void aRuleForARenamedClassAndAMisspeltNameAreRefused() throws Exception {
        compile("one", "GoodTest", PASSES);
        write(GroupRules.FILE, "core one GoodTest OldTest");

        assertThat(run("default")).isEqualTo(2);
        assertThat(printed).contains("groups.txt:1: OldTest selects no test class in one");
        assertThat(run("all", "-Dtest=GoodTest,GodTest")).isEqualTo(2);
        assertThat(printed).startsWith("No test matches GodTest");
        assertThat(run("integration", "-Dtest=GoodTest")).isEqualTo(2);
        assertThat(printed).startsWith("These options select no test");
    }

    @Test
    void aTestThatJUnitWouldIgnoreAndAMisspeltMethodAreRefused() throws Exception {
        compile("one", "GoodTest", PASSES);
        assertThat(run("all", "-Dtest=GoodTest#passes(),GoodTest#typo")).isEqualTo(2);
        assertThat(printed).startsWith("No test matches GoodTest#typo.");

        compile("two", "HiddenTest", "@Test private void hidden() {}");
        assertThat(run("default")).isEqualTo(2);
        assertThat(printed).contains("hidden()", "must not be private");
    }

    @Test
    void aRandomFailureIsRepeatedWithItsSeedAndItsRemovalIsReported() throws Exception {
        compile("one", "RandomTest", "@Test void draws() { assert false : Long.getLong(\"kontor.default-seed\"); }");
        assertThat(run("default")).isEqualTo(1);
        var seed = printed.lines()
                .filter(line -> line.matches(".*AssertionError: -?\\d+"))
                .findFirst()
                .orElseThrow();
        assertThat(run("failed")).isEqualTo(1);
        assertThat(printed).contains(seed);

        Files.delete(root.resolve("one/target/test-classes/sample/RandomTest.class"));
        assertThat(run("failed")).isEqualTo(2);
        assertThat(printed).contains("no longer exist: one sample.RandomTest");
    }

    private int run(String... arguments) throws IOException, InterruptedException {
        var options = Options.parse(
                Stream.concat(Stream.of(arguments), Stream.of("one", "two")).toList());
        var output = new ByteArrayOutputStream();
        int status = new TestRun(root, options, new PrintStream(output, true, StandardCharsets.UTF_8)).run();
        printed = output.toString(StandardCharsets.UTF_8);
        return status;
    }

    private void compile(String module, String name, String body) throws IOException {
        compile(module, "", name, body);
    }

    private void compile(String module, String annotations, String name, String body) throws IOException {
        var source = write(
                module + "/" + name + ".java",
                "package sample; import org.junit.jupiter.api.*; " + annotations + "class " + name + " {" + body + "}");
        var classes = root.resolve(module + "/target/test-classes").toString();
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-d", classes, source.toString()))
                .isZero();
    }

    private Path write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        return Files.writeString(root.resolve(path), text);
    }
}
