package kontor.testkit.postgres;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import kontor.testkit.tools.TestTools;

/** Runs the programs of PostgreSQL and PgBouncer in a folder, which has their output in {@code server.log}. */
final class ServerPrograms {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration PAUSE = Duration.ofMillis(50);
    // Both refuse to run as root.
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));
    // The user and group that Linux reserves for "nobody", whatever their names are.
    private static final int UNPRIVILEGED = 65534;

    /** A question to a server that may not answer yet. */
    interface Condition {
        boolean holds() throws SQLException;
    }

    private ServerPrograms() {}

    static Path newFolder(String prefix) throws IOException {
        return handOver(Files.createTempDirectory(prefix));
    }

    /** Gives a file to the account that the programs run as. */
    static Path handOver(Path file) throws IOException {
        return IS_ROOT ? Files.setAttribute(file, "unix:uid", UNPRIVILEGED) : file;
    }

    /** Runs a program to its end. */
    static void run(Path folder, List<String> words) throws IOException {
        var process = builder(folder, command(words))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log(folder).toFile()))
                .start();
        if (process.onExit().join().exitValue() != 0) {
            throw new IllegalStateException(words.getFirst() + " has failed:\n" + Files.readString(log(folder)));
        }
    }

    /** Starts a shell script, which gets the program as its arguments. */
    static Process watched(Path folder, String script, List<String> words) throws IOException {
        var command = new ArrayList<>(List.of("/bin/sh", "-c", script, "sh"));
        command.addAll(command(words));
        return builder(folder, command).start();
    }

    static void await(String failure, Path folder, Condition condition) throws IOException {
        long until = System.nanoTime() + TIMEOUT.toNanos();
        SQLException last = null;
        while (System.nanoTime() - until < 0) {
            try {
                if (condition.holds()) {
                    return;
                }
            } catch (SQLException e) {
                last = e;
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        throw new IllegalStateException(failure + ":\n" + Files.readString(log(folder)), last);
    }

    private static Path log(Path folder) {
        return folder.resolve("server.log");
    }

    private static ProcessBuilder builder(Path folder, List<String> command) {
        var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("LC_ALL", "C");
        return builder;
    }

    private static List<String> command(List<String> given) {
        var words = new ArrayList<>(given);
        words.set(0, find(words.getFirst()).toString());
        if (IS_ROOT) {
            words.addAll(0, List.of("setpriv", "--reuid=" + UNPRIVILEGED, "--regid=" + UNPRIVILEGED, "--clear-groups"));
        }
        return words;
    }

    // Debian keeps the server's programs off the PATH, in a folder for each version, and PgBouncer in /usr/sbin.
    private static Path find(String program) {
        var versions = Objects.requireNonNullElse(new File("/usr/lib/postgresql").listFiles(), new File[0]);
        var folders = Stream.concat(
                Stream.of(versions).map(one -> one.toPath().resolve("bin")), Stream.of(Path.of("/usr/sbin")));
        return TestTools.installed().find(program, folders.map(one -> one.resolve(program)));
    }
}
