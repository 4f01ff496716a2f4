package kontor.testkit.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import kontor.testkit.FreePorts;

/**
 * A real PgBouncer in transaction mode, on a free loopback port. It lets one role into every database of a
 * {@link PostgresServer}, and ends with the process that started it.
 */
public final class PgBouncer implements AutoCloseable {
    // A line asks it to read its configuration again.
    private static final String WATCHED = """
            "$@" >>server.log 2>&1 </dev/null &
            while read -r line; do kill -HUP $!; done
            kill -KILL $!
            wait $!
            rm -rf "$PWD"
            """;

    private final Path folder = ServerPrograms.newFolder("kontor-pgbouncer");
    private final int port = FreePorts.one();
    private final Process shell;

    /** Starts it, and waits until the role can connect through it. */
    public PgBouncer(PostgresServer server, String user, String password) throws IOException {
        Files.writeString(folder.resolve("users"), "\"" + user + "\" \"" + password + "\"\n");
        configure(server);
        shell = ServerPrograms.watched(folder, WATCHED, List.of("pgbouncer", "pgbouncer.ini"));
        ServerPrograms.await("PgBouncer did not start", folder, () -> connect(user, password));
    }

    private boolean connect(String user, String password) throws SQLException {
        DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/postgres", user, password)
                .close();
        return true;
    }

    // Without a reset, and with connections handed out in turn, anything that relies on a session fails soon.
    private void configure(PostgresServer server) throws IOException {
        Files.writeString(folder.resolve("pgbouncer.ini"), """
            [databases]
            * = host=127.0.0.1 port=%d
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_type = scram-sha-256
            auth_file = users
            pool_mode = transaction
            server_round_robin = 1
            server_login_retry = 1
            """.formatted(server.port(), port));
    }

    public int port() {
        return port;
    }

    /** Leads to another server from here on, as after a failover. */
    public void leadTo(PostgresServer server) throws IOException {
        configure(server);
        shell.outputWriter().append('\n').flush();
    }

    @Override
    public void close() throws IOException {
        shell.outputWriter().close();
        var _ = shell.onExit().join();
    }
}
