package kontor.node.docs;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the tutorial and the page on libraries with a {@link PageReader}. */
class TutorialIT {
    @TempDir
    Path folder;

    @Test
    void theTutorialDoesWhatItSays() throws Exception {
        try (var reader = new PageReader(folder)) {
            reader.follow("docs/start/tutorial.md");
        }
    }

    @Test
    void aBusinessWithLibrariesRunsAsTheManualSays() throws Exception {
        try (var reader = new PageReader(folder)) {
            reader.follow("docs/add/libraries.md");
        }
    }
}
