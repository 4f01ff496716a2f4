package kontor.harness.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildTest {
    @TempDir
    Path folder;

    @Test
    void aProcessThatEndsBeforeItIsReadyIsReportedWithItsOutput() {
        try (var child = Child.start("server", folder, List.of("sh", "-c", "echo port taken; exit 3"), Map.of())) {
            assertThatThrownBy(() -> child.awaitReady(() -> false))
                    .hasMessageContainingAll("KON-1972", "server has ended with exit code 3", "port taken");
        }
    }

    @Test
    void closingTheScratchFolderEndsTheProcessesAndDeletesTheirFiles() {
        var scratch = new Scratch(folder, false);
        var child = Child.start("server", scratch.folder("one"), List.of("sleep", "600"), Map.of());

        scratch.close();

        assertThat(child.handle().isAlive()).isFalse();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aMissingProgramIsNamedWithItsPackage() {
        assertThatThrownBy(() -> Tools.require("no-such-program", "to test", "its-package"))
                .hasMessageContainingAll("KON-1971", "no-such-program", "apt install its-package");
    }

    @Test
    void processorTimeIncludesChildrenThatHaveEnded() {
        var stat = "77 (a (b) c) S 1 77 77 0 -1 4194560 900 0 0 0 100 20 300 4 20 0 1 0 5555";

        assertThat(Usage.processorSeconds(stat)).isEqualTo(4.24);
    }
}
