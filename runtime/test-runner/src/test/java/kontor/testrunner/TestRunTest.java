package kontor.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

class TestRunTest extends SampleRepository {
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
    void theRemovalOfAFailedClassIsReported() throws Exception {
        compile("one", "RandomTest", "@Test void draws() { assert false; }");
        assertThat(run("default")).isEqualTo(1);

        Files.delete(root.resolve("one/target/test-classes/sample/RandomTest.class"));
        assertThat(run("failed")).isEqualTo(2);
        assertThat(printed).contains("no longer exist: one sample.RandomTest");
    }

    @Test
    void eachClassOfTheSelectionRunsInExactlyOnePartition() throws Exception {
        compile("one", "AnotherGroupTest", PASSES);
        for (var name : List.of("FirstTest", "SecondTest", "ThirdTest")) {
            compile("one", "@Tag(\"slow\")", name, PASSES);
        }

        assertThat(run("integration", "-Dkontor.test.partition=1/2")).isZero();
        assertThat(printed).contains("FirstTest", "ThirdTest", "2 passed", "partition 1 of 2");
        assertThat(run("integration", "-Dkontor.test.partition=2/2")).isZero();
        assertThat(printed).contains("SecondTest", "1 passed");
        assertThat(run("integration", "-Dkontor.test.partition=4/4")).isZero();
        assertThat(printed).startsWith("No test class is left for partition 4");
        for (var wrong : List.of("0/2", "3/2", "1", "1/0")) {
            assertThat(run("integration", "-Dkontor.test.partition=" + wrong)).isEqualTo(2);
            assertThat(printed).startsWith("--partition is \"" + wrong);
        }
    }
}
