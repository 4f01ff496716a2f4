package kontor.node.docs;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the page on Spring with a {@link PageReader}. */
class SpringGuideIT {
    @TempDir
    Path folder;

    @Test
    void theGuideDoesWhatItSaysAndReloadsLeakNoClassLoader() throws Exception {
        try (var reader = new PageReader(folder)) {
            reader.beforeInterrupt(new Reloads("src/main/java/books/Books.java"))
                    .follow("docs/add/spring.md");
        }
    }
}
