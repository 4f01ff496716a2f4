package kontor.node.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The JVM's start-up cache, which the first node writes when it stops, as arranged by the launcher. The JVM writes it
 * no matter how the process ends. A failed command has loaded only a few classes, so its recording is deleted before
 * the JVM turns it into a cache, which is also the slowest part.
 */
public final class StartUpCache {
    /** The cache's folder, or null if this JVM does not write a cache. */
    private static final @Nullable Path FOLDER = folder();

    private static volatile boolean trained;

    private StartUpCache() {}

    private static @Nullable Path folder() {
        var folder = System.getProperty("kontor.start-up-cache");
        return folder == null ? null : Path.of(folder);
    }

    /** Ensures that the cache is written only if this process has run a node. */
    public static void discardUnlessTrained() {
        var folder = FOLDER;
        if (folder != null) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> discard(folder), "start-up cache"));
        }
    }

    /** Records that a node has started. */
    static void trained() {
        trained = true;
    }

    private static void discard(Path folder) {
        if (trained) {
            return;
        }
        try (var files = Files.newDirectoryStream(folder)) {
            for (var file : files) {
                Files.deleteIfExists(file);
            }
            Files.deleteIfExists(folder);
        } catch (IOException e) {
            // Either another failed start deleted it first, or the next start gets a small cache.
        }
        silence();
    }

    /** Explains why the process takes a few more seconds to end. This is its last output. */
    static void announce() {
        if (FOLDER == null || !trained) {
            return;
        }
        System.err.println("kontor: stopped; writing the start-up cache, so that the next start takes half the time");
        silence();
    }

    /** The JVM's output while it writes the cache is useless, and no option silences it. */
    private static void silence() {
        System.err.close();
        System.out.close();
    }
}
