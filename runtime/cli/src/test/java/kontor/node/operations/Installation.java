package kontor.node.operations;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.stream.Stream;
import kontor.node.change.Stage;
import kontor.node.cli.CommandLines.Printed;
import kontor.testkit.postgres.PostgresServer;
import org.jspecify.annotations.Nullable;

/**
 * The folder and the configuration of a node.
 *
 * @param server its PostgreSQL server; null for any other store
 * @param database the name of its database on that server
 * @param settings those of its storage, which a copy keeps
 */
record Installation(Path home, @Nullable PostgresServer server, String database, String settings) {
    static Installation embedded(Path parent, String settings) throws IOException {
        return new Installation(Files.createTempDirectory(parent, "node"), null, "", settings);
    }

    static Installation on(PostgresServer server, Path parent, String settings) throws IOException, SQLException {
        return new Installation(Files.createTempDirectory(parent, "node"), server, server.newDatabase(), settings);
    }

    /** Returns the settings of a backup destination and of file storage in a folder. */
    static String storageIn(Path folder) {
        return "kontor { backup.to = \"%s\", files.place = \"%s\" }\n"
                .formatted(folder.resolve("backup"), folder.resolve("files"));
    }

    /** Returns the setting of a key folder. */
    static String keysIn(Path folder) {
        return "kontor.personal.keys = \"%s\"\n".formatted(folder.resolve("keys"));
    }

    Path data() {
        return home.resolve("data");
    }

    private String text() {
        var store = server == null
                ? ""
                : "kontor.store.postgres.url = \"%s?user=%s&password=%s\"\n"
                        .formatted(server.url(database), PostgresServer.USER, server.password());
        return "kontor { shards = 4, data = \"%s\", fetch.allow = [\"127.0.0.1\"], subscriptions.allow = [\"127.0.0.1\"] }\n"
                        .formatted(data())
                + store
                + settings;
    }

    Path conf() throws IOException {
        return Files.writeString(home.resolve("kontor.conf"), text());
    }

    Desk start() throws IOException, InterruptedException {
        return new Desk(new Stage(home, Desk.SOURCES.jar(home), text()));
    }

    Printed run(Object... command) throws IOException {
        return kontor(Stream.concat(Stream.of(command), Stream.of("--conf", conf()))
                .map(Object::toString)
                .toArray(String[]::new));
    }

    Printed succeeds(Object... command) throws IOException {
        var printed = run(command);
        assertThat(printed.exit()).as(printed.err() + printed.out()).isZero();
        return printed;
    }

    /** Returns another node of the same database. */
    Installation sibling(String other) throws IOException {
        return new Installation(Files.createTempDirectory(home.getParent(), "node"), server, database, other);
    }

    Installation with(String other) {
        return new Installation(home, server, database, other);
    }

    /** Returns an empty store of the same kind, with the same storage. */
    Installation emptied() throws IOException, SQLException {
        return server == null ? embedded(home.getParent(), settings) : on(server, home.getParent(), settings);
    }

    /** Returns the same database on a clone of its server. */
    Installation on(PostgresServer clone) throws IOException {
        return new Installation(Files.createTempDirectory(home.getParent(), "node"), clone, database, settings);
    }

    /** Returns a copy with the same storage: a dump of the database, or a copy of the data folder, whose node is stopped. */
    Installation copy() throws IOException, SQLException {
        var folder = Files.createTempDirectory(home.getParent(), "copy");
        if (server != null) {
            return new Installation(folder, server, server.dump(database, server), settings);
        }
        try (var files = Files.walk(data())) {
            for (var file : files.toList()) {
                Files.copy(file, folder.resolve("data").resolve(data().relativize(file)));
            }
        }
        return new Installation(folder, null, "", settings);
    }
}
