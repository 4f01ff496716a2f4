package kontor.node.dev;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The folder that Kontor was unpacked to, which the launcher passes as {@code -Dkontor.home}.
 *
 * @param folder the parent of {@code bin}, {@code lib} and {@code repository}
 */
record Installation(Path folder) {
    private static final String HOME = "kontor.home";

    /** Refused with KON-1950 if the property is not set or the folder is incomplete. */
    static Installation find() {
        var home = fromProperty();
        if (home == null) {
            throw new KontorException(
                    Code.INCOMPLETE_INSTALLATION,
                    "this command needs the files that come with Kontor, and kontor.home does not say where they are:"
                            + " call it as bin/kontor of the unpacked archive");
        }
        if (!Files.isDirectory(home.repository().resolve("kontor"))) {
            throw new KontorException(
                    Code.INCOMPLETE_INSTALLATION,
                    "there is no repository/kontor in " + home.folder() + "; unpack the archive again as a whole");
        }
        return home;
    }

    private static @Nullable Installation fromProperty() {
        var home = System.getProperty(HOME);
        return home == null || home.isBlank()
                ? null
                : new Installation(Path.of(home).toAbsolutePath().normalize());
    }

    /** Returns the Maven repository that holds a business's dependencies. */
    Path repository() {
        return folder.resolve("repository");
    }

    /**
     * Records the installation's path in a project, so that its {@code Main} finds the node when started from an IDE.
     * Does nothing if the property is not set.
     */
    static void noteIn(Path project) {
        var home = fromProperty();
        if (home != null) {
            try {
                Files.writeString(project.resolve(".kontor"), home.folder() + System.lineSeparator());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
