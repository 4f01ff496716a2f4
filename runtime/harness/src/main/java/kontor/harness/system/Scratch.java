package kontor.harness.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** The temporary folder of one benchmark. Closing it, also by Ctrl-C, ends the processes that the benchmark has started. */
public final class Scratch implements AutoCloseable {
    private final Path root;
    private final boolean keep;
    private final Thread onExit = new Thread(this::clean, "clean up");
    private int folders;

    /** Creates it inside a folder; {@code keep} leaves its files behind. */
    public Scratch(Path parent, boolean keep) {
        this.keep = keep;
        try {
            root = Files.createTempDirectory(Folders.create(parent.toAbsolutePath()), "kontor-bench-");
            // PostgreSQL may run as another user, who has to reach its folder.
            Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwx--x--x"));
        } catch (IOException e) {
            throw BenchException.failed("no folder can be created in " + parent + "; name another with --data", e);
        }
        Runtime.getRuntime().addShutdownHook(onExit);
    }

    /** The folder itself. */
    public Path root() {
        return root;
    }

    /** A new, empty folder. */
    public Path folder(String name) {
        return Folders.create(root.resolve(++folders + "-" + name.replaceAll("\\W+", "-")));
    }

    /** Deletes a folder that is no longer needed, unless files are kept. */
    public void discard(Path folder) {
        if (!keep) {
            Folders.delete(folder);
        }
    }

    @Override
    public void close() {
        clean();
        try {
            Runtime.getRuntime().removeShutdownHook(onExit);
        } catch (IllegalStateException e) {
            // The process is ending already.
        }
    }

    private synchronized void clean() {
        Child.killAll();
        discard(root);
        // After Ctrl-C the benchmark's own thread goes on, and may have started another.
        Child.killAll();
    }
}
