package kontor.node.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import kontor.node.process.StartUpCache;
import kontor.testkit.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first three commands of {@code README.md} work as they are written, but on a free port. */
class ReadmeIT {
    @TempDir
    Path data;

    @Test
    void aNodeStartsTakesAnEventAndReplaysItsEntity() throws IOException {
        var port = Integer.toString(FreePorts.one());
        var block = Document.read("README.md").blocks().getFirst();
        var commands =
                block.text().replace("8080", port).replace("\\\n", "").lines().toList();
        assertThat(commands).hasSize(3);

        try (var _ = Terminal.run(commands.get(0), Document.root(), variables(port));
                var shell = Shell.start(Document.root(), variables(port))) {
            shell.run("until curl -sf $KONTOR_URL/health/ready; do sleep 1; done");
            assertThat(shell.run(commands.get(1))).contains("\"duplicate\":false", "AcmeAnalytics.Lifecycle.signup");
            // The shell goes on after a failure in front of &&.
            assertThat(shell.run(commands.get(2) + "\necho exit $?"))
                    .contains("Account.created", "Customer.signup > ", "exit 0");
        }
    }

    private Map<String, String> variables(String port) {
        return Map.of(
                "KONTOR_BUILD",
                "never",
                "KONTOR_DATA",
                data.toString(),
                "KONTOR_HTTP_PORT",
                port,
                "KONTOR_URL",
                "http://localhost:" + port,
                "KONTOR_JAVA_HOME",
                System.getProperty("java.home"),
                "KONTOR_JAVA_OPTS",
                StartUpCache.launcherOptions());
    }
}
