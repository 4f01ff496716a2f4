package kontor.node.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MavenCacheTest {
    @TempDir
    Path folder;

    /** Returns the folder of a library in the cache; the installation's jar of it reads "today". */
    private Path cached(String library, String content, String origin) throws IOException {
        var place = Path.of("kontor", library, "1.0");
        var jar = library + "-1.0.jar";
        Files.writeString(
                Files.createDirectories(folder.resolve("installation").resolve(place))
                        .resolve(jar),
                "today");
        var copy = Files.createDirectories(folder.resolve("cache").resolve(place));
        Files.writeString(copy.resolve(jar), content);
        Files.writeString(copy.resolve("_remote.repositories"), jar + ">" + origin + "=\n");
        return copy;
    }

    @Test
    void onlyTheCopiesThatAProjectOfAnotherBuildHasLeftAreDeleted() throws IOException {
        var outdated = cached("sdk", "earlier", "kontor");
        var current = cached("kernel", "today", "kontor");
        var installedByHand = cached("testkit", "patched", "");

        var dropped = new MavenCache(folder.resolve("cache")).dropOtherThan(folder.resolve("installation"));

        assertThat(dropped).containsExactly(outdated);
        assertThat(outdated).doesNotExist();
        assertThat(current).isNotEmptyDirectory();
        assertThat(installedByHand).isNotEmptyDirectory();
    }
}
