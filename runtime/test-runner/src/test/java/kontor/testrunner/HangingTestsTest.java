package kontor.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class HangingTestsTest extends SampleRepository {
    /** It also limits the set-up of the other sample classes, which a busy machine must be able to finish. */
    private static final String TIMEOUT = "-Dkontor.test.timeout=8s";

    @Test
    void aTestThatHangsFailsWithItsThreadsAndLosesItsProcessesWhileTheOthersContinue() throws Exception {
        compile("one", "@Order(1)", "StuckTest", """
                @Test void fails() { throw new Error("the real cause"); }
                @AfterAll static void readsForEver() throws Exception {
                    new ProcessBuilder("sh", "-c", "echo $$ >pid; exec sleep 600").start().getInputStream().read();
                }""");
        compile("one", "LaterTest", PASSES);
        compile(
                "two",
                "@Timeout(600)",
                "PatientTest",
                "@Nested class Inner { @Test void waits() throws Exception { Thread.sleep(10_000); } }");
        compile("two", "@Tag(\"slow\")", "EndlessTest", """
                @TestFactory java.util.stream.Stream<DynamicTest> goesOn() {
                    return java.util.stream.Stream.generate(() -> DynamicTest.dynamicTest("again", () -> Thread.sleep(200)));
                }""");

        assertThat(run("all", TIMEOUT)).isEqualTo(1);

        assertThat(printed)
                .contains(
                        "StuckTest: the set-up or clean-up after fails()",
                        "did not end within 8 s",
                        "at sample.StuckTest.readsForEver(")
                .contains("EndlessTest: goesOn()", "2 passed, 2 failed");
        assertThat(root.resolve("target/test-reports/failed.properties"))
                .content()
                .contains("StuckTest")
                .doesNotContain("LaterTest");
        assertThat(root.resolve("target/test-reports/one-core/output.log"))
                .content()
                .contains("the real cause");
        assertThatTheProcessHasEnded();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aDaemonThatATestLeavesBehindEndsWithItsJvm() throws Exception {
        compile("one", "UntidyTest", """
                @Test void starts() throws Exception {
                    new ProcessBuilder("sh", "-c", "setsid sleep 600 & echo $! >pid").start().waitFor();
                }""");

        assertThat(run("default")).isZero();

        assertThatTheProcessHasEnded();
    }

    /** A process that nobody has reaped still has an id, but no command. */
    private void assertThatTheProcessHasEnded() throws IOException {
        long pid = Long.parseLong(Files.readString(root.resolve("one/pid")).strip());
        assertThat(ProcessHandle.of(pid).flatMap(process -> process.info().command()))
                .isEmpty();
    }
}
