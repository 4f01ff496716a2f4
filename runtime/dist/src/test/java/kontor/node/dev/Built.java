package kontor.node.dev;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Points this process at an installation: the one that the system property {@code kontor.archive} names, or else that
 * of the last build.
 */
final class Built implements BeforeAllCallback {
    // Never reset: other classes that need it may be running.
    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        System.setProperty("kontor.home", folder().toString());
    }

    /** The folder of the installation. */
    static Path folder() throws IOException {
        var told = System.getProperty("kontor.archive");
        if (told != null && !told.isBlank()) {
            return Path.of(told);
        }
        var target = Path.of("../dist/target").toAbsolutePath().normalize();
        if (Files.isDirectory(target)) {
            try (var folders = Files.newDirectoryStream(target, "kontor-*")) {
                for (var folder : folders) {
                    if (Files.isDirectory(folder.resolve("repository"))) {
                        return folder;
                    }
                }
            }
        }
        throw new AssertionError("build runtime/dist first: mvn -DskipTests -DskipITs package");
    }
}
