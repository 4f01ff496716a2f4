package kontor.testkit.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shell functions of {@code ./kontor} and the look-up in Java agree. No test here installs or runs a real tool. */
class TestToolsTest {
    private static final String PRELUDE = """
            set -euo pipefail
            say() { echo "$*" >&2; }
            . ../test-runner/tools.sh
            all_tools() { echo gradle; }
            find_conda() { return 1; }
            on_path() { echo "$XDG_CACHE_HOME/system/bin/$1"; }
            """;

    @TempDir
    private Path folder = Path.of("");

    @Test
    void aToolThatSetupHasFoundIsFoundWithoutAPath() throws Exception {
        var gradle = gradle("9.1.0");

        assertThat(shell("setup_tools")).contains(gradle.toString(), "exit 0");
        assertThat(shell("missing_tools")).isEqualTo("exit 0");
        assertThat(tools().find("gradle")).isEqualTo(gradle);
    }

    @Test
    void aToolThatIsTooOldIsMissingAndSetupSaysWhatToDo() throws Exception {
        gradle("9.0.0");

        assertThat(shell("missing_tools")).isEqualTo("gradle\nexit 0");
        assertThat(shell("setup_tools")).contains("install micromamba", "exit 1");
        assertThatThrownBy(() -> tools().find("gradle")).hasMessageEndingWith("run ./kontor setup");
    }

    @Test
    void aForbiddenToolFailsInAShellUntilItIsOfferedAgain() throws Exception {
        gradle("10.0");

        assertThat(shell("use_tools; forbid_tools; gradle")).contains("integration group", "exit 127");
        assertThat(shell("forbid_tools; use_tools; gradle")).isEqualTo("it runs\nexit 0");
    }

    @Test
    void aForbiddenToolIsRefusedInJavaEvenIfItIsInstalled() throws Exception {
        var forbidden = new TestTools(Map.of("PATH", "/bin", "TEST_TOOLS_FORBIDDEN", "true"));

        assertThat(shell("forbid_tools; printenv TEST_TOOLS_FORBIDDEN")).isEqualTo("true\nexit 0");
        assertThatThrownBy(() -> forbidden.find("sh")).hasMessageContaining("runtime/test-runner/groups.txt");
    }

    @Test
    void setupRefusesAnUnknownArgumentAndListsTheTools() throws Exception {
        assertThat(shell("setup_tools gardle")).contains("'gardle'", "all: gradle", "exit 2");
    }

    private TestTools tools() {
        return new TestTools(Map.of("XDG_CACHE_HOME", folder.toString()));
    }

    /** Creates the files by which an installation of Gradle is recognised. */
    private Path gradle(String version) throws IOException {
        Files.createFile(
                Files.createDirectories(folder.resolve("system/lib")).resolve("gradle-core-" + version + ".jar"));
        var program = Files.createDirectory(folder.resolve("system/bin")).resolve("gradle");
        Files.writeString(program, "#!/bin/sh\necho it runs\n");
        return Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }

    private String shell(String commands) throws IOException, InterruptedException {
        var builder = new ProcessBuilder("bash", "-c", PRELUDE + commands).redirectErrorStream(true);
        builder.environment().put("XDG_CACHE_HOME", folder.toString());
        builder.environment().put("LC_ALL", "C");
        builder.environment().remove("TEST_TOOLS_FORBIDDEN");
        var bash = builder.start();
        return bash.inputReader().readAllAsString() + "exit " + bash.waitFor();
    }
}
