package kontor.harness.contender;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.harness.system.BenchException;
import kontor.harness.system.Child;
import kontor.harness.system.Folders;
import kontor.harness.system.Tools;
import kontor.testkit.FreePorts;
import kontor.testkit.tools.TestTools;
import org.jspecify.annotations.Nullable;

/** A new PostgreSQL server with its default settings, on a free loopback port. */
public final class PostgresProcess implements AutoCloseable {
    private static final String UNPRIVILEGED = "nobody";

    private final int port = FreePorts.one();
    final String password = UUID.randomUUID().toString();
    private final Network network;
    private final Child server;
    private @Nullable DistantStandby standby;

    PostgresProcess(Path folder, Network.Route route) {
        var passwordFile = Folders.write(folder.resolve("password"), password);
        var data = folder.resolve("data").toString();
        handOver(folder, passwordFile);
        var create = command(
                "initdb", "-D", data, "-E", "UTF8", "-U", "bench", "-A", "scram-sha-256", "--pwfile=" + passwordFile);
        Child.run("initdb", folder, create, Map.of("LC_ALL", "C"));
        var run = command("postgres", "-D", data, "-h", "127.0.0.1", "-p", Integer.toString(port), "-k", "");
        server = Child.start("postgres", folder, run, Map.of("LC_ALL", "C"));
        server.awaitReady(() -> server.output().contains("ready to accept connections"));
        network = new Network(port, route);
    }

    /** The way on which contenders reach it. The harness's own queries go directly. */
    public Network network() {
        return network;
    }

    static Path binaries() {
        // Debian keeps the server's programs off the PATH, in a folder for each version.
        var debian = Stream.of(Objects.requireNonNullElse(new File("/usr/lib/postgresql").listFiles(), new File[0]))
                .map(version -> version.toPath().resolve("bin/initdb"))
                .sorted(Comparator.reverseOrder());
        try {
            return TestTools.installed().find("initdb", debian).resolveSibling("");
        } catch (IllegalStateException _) {
            throw BenchException.missing(
                    "postgres needs the server of PostgreSQL 15 or newer, and initdb is neither on the PATH"
                            + " nor in /usr/lib/postgresql. Install it, for example: ./kontor setup | apt install postgresql | brew install postgresql");
        }
    }

    // PostgreSQL refuses to run as root.
    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    private static void handOver(Path... files) {
        for (var file : isRoot() ? List.of(files) : List.<Path>of()) {
            try {
                var users = file.getFileSystem().getUserPrincipalLookupService();
                Files.setOwner(file, users.lookupPrincipalByName(UNPRIVILEGED));
            } catch (IOException e) {
                throw BenchException.failed(
                        "PostgreSQL does not run as root, and " + file + " cannot be given to " + UNPRIVILEGED, e);
            }
        }
    }

    private static List<String> command(String program, String... arguments) {
        var command = new ArrayList<String>();
        if (isRoot()) {
            command.add(Tools.require("setpriv", "to run PostgreSQL as another user than root", "util-linux"));
            command.addAll(List.of("--reuid", UNPRIVILEGED, "--regid", "65534", "--clear-groups"));
        }
        command.add(binaries().resolve(program).toString());
        command.addAll(List.of(arguments));
        return command;
    }

    String url() {
        return "postgres://bench:" + password + "@127.0.0.1:" + network.port() + "/postgres";
    }

    /** The size of the tables and indexes in these schemas, after the dead versions of their rows have been removed. */
    long storedBytes(String... schemas) {
        var database = database();
        var tables = " from pg_class where relkind = 'r' and relnamespace::regnamespace::text in ('"
                + String.join("', '", schemas) + "')";
        database.execute("vacuum full " + String.join(", ", database.execute("select oid::regclass" + tables)));
        return database.number("select sum(pg_total_relation_size(oid))" + tables);
    }

    private Database database() {
        return new Database("jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=bench&password=" + password);
    }

    /** Makes each commit wait for a synchronous standby that answers after so many milliseconds; with 0, there is no standby. */
    public void delayCommits(int millis) {
        if (standby != null) {
            setStandbyNames("");
            standby.close();
            standby = null;
        }
        if (millis > 0) {
            standby = new DistantStandby(database(), Duration.ofMillis(millis));
            setStandbyNames("*");
        }
    }

    private void setStandbyNames(String names) {
        database().execute("alter system set synchronous_standby_names = '" + names + "'");
        database().execute("select pg_reload_conf()");
    }

    String version() {
        var version = Pattern.compile("PostgreSQL [\\d.]+").matcher(server.output());
        return version.find() ? version.group() : "PostgreSQL";
    }

    /** Its process; fails if that has ended. */
    ProcessHandle handle() {
        server.requireAlive();
        return server.handle();
    }

    @Override
    public void close() {
        if (standby != null) {
            standby.close();
        }
        network.close();
        server.close();
    }
}
