package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.node.agent.Yard;
import kontor.node.change.Operator;
import kontor.seeds.Repeats;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node is killed while an agent waits for approval, and again when its model is told of the booking. */
class AgentKillNineIT {
    @TempDir
    Path folder;

    @Test
    void theEmbeddedStoreRepeatsNoToolAndNoAnsweredTurn() throws IOException {
        play("");
    }

    @Test
    @Repeats({
        "AgentKillNineIT#theEmbeddedStoreRepeatsNoToolAndNoAnsweredTurn",
        "PostgresFaults#transfersKeepTheirTotalThroughAKillAndInABackup"
    })
    void postgresRepeatsNoToolAndNoAnsweredTurn() throws Exception {
        var server = PostgresServer.shared();
        play("kontor.store { kind = postgres, postgres.url = \"postgres://%s:%s@127.0.0.1:%d/%s\" }"
                .formatted(PostgresServer.USER, server.password(), server.port(), server.newDatabase()));
    }

    private void play(String store) throws IOException {
        try (var yard = new Yard();
                var node = start("kontor.shards = 4\n" + yard.settings() + store)) {
            var desk = new Operator(node.url().toString());
            var run = Yard.ask(desk, "ada", "A digger, please");
            node.kill();
            node.restart();
            yard.onRequest(node::kill);
            try {
                Yard.approve(desk, run);
            } catch (IllegalStateException unanswered) {
                assertThat(unanswered).hasCauseInstanceOf(IOException.class);
            }
            Operator.await(node::isAlive, alive -> !alive);
            yard.onRequest(() -> {});
            node.restart();

            assertThat(desk.awaitState(run, "completed").at("/result/text").asText())
                    .startsWith("Booked");
            assertThat(desk.count("Rental", "{}")).isOne();
            assertThat(desk.count("Task", "{}")).isOne();
            assertThat(desk.count("AgentExchange", "{}")).isOne();
            assertThat(yard.requests()).hasSize(4);
            assertThat(yard.requests().get(3)).isEqualTo(yard.requests().get(2));
        }
    }

    private NodeProcess start(String settings) throws IOException {
        var conf = Files.writeString(folder.resolve("kontor.conf"), settings);
        return NodeProcess.start(folder, List.of(Yard.SOURCES.jar(folder)), Map.of("KONTOR_CONF", conf.toString()));
    }
}
