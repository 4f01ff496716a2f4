package kontor.node.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.node.Businesses;
import kontor.node.KontorNode;
import kontor.node.config.NodeConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store that has run an example next to its own business is opened without the example. */
@Tag("slow")
class RemovedExamplesTest {

    private static final Sources EXAMPLE = Sources.of("rental", "Rental")
            .type("rental.Kayak", "@Noun public record Kayak(String id) { @Verb public record Hired(String id) {} }")
            .type("rental.Rental", """
                    public final class Rental implements Business {
                        final Rule billing = every("0 0 1 * *", () -> {});
                        final Rule hire = on($.Kayak.hired, kayak -> { sleep(days(14)); db.get($.Kayak, kayak.id()); });
                    }""");

    private NodeConfig own;
    private NodeConfig both;
    private String ownRun;
    private String exampleRun;

    @BeforeEach
    void runBoth(@TempDir Path folder) throws Exception {
        own = NodeConfig.load(Files.writeString(folder.resolve("kontor.conf"), "kontor.shards = 2"), Map.of())
                .withData(folder.resolve("data"))
                .withPort(0)
                .withBusinesses(List.of(Choir.then("").jar(folder)));
        both = own.withBusinesses(List.of(EXAMPLE.jar(folder)));
        try (var node = start(both)) {
            var operator = new Operator(node.url());
            ownRun = Choir.join(operator, "bob");
            operator.write("POST", "/db/Kayak", "{'id':'k-1'}");
            exampleRun = operator.send("Kayak.hired", "{'id':'k-1'}");
            operator.awaitState(exampleRun, "sleeping");
            assertThat(operator.get("/schedules").toString()).contains("Rental.billing");
        }
    }

    @Test
    void anOpenRunOfTheExampleStopsTheStartUntilItsLossIsAllowed() throws Exception {
        assertThatThrownBy(() -> start(own).close()).hasMessageContainingAll(exampleRun, "--allow-lost-rules");
        try (var node = start(own.withLostRules(true))) {
            cancelExampleRun(node);
        }
        assertOpensWithoutTheExample();
    }

    @Test
    void withoutOpenRunsOfTheExampleTheStoreOpensAndKeepsItsRows() throws Exception {
        try (var node = start(both)) {
            cancelExampleRun(node);
        }
        assertOpensWithoutTheExample();
        try (var node = start(both)) {
            assertThat(new Operator(node.url()).count("Kayak", "{}")).isOne();
        }
    }

    private void assertOpensWithoutTheExample() throws InterruptedException {
        try (var node = start(own)) {
            var operator = new Operator(node.url());
            assertThat(operator.get("/schedules").toString()).doesNotContain("Rental.billing");
            assertThat(operator.get("/db/Kayak").path("status").asInt()).isEqualTo(404);
            operator.finish(ownRun);
        }
    }

    private void cancelExampleRun(KontorNode node) {
        var operator = new Operator(node.url());
        operator.write("POST", "/runs/" + exampleRun + "/cancel", "");
        operator.awaitState(exampleRun, "cancelled");
    }

    private static KontorNode start(NodeConfig config) throws InterruptedException {
        return KontorNode.start(config, Businesses.load(config.businesses()));
    }
}
