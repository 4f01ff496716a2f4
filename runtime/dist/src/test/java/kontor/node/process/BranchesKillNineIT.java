package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import kontor.node.change.Operator;
import kontor.seeds.Chaos;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node is killed while a part of a run's branches has ended, a part is at a partner, and a part has not begun. */
class BranchesKillNineIT {
    private static final int ITEMS = Chaos.size(100, 1_000);
    private static final int AT_ONCE = 20;

    @TempDir
    Path folder;

    private final Semaphore answers = new Semaphore(ITEMS / 2);
    private final Set<String> asked = ConcurrentHashMap.newKeySet();

    private static String broker(int port) {
        return """
            import static kontor.sdk.Do.*;
            import java.util.stream.IntStream;
            import kontor.examples.vocabulary.$;
            import kontor.sdk.*;
            public final class Broker implements Business {
                public record Offer(int price) {}
                final Rule compare = on($.Customer.signup, customer -> {
                    var insurers = IntStream.range(0, %d).boxed().toList();
                    var offers = all(insurers, Offer.class, atOnce(%d),
                            name -> api.fetch("http://127.0.0.1:%d/" + name).as(Offer.class));
                    throw refuse(offers.stream().map(Offer::price).toList().toString());
                });
            }
            """.formatted(ITEMS, AT_ONCE, port);
    }

    private void answer(HttpExchange call) throws IOException {
        var item = call.getRequestURI().getPath().substring(1);
        asked.add(item);
        answers.acquireUninterruptibly();
        var body = ("{\"price\":" + item + "}").getBytes(StandardCharsets.UTF_8);
        try (call) {
            call.getResponseHeaders().set("Content-Type", "application/json");
            call.sendResponseHeaders(200, body.length);
            call.getResponseBody().write(body);
        }
    }

    @Test
    void everyBranchRunsOnceAndItsResultKeepsItsPlace() throws Exception {
        var partner = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        partner.setExecutor(Thread::startVirtualThread);
        partner.createContext("/", this::answer);
        partner.start();
        var broker =
                BusinessJar.of(folder, "Broker", broker(partner.getAddress().getPort()));
        var conf = Files.writeString(folder.resolve("kontor.conf"), "kontor.fetch.allow = [\"127.0.0.1/32\"]");
        try (var node = NodeProcess.start(
                folder, List.of(broker, NodeProcess.saas().get(1)), Map.of("KONTOR_CONF", conf.toString()))) {
            var run = operator(node).send("Customer.signup", "{'id':'c','email':'c@example.com'}");
            // The partner holds the calls, so they are all under way at once.
            Operator.await(asked::size, count -> count == ITEMS / 2 + AT_ONCE);

            node.kill();
            answers.release(2 * ITEMS);
            node.restart();

            var ended = operator(node).awaitState(run, "refused");
            assertThat(ended.at("/error/detail").asText())
                    .endsWith(IntStream.range(0, ITEMS).boxed().toList().toString());
            assertThat(ended.get("steps")).hasSize(1 + ITEMS);
            assertThat(completed(node)).isEqualTo(ITEMS);
            assertThat(answers.availablePermits())
                    .as("only the calls under way were repeated")
                    .isEqualTo(ITEMS / 2 + ITEMS - AT_ONCE);
        } finally {
            answers.release(2 * ITEMS);
            partner.stop(0);
        }
    }

    private static Operator operator(NodeProcess node) {
        return new Operator(node.url().toString());
    }

    private static int completed(NodeProcess node) {
        JsonNode states = operator(node).get("/runs/states?rule=Broker.compare").get("items");
        return states.valueStream()
                .filter(state -> state.get("state").asText().equals("completed"))
                .mapToInt(state -> state.get("count").asInt())
                .sum();
    }
}
