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
                @Test void readsForEver() throws Exception {
                    new ProcessBuilder("sh", "-c", "echo $$ >pid; exec sleep 600").start().getInputStream().read();
                }""");
        compile("one", "LaterTest", PASSES);
        compile("two", "PatientTest", "@Test @Timeout(600) void waits() throws Exception { Thread.sleep(10_000); }");

        assertThat(run("default", TIMEOUT)).isEqualTo(1);

        assertThat(printed)
                .contains("StuckTest: readsForEver()", "did not end within 8 s", "at sample.StuckTest.readsForEver(")
                .contains("2 passed, 1 failed");
        assertThat(root.resolve("target/test-reports/failed.properties"))
                .content()
                .contains("StuckTest")
                .doesNotContain("LaterTest");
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
