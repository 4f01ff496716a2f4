package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import kontor.kernel.model.Json;
import kontor.node.Patience;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A partner that counts its calls, and a node that is killed while it has all permits out and a queue behind them. */
class FlowKillNineIT {
    private static final int RUNS = 30;
    private static final String SIGNUP = """
            {"type":"Customer.signup","data":{"id":"c-%d","email":"c@example.com"}}""";
    private static final String SHOP = """
            import static kontor.sdk.Do.*;
            import kontor.examples.vocabulary.$;
            import kontor.sdk.*;

            public final class Shop implements Business {
                final Rule sync = on($.Customer.signup, c -> { api.fetch("http://127.0.0.1:%d/" + c.id()); })
                    .retry(Retry.never())
                    .concurrency(3);
                final Rule careless = on($.Subscription.cancelled, s -> {
                    db.get($.Account, s.account());
                    api.fetch("https://partner.example/");
                    db.delete($.Account, s.account());
                });
            }
            """;

    @TempDir
    Path folder;

    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger most = new AtomicInteger();
    private final Set<String> asked = ConcurrentHashMap.newKeySet();
    private volatile CompletableFuture<Void> answers = new CompletableFuture<>();

    private void answer(HttpExchange call) throws IOException {
        var released = answers;
        most.accumulateAndGet(open.incrementAndGet(), Math::max);
        asked.add(call.getRequestURI().getPath());
        released.join();
        open.decrementAndGet();
        try (call) {
            call.sendResponseHeaders(204, -1);
        }
    }

    @Test
    void thePartnerNeverSeesMoreCallsAtOnceThanAllowed() throws Exception {
        var partner = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        partner.setExecutor(Thread::startVirtualThread);
        partner.createContext("/", this::answer);
        partner.start();
        var shop = BusinessJar.of(
                folder, "Shop", SHOP.formatted(partner.getAddress().getPort()));
        var conf = Files.writeString(folder.resolve("kontor.conf"), "kontor.fetch.allow = [\"127.0.0.1/32\"]");
        try (var node = NodeProcess.start(
                folder, List.of(shop, NodeProcess.saas().get(1)), Map.of("KONTOR_CONF", conf.toString()))) {
            assertThat(node.log()).contains("KON-1750 rule Shop.careless reads");
            for (int i = 0; i < RUNS; i++) {
                assertThat(node.post("/events", SIGNUP.formatted(i)).statusCode())
                        .isEqualTo(202);
            }
            isFull(node);

            node.kill();
            // The calls of the dead process end with their connections.
            var dead = answers;
            answers = new CompletableFuture<>();
            dead.complete(null);
            await(() -> open.get() == 0);
            node.restart();
            isFull(node);
            assertThat(asked).as("the same three are asked again").hasSize(3);

            answers.complete(null);
            await(() -> runs(node, "completed").size() == RUNS);
            assertThat(asked).hasSize(RUNS);
            assertThat(most).hasValue(3);
            assertThat(runs(node, "completed"))
                    .as("a restart is no attempt")
                    .allMatch(run -> run.get("attempts").asInt() == 1);
            await(() -> node.get("/metrics").body().contains("kontor_runs_queued{rule=\"Shop.sync\"} 0"));
        } finally {
            answers.complete(null);
            partner.stop(0);
        }
    }

    private void isFull(NodeProcess node) throws Exception {
        await(() -> open.get() >= 3 && rule(node).at("/flow/1/queued").asInt() == RUNS - 3);
        var rule = rule(node);
        assertThat(rule.get("queued").asInt()).isEqualTo(RUNS - 3);
        assertThat(rule.at("/flow/1/limit").asText()).isEqualTo("3 at a time");
        assertThat(rule.at("/flow/1/permitsInUse").asInt()).isEqualTo(3);
        var waiting = Json.parse(
                node.get("/runs/" + runs(node, "waiting").get(0).get("id").asText())
                        .body());
        assertThat(waiting.at("/queuedAt/option").asText()).isEqualTo("concurrency");
        await(() -> node.get("/metrics").body().contains("kontor_runs_queued{rule=\"Shop.sync\"} " + (RUNS - 3)));
        assertThat(Json.parse(node.get("/figures").body())
                        .at("/now/node_runs_queued")
                        .asInt())
                .isEqualTo(RUNS - 3);
    }

    private static JsonNode rule(NodeProcess node) throws IOException {
        return Json.parse(node.get("/rules").body())
                .get("items")
                .valueStream()
                .filter(rule -> rule.get("rule").asText().equals("Shop.sync"))
                .findFirst()
                .orElseThrow();
    }

    private static JsonNode runs(NodeProcess node, String state) throws IOException {
        return Json.parse(node.get("/runs?rule=Shop.sync&limit=100&state=" + state)
                        .body())
                .get("items");
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long until = System.nanoTime() + Patience.USUAL.toNanos();
        while (!condition.call()) {
            assertThat(System.nanoTime()).as("the condition was not met").isLessThan(until);
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
    }
}
