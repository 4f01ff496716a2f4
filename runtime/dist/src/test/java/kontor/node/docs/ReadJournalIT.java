package kontor.node.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kontor.node.change.Operator;
import kontor.node.personal.Practice;
import kontor.node.personal.Practice.Person;
import kontor.node.process.UsesCluster;
import kontor.seeds.TakesMinutes;
import kontor.testkit.FreePorts;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The programs of docs/read-journal.md run with the page's commands and the installation's jar. */
class ReadJournalIT {
    @TempDir
    Path folder;

    @Test
    void oneProgramFollowsAnEntityInItsNodeAndAnotherReadsAllNextToIt() throws IOException {
        followAndRead(Map.of());
    }

    @Test
    @UsesCluster
    @TakesMinutes
    void theSameProgramsReadCassandra() throws IOException {
        try (var cassandra = CassandraServer.create(folder.resolve("cassandra"))) {
            cassandra.start();
            int port = FreePorts.one();
            followAndRead(Map.of(
                    "KONTOR_STORE",
                    "cassandra",
                    "KONTOR_CASSANDRA_CONTACT_POINTS",
                    "127.0.0.1:" + cassandra.address().getPort(),
                    "KONTOR_CASSANDRA_DATACENTER",
                    CassandraServer.DATACENTER,
                    "KONTOR_PERSONAL_KEYS",
                    folder.resolve("keys").toString(),
                    "KONTOR_CLUSTER_HOST",
                    "127.0.0.1",
                    "KONTOR_CLUSTER_PORT",
                    Integer.toString(port),
                    "KONTOR_CLUSTER_SEEDS",
                    "127.0.0.1:" + port));
        }
    }

    private void followAndRead(Map<String, String> store) throws IOException {
        var commands = install();
        var desk = new Operator("http://127.0.0.1:" + configure());
        var variables = new HashMap<>(store);
        variables.put("PATH", Path.of(System.getProperty("java.home"), "bin") + ":" + System.getenv("PATH"));
        variables.put("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1");
        try (var shell = Shell.start(folder, variables)) {
            shell.run(commands.getLast()
                            .replace("Account ada@example.com 1", "Client bob 2")
                            .strip() + " >followed 2>&1 &");
            awaitFollowed(shell, "listening at");
            Practice.register(desk, new Person("ada", "Adalind Lovelace"));
            Practice.register(desk, new Person("bob", "Bobbington Babbage"));
            desk.write("PATCH", "/db/Client/bob", "{'name':'Robert Babbage'}");
            desk.awaitState(desk.send("Client.leave", "{'client':'ada'}"), "completed");

            assertThat(awaitFollowed(shell, "^Sequence"))
                    .isEqualToIgnoringNewLines("Sequence(2) {\"name\":\"Robert Babbage\"}");
            var history = shell.run(commands.getFirst().replace("Account", "Client"));
            assertThat(history.lines().filter(line -> line.startsWith("entity|")))
                    .anySatisfy(line -> assertThat(line)
                            .startsWith("entity|Client|ada 1 CREATED")
                            .contains("\"name\":null", "basic"))
                    .anySatisfy(line -> assertThat(line)
                            .startsWith("entity|Client|bob 1 CREATED")
                            .contains("Bobbington Babbage"))
                    .endsWith("entity|Client|bob 2 UPDATED {\"name\":\"Robert Babbage\"}");
            assertThat(history).doesNotContain("Lovelace", "DEBUG");
        }
    }

    /** Writes the page's programs next to the installation's libraries, and returns the page's commands. */
    private List<String> install() throws IOException {
        var blocks = Document.read("docs/read-journal.md").blocks();
        for (var block : blocks) {
            if (block.isFile()) {
                Files.writeString(folder.resolve(block.mark()), block.text());
            }
        }
        var lib = Files.createDirectory(folder.resolve("lib"));
        Files.createSymbolicLink(
                lib.resolve("kontor-node.jar"), Document.root().resolve("runtime/node/target/kontor-node.jar"));
        Files.copy(Document.root().resolve("runtime/dist/src/lib/java.options"), lib.resolve("java.options"));
        return blocks.stream()
                .filter(block -> block.language().equals("sh"))
                .map(Document.Block::text)
                .toList();
    }

    /** Writes the configuration file, and returns the node's port. */
    private int configure() throws IOException {
        int port = FreePorts.one();
        Files.writeString(
                Files.createDirectory(folder.resolve("conf")).resolve("kontor.conf"),
                "kontor { shards = 8, http.port = %d, businesses = [\"%s\"] }"
                        .formatted(port, Practice.SOURCES.jar(folder)));
        return port;
    }

    private static String awaitFollowed(Shell shell, String pattern) throws IOException {
        return shell.run("until grep -s '%s' followed; do kill -0 $! || { cat followed; exit 1; }; sleep 0.1; done"
                .formatted(pattern));
    }
}
