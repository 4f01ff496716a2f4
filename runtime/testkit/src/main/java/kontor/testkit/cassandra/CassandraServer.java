package kontor.testkit.cassandra;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.management.Attribute;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import kontor.testkit.FreePorts;
import org.jspecify.annotations.Nullable;

/**
 * A real Cassandra in a separate process, on free loopback ports, with its data in its own folder.
 *
 * <p>Its jars come from Maven: the build writes their class path into {@code target/cassandra.classpath} (see
 * {@code maven-antrun-plugin} in the root {@code pom.xml}). They are not on the tests' class path. Cassandra 5 needs a
 * JDK 17.
 *
 * <p>The server ends with the process that started it, however that process ends: a watchdog shell kills the server
 * when its input is closed.
 */
public final class CassandraServer implements AutoCloseable {
    /** The name of the only datacenter. */
    public static final String DATACENTER = "datacenter1";

    private static final Duration START_TIMEOUT = Duration.ofSeconds(180);
    private static final String HOST = "127.0.0.1";
    private static final String SUCCESSORS_HOST = "127.0.0.2";
    private static final long PAUSE_MILLIS = 50;
    // The shell kills the server as soon as the other end of the shell's input is closed.
    private static final String WATCHED = """
            "$@" >"$OUT" 2>&1 </dev/null &
            echo $!
            cat >/dev/null
            kill -9 $!
            """;

    private final Path folder;
    private final Place place;
    private final @Nullable Guard guard;
    private @Nullable Process shell;
    private @Nullable ProcessHandle server;
    private int jmxPort;

    /** A server's port for clients; its host and port for other servers; the port of its ring's first server; its token and datacenter. */
    record Place(int port, String storageHost, int storagePort, int seedPort, long token, String datacenter) {}

    /**
     * Access control: clients connect with TLS and log in, initially as {@code cassandra} with the password
     * {@code cassandra}. The server's key is in a PKCS12 key store.
     */
    public record Guard(Path keyStore, String password) {}

    private CassandraServer(Path folder, Place place, @Nullable Guard guard) {
        this.folder = folder.toAbsolutePath();
        this.place = place;
        this.guard = guard;
    }

    /**
     * Returns the server that all tests of this process share, and starts it on first use. For repeated runs, start a
     * server beforehand and name its loopback port: {@code -Dkontor.cassandra.port=9042}.
     */
    public static CassandraServer shared() {
        return Shared.SERVER;
    }

    // Started once; stopped, and its folder deleted, when this process ends.
    private static final class Shared {
        static final CassandraServer SERVER = begin();

        private static CassandraServer begin() {
            int running = Integer.getInteger("kontor.cassandra.port", 0);
            if (running > 0) {
                return new CassandraServer(Path.of(""), new Place(running, HOST, 0, 0, 0, DATACENTER), null);
            }
            try {
                var folder = Files.createTempDirectory("kontor-cassandra");
                var server = create(folder);
                Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                    server.close();
                    delete(folder);
                }));
                server.start();
                return server;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Creates a separate server with its data in a folder, and does not start it. */
    public static CassandraServer create(Path folder) {
        return ring(folder, 1, null).getFirst();
    }

    /** Creates a ring of servers, each with its own data folder. The caller starts them, in order. */
    public static List<CassandraServer> ring(Path folder, int count, @Nullable Guard guard) {
        return ring(folder, Collections.nCopies(count, DATACENTER), guard);
    }

    /** Creates a ring with a server for each of these names of datacenters. The caller starts them, in order. */
    public static List<CassandraServer> ring(Path folder, List<String> datacenters, @Nullable Guard guard) {
        int count = datacenters.size();
        int seed = FreePorts.one();
        var ring = new ArrayList<CassandraServer>();
        for (int i = 0; i < count; i++) {
            var own = count == 1 ? folder : folder.resolve("cassandra-" + i);
            // Each server has an equal share of the tokens.
            long token = i * (Long.MAX_VALUE / count * 2);
            var place =
                    new Place(FreePorts.one(), HOST, i == 0 ? seed : FreePorts.one(), seed, token, datacenters.get(i));
            ring.add(new CassandraServer(own, place, guard));
        }
        return ring;
    }

    /** Returns the server's folder, or the working directory for a server that was started beforehand. */
    public Path folder() {
        return folder;
    }

    /** Returns the address for clients. */
    public InetSocketAddress address() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), place.port());
    }

    /** Starts the server on the data in its folder, and waits until it accepts connections. */
    public void start() {
        start(List.of());
    }

    /** Starts the server with extra JVM flags, which override the defaults, and returns its process. */
    public ProcessHandle start(List<String> flags) {
        try {
            launch(flags);
        } catch (IOException e) {
            throw new UncheckedIOException("Cassandra could not be started in " + folder, e);
        }
        long until = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!acceptsConnections()) {
            if (server == null || !server.isAlive() || System.nanoTime() > until) {
                var tail = tail();
                close();
                throw new IllegalStateException(
                        "Cassandra did not start; the end of its output, in " + out() + ":\n" + tail);
            }
            pause();
        }
        return Objects.requireNonNull(server);
    }

    /**
     * Starts a server with another address and an empty folder in place of this one, which must be dead and not the first of
     * its ring. Returns it when it has fetched its data from the others.
     */
    public CassandraServer replace(Path empty) {
        // Cassandra names the dead server by its host alone, and gossip ignores a successor at the very same address.
        var next = new Place(
                FreePorts.one(),
                SUCCESSORS_HOST,
                place.storagePort(),
                place.seedPort(),
                place.token(),
                place.datacenter());
        var successor = new CassandraServer(empty, next, guard);
        successor.start(CassandraConfig.replacing(place));
        return successor;
    }

    private void launch(List<String> flags) throws IOException {
        for (var part : List.of("conf", "data", "tmp")) {
            Files.createDirectories(folder.resolve(part));
        }
        Files.writeString(conf("cassandra.yaml"), CassandraConfig.yaml(folder, place, guard));
        Files.writeString(conf(CassandraConfig.RACK_FILE), "dc=" + place.datacenter() + "\nrack=rack1\n");
        Files.writeString(conf("logback.xml"), CassandraConfig.LOGBACK);
        var command = new ArrayList<>(List.of("/bin/sh", "-c", WATCHED, "sh"));
        command.add(Jdk17.java().toString());
        jmxPort = FreePorts.one();
        command.addAll(CassandraConfig.jvm(folder, jmxPort));
        command.addAll(flags);
        command.addAll(List.of("-cp", classPath(), "org.apache.cassandra.service.CassandraDaemon"));
        var builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("OUT", out().toString());
        var started = builder.start();
        shell = started;
        // The reader is not closed: the shell would notice.
        var pid = started.inputReader(StandardCharsets.UTF_8).readLine();
        server = ProcessHandle.of(Long.parseLong(pid))
                .orElseThrow(() -> new IOException("Cassandra ended at once: " + tail()));
    }

    /**
     * Changes a setting of the running server, as {@code nodetool} does, and returns the previous value.
     *
     * @param bean {@code StorageService} or {@code StorageProxy}
     * @param attribute an attribute of that MBean, such as {@code TombstoneFailureThreshold}
     */
    public Object set(String bean, String attribute, Object value) {
        return manage("db:type=" + bean, (beans, name) -> {
            var before = beans.getAttribute(name, attribute);
            beans.setAttribute(name, new Attribute(attribute, value));
            return before;
        });
    }

    /** Returns the number of requests that the server has answered since its start. */
    public long requests() {
        return completedTasks("ThreadPools,path=transport,scope=Native-Transport-Requests");
    }

    /** Returns the number of mutations that the server has written to its commit log since its start. */
    public long mutations() {
        return completedTasks("CommitLog");
    }

    /** Flushes and compacts the tables of a keyspace, and returns their size on the disk. */
    public long compactedBytes(String keyspace) {
        manage("db:type=StorageService", (beans, name) -> {
            var text = String.class.getName();
            var texts = String[].class.getName();
            var all = new String[0];
            beans.invoke(name, "forceKeyspaceFlush", new Object[] {keyspace, all}, new String[] {text, texts});
            String[] signature = {boolean.class.getName(), text, texts};
            beans.invoke(name, "forceKeyspaceCompaction", new Object[] {false, keyspace, all}, signature);
            return true;
        });
        return manage("metrics:name=LiveDiskSpaceUsed,type=Keyspace,keyspace=" + keyspace, (beans, name) ->
                (Long) beans.getAttribute(name, "Value"));
    }

    /** The address of its MBeans. */
    public String jmxUrl() {
        return "service:jmx:rmi:///jndi/rmi://127.0.0.1:" + jmxPort + "/jmxrmi";
    }

    private long completedTasks(String type) {
        return manage(
                "metrics:name=CompletedTasks,type=" + type, (beans, name) -> (Long) beans.getAttribute(name, "Value"));
    }

    private interface Management<T> {
        T apply(MBeanServerConnection beans, ObjectName name) throws IOException, JMException;
    }

    @SuppressWarnings("BanJNDI") // Only the server that this process has started is asked, on loopback.
    private <T> T manage(String bean, Management<T> action) {
        if (server == null) {
            throw new IllegalStateException("it does not run, or was not started by this process");
        }
        try (var connector = JMXConnectorFactory.connect(new JMXServiceURL(jmxUrl()))) {
            return action.apply(connector.getMBeanServerConnection(), new ObjectName("org.apache.cassandra." + bean));
        } catch (IOException | JMException e) {
            throw new IllegalStateException("the MBean " + bean + " of Cassandra has refused", e);
        }
    }

    // Cassandra reads these tables at startup, before the commit log. The tests' own tables and the Paxos state stay in
    // the commit log only.
    private void flushSchema() {
        manage("db:type=StorageService", (beans, name) -> {
            String[] signature = {String.class.getName(), String[].class.getName()};
            beans.invoke(name, "forceKeyspaceFlush", new Object[] {"system_schema", new String[0]}, signature);
            String[] tables = {"local", "peers", "peers_v2", "IndexInfo"};
            beans.invoke(name, "forceKeyspaceFlush", new Object[] {"system", tables}, signature);
            return true;
        });
    }

    /** Kills the server as {@code kill -9} does. It can be started again. */
    public void kill() {
        if (server != null) {
            flushSchema();
            server.destroyForcibly();
            while (server.isAlive()) {
                pause();
            }
        }
        close();
    }

    /** Suspends the process: it accepts connections but does not respond, until {@link #thaw}. */
    public void freeze() {
        signal("STOP");
    }

    /** Resumes the process after {@link #freeze}. */
    public void thaw() {
        signal("CONT");
    }

    private void signal(String name) {
        if (server == null) {
            throw new IllegalStateException("it does not run");
        }
        try {
            var kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + server.pid()).start();
            if (kill.waitFor() != 0) {
                throw new IllegalStateException("kill -" + name + " of " + server.pid() + " failed");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while Cassandra was sent a signal", e);
        }
    }

    /** Stops the server. It can be started again. */
    @Override
    public void close() {
        if (shell == null) {
            return;
        }
        try {
            shell.getOutputStream().close();
            if (!shell.waitFor(10, TimeUnit.SECONDS)) {
                shell.destroyForcibly();
            }
        } catch (IOException e) {
            shell.destroyForcibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (server != null) {
            server.destroyForcibly();
        }
        shell = null;
        server = null;
    }

    private boolean acceptsConnections() {
        try (var socket = new Socket()) {
            socket.connect(address(), 1_000);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private Path conf(String name) {
        return folder.resolve("conf").resolve(name);
    }

    private Path out() {
        return folder.resolve("out.log");
    }

    private String tail() {
        try {
            var lines = Files.readAllLines(out(), StandardCharsets.UTF_8);
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size()));
        } catch (IOException e) {
            return "nothing: " + e;
        }
    }

    private static String classPath() throws IOException {
        var file = Path.of(System.getProperty("kontor.cassandra.classpath", "target/cassandra.classpath"))
                .toAbsolutePath();
        if (!Files.isRegularFile(file)) {
            throw new IllegalStateException(
                    file + " is missing: Maven writes it in the phase process-test-resources, where"
                            + " the module's pom.xml has the plugin maven-antrun-plugin");
        }
        return Files.readString(file).strip();
    }

    private static void pause() {
        LockSupport.parkNanos(Duration.ofMillis(PAUSE_MILLIS).toNanos());
        if (Thread.interrupted()) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for Cassandra");
        }
    }

    private static void delete(Path folder) {
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException | UncheckedIOException e) {
            System.err.println("the folder " + folder + " of a test's Cassandra is left over: " + e);
        }
    }
}
