package kontor.testkit.postgres;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import kontor.testkit.FreePorts;
import org.jspecify.annotations.Nullable;

/**
 * A real PostgreSQL from the system's packages, on a free loopback port, with its data in a temporary folder. The test's
 * class path must have the JDBC driver.
 *
 * <p>The server ends with the process that started it, however that process ends: a watchdog shell stops the server and
 * deletes its folder when its input is closed.
 */
public final class PostgresServer implements AutoCloseable {
    /** The administrator. */
    public static final String USER = "kontor_admin";

    private static final Duration START_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration PAUSE = Duration.ofMillis(50);
    // PostgreSQL refuses to run as root.
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));
    private static final String UNPRIVILEGED = "nobody";
    // SIGQUIT ends the server and its sessions as a crash would. A line asks for that alone, and keeps the data.
    private static final String WATCHED = """
            "$@" >>server.log 2>&1 </dev/null &
            read -r keep
            kill -QUIT $!
            wait $!
            [ -n "$keep" ] || rm -rf "$PWD"
            """;

    private final Path folder;
    private final int port = FreePorts.one();
    private final String password = UUID.randomUUID().toString();
    private final AtomicInteger databases = new AtomicInteger();
    private @Nullable Process shell;

    private PostgresServer(Path folder) {
        this.folder = folder;
    }

    /** Returns the server that all tests of this process share, and starts it on first use. */
    public static PostgresServer shared() {
        return Shared.SERVER;
    }

    private static final class Shared {
        static final PostgresServer SERVER = create();
    }

    /** Creates and starts a separate server, for a test that stops it. */
    public static PostgresServer create() {
        try {
            var server = new PostgresServer(Files.createTempDirectory("kontor-postgres"));
            server.initialise();
            server.start();
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void initialise() throws IOException {
        var secret = Files.writeString(folder.resolve("password"), password);
        for (var file : IS_ROOT ? List.of(folder, secret) : List.<Path>of()) {
            Files.setOwner(
                    file, file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(UNPRIVILEGED));
        }
        var command = command("initdb -D data -U " + USER + " -A scram-sha-256 --pwfile=password -E UTF8 --no-sync");
        var initdb = builder(command).redirectOutput(log().toFile()).start();
        if (initdb.onExit().join().exitValue() != 0) {
            throw new IllegalStateException("initdb has failed:\n" + Files.readString(log()));
        }
    }

    /** Starts the server on the data in its folder, and waits until it accepts connections. */
    public void start() throws IOException {
        var command = new ArrayList<>(List.of("/bin/sh", "-c", WATCHED, "sh"));
        command.addAll(command("postgres -D data -h 127.0.0.1 -p " + port + " -c unix_socket_directories="));
        shell = builder(command).start();
        long until = System.nanoTime() + START_TIMEOUT.toNanos();
        while (true) {
            try {
                connect("postgres").close();
                return;
            } catch (SQLException e) {
                if (System.nanoTime() - until > 0) {
                    throw new IllegalStateException("PostgreSQL did not start:\n" + Files.readString(log()), e);
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    private ProcessBuilder builder(List<String> command) {
        var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("LC_ALL", "C");
        return builder;
    }

    private static List<String> command(String line) {
        var words = new ArrayList<>(List.of(line.split(" ", -1)));
        words.set(0, programs().resolve(words.getFirst()).toString());
        if (IS_ROOT) {
            words.addAll(0, List.of("setpriv", "--reuid", UNPRIVILEGED, "--regid", "65534", "--clear-groups"));
        }
        return words;
    }

    // Debian keeps the server's programs off the PATH, in a folder for each version.
    private static Path programs() {
        var versions = Objects.requireNonNullElse(new File("/usr/lib/postgresql").listFiles(), new File[0]);
        var path = Objects.requireNonNullElse(System.getenv("PATH"), "").split(File.pathSeparator, -1);
        return Stream.concat(
                        Stream.of(path).map(Path::of),
                        Stream.of(versions).map(one -> one.toPath().resolve("bin")))
                .filter(one -> Files.isExecutable(one.resolve("initdb")))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("this test needs the server of PostgreSQL, and initdb is"
                        + " neither on the PATH nor in /usr/lib/postgresql; ./kontor test installs it"));
    }

    private Path log() {
        return folder.resolve("server.log");
    }

    /** Returns the server's data directory. */
    public Path data() {
        return folder.resolve("data");
    }

    public int port() {
        return port;
    }

    /** The password of {@link #USER}. */
    public String password() {
        return password;
    }

    /** Creates an empty database, and returns its name. */
    public String newDatabase() throws SQLException {
        var name = "test_" + databases.incrementAndGet();
        try (var connection = connect("postgres");
                var statement = connection.createStatement()) {
            statement.execute("create database " + name);
        }
        return name;
    }

    /** Returns the JDBC URL of a database, without user and password. */
    public String url(String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database;
    }

    /** Connects as the administrator. */
    public Connection connect(String database) throws SQLException {
        return DriverManager.getConnection(url(database), USER, password);
    }

    /** Ends the server as a crash would. It can be started again, and then recovers from its log. */
    public void kill() throws IOException {
        end("keep\n");
    }

    /** Stops the server, and deletes its data. */
    @Override
    public void close() throws IOException {
        if (shell == null) {
            start();
        }
        end("");
    }

    private void end(String line) throws IOException {
        var running = Objects.requireNonNull(shell, "the server does not run");
        shell = null;
        try (var input = running.outputWriter()) {
            input.write(line);
        }
        var _ = running.onExit().join();
    }
}
