package kontor.node.docs;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the page on Kotlin with a {@link PageReader}. */
class KotlinGuideIT {
    @TempDir
    Path folder;

    @Test
    void theGuideDoesWhatItSaysAndReloadsLeakNoClassLoader() throws Exception {
        try (var reader = new PageReader(folder)) {
            reader.beforeInterrupt(new Reloads("src/main/kotlin/tea/Tea.kt")).follow("docs/add/kotlin.md");
        }
    }
}
