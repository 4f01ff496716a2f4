package kontor.testkit.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import kontor.testkit.FreePorts;
import kontor.testkit.tools.TestTools;

/** A real MariaDB on a free loopback port, without accounts or TLS. It ends with the process that started it. */
public final class MariaDbServer implements AutoCloseable {
    private static final String WATCHED = """
            mkdir data
            "$@" --datadir="$PWD/data" --socket="$PWD/socket" --tmpdir="$PWD" >>server.log 2>&1 </dev/null &
            read -r line
            kill -KILL $!
            wait $!
            rm -rf "$PWD"
            """;

    private final int port = FreePorts.one();
    private final Process shell;

    /** Starts it, and creates the database {@code books}. The test's class path must have the JDBC driver. */
    public MariaDbServer() throws IOException {
        var folder = Files.createTempDirectory("kontor-mariadb");
        var command = List.of(
                "/bin/sh",
                "-c",
                WATCHED,
                "sh",
                TestTools.installed()
                        .find("mariadbd", Stream.of(Path.of("/usr/sbin/mariadbd")))
                        .toString(),
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--bind-address=127.0.0.1",
                "--port=" + port,
                "--skip-grant-tables",
                "--innodb-log-file-size=8M",
                "--loose-innodb-snapshot-isolation=ON");
        shell = new ProcessBuilder(command).directory(folder.toFile()).start();
        ServerPrograms.await("MariaDB did not start", folder, this::createDatabase);
    }

    private boolean createDatabase() throws SQLException {
        try (var connection = DriverManager.getConnection("jdbc:mariadb://127.0.0.1:" + port + "/?sslMode=disable");
                var statement = connection.createStatement()) {
            return !statement.execute("create database books character set utf8mb4");
        }
    }

    public String url() {
        return "jdbc:mariadb://127.0.0.1:" + port + "/books?sslMode=disable&allowMultiQueries=true";
    }

    @Override
    public void close() throws IOException {
        shell.outputWriter().close();
        var _ = shell.onExit().join();
    }
}
