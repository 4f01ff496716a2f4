package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import kontor.node.access.Caller;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pause, the events that were accepted in it, and its end survive {@code kill -9}. */
class PausedKillNineIT {
    private static final String SIGN_UP =
            "{'type':'Customer.signup','data':{'id':'c-1','email':'ada@example.com','name':'Ada','company':'Engines'}}";

    @Test
    void itHoldsWithoutTheFlagUntilItIsResumed(@TempDir Path folder) throws IOException {
        try (var node = NodeProcess.start(folder, NodeProcess.saas(), Map.of())) {
            var caller = new Caller(node.url().toString(), "");
            node.kill();
            node.restartWith("--paused");
            assertThat(caller.post("/events", SIGN_UP).status()).isEqualTo(202);
            node.kill();

            node.restart();
            assertThat(caller.get("/health/ready").at("/paused")).isEqualTo("true");
            assertThat(caller.get("/metrics").text()).contains("kontor_node_run_starts 0.0");
            node.awaitOutput("Paused:");
            assertThat(caller.post("/resume", "").status()).isEqualTo(200);
            node.kill();

            node.restart();
            Caller.await(() -> caller.get("/db/Account/ada@example.com").status() == 200);
        }
    }
}
