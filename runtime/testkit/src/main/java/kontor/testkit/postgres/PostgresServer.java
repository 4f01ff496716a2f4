package kontor.testkit.postgres;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import kontor.testkit.FreePorts;
import org.jspecify.annotations.Nullable;

/**
 * A real PostgreSQL on a free loopback port, with its data in a temporary folder. The test's
 * class path must have the JDBC driver.
 *
 * <p>The server ends with the process that started it, however that process ends: a watchdog shell stops the server and
 * deletes its folder when its input is closed.
 */
public final class PostgresServer implements AutoCloseable {
    /** The administrator. */
    public static final String USER = "kontor_admin";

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
    private final String password;
    private final AtomicInteger databases = new AtomicInteger();
    private @Nullable Process shell;

    private PostgresServer(String password) throws IOException {
        this.folder = ServerPrograms.newFolder("kontor-postgres");
        this.password = password;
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
            var server = new PostgresServer(UUID.randomUUID().toString());
            server.initialise();
            server.start();
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void initialise() throws IOException {
        ServerPrograms.handOver(Files.writeString(folder.resolve("password"), ScramSecret.of(password)));
        ServerPrograms.run(
                folder, words("initdb -D data -U " + USER + " -A scram-sha-256 --pwfile=password -E UTF8 --no-sync"));
    }

    /** Starts the server on the data in its folder, and waits until it accepts connections. */
    public void start() throws IOException {
        shell = ServerPrograms.watched(
                folder, WATCHED, words("postgres -D data -h 127.0.0.1 -p " + port + " -c unix_socket_directories="));
        await("PostgreSQL did not start", "SELECT true");
    }

    private static List<String> words(String line) {
        return List.of(line.split(" ", -1));
    }

    private void await(String failure, String query) throws IOException {
        ServerPrograms.await(failure, folder, () -> {
            try (var connection = connect("postgres");
                    var statement = connection.createStatement();
                    var row = statement.executeQuery(query)) {
                return row.next() && row.getBoolean(1);
            }
        });
    }

    /** Runs statements as the administrator. */
    public void execute(String database, String sql) throws SQLException {
        try (var connection = connect(database);
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Creates and starts a synchronous standby of this server. */
    public PostgresServer standby() throws IOException, SQLException {
        var standby = new PostgresServer(password);
        standby.follow(this);
        return standby;
    }

    /** Replaces the data of this server, which does not run, and starts it as the synchronous standby of another. */
    public void follow(PostgresServer primary) throws IOException, SQLException {
        ServerPrograms.run(folder, words("rm -rf data"));
        ServerPrograms.run(folder, words("pg_basebackup -D data -R -c fast --no-sync -d " + primary.address()));
        start();
        primary.requireStandbys("*");
        primary.await("the standby did not catch up", "SELECT sync_state = 'sync' FROM pg_stat_replication");
    }

    /** Makes this standby the primary, without a standby of its own. */
    public void promote() throws IOException, SQLException {
        requireStandbys("");
        await("the standby was not promoted", "SELECT pg_promote()");
    }

    /** Copies a database with {@code pg_dump} into a new database of this or another server, and returns its name. */
    public String dump(String database, PostgresServer target) throws IOException, SQLException {
        var copy = target.newDatabase();
        var file = "dump-" + UUID.randomUUID();
        ServerPrograms.run(folder, words("pg_dump -Fc --no-sync -f " + file + " -d " + address() + "/" + database));
        ServerPrograms.run(folder, words("pg_restore -e -d " + target.address() + "/" + copy + " " + file));
        return copy;
    }

    /** Returns a server that does not run yet, with this one's data as they are now: a disk snapshot, or a standby that lags. */
    public PostgresServer snapshot() throws IOException {
        var copy = new PostgresServer(password);
        copy.databases.set(databases.get());
        ServerPrograms.run(copy.folder, words("pg_basebackup -D data -c fast --no-sync -d " + address()));
        return copy;
    }

    /** Crashes this server, and lets a {@link #snapshot} take its address. All later commits are lost. */
    public void failOverTo(PostgresServer snapshot) throws IOException {
        kill();
        ServerPrograms.run(folder, words("rm -rf data"));
        ServerPrograms.run(folder, List.of("cp", "-a", snapshot.data().toString(), "data"));
        start();
    }

    private String address() {
        return "postgres://" + USER + ":" + password + "@127.0.0.1:" + port;
    }

    private void requireStandbys(String names) throws SQLException {
        execute("postgres", "ALTER SYSTEM SET synchronous_standby_names = '" + names + "'");
        execute("postgres", "SELECT pg_reload_conf()");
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
        execute("postgres", "create database " + name);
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

    /** Like {@link #kill}, with SIGKILL to each of the server's processes. */
    public void killNine() throws IOException {
        var watchdog = Objects.requireNonNull(shell, "the server does not run");
        var processes = watchdog.descendants().toList();
        processes.forEach(ProcessHandle::destroyForcibly);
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
