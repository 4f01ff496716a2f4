package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import kontor.node.Patience;
import kontor.node.access.Caller;
import kontor.seeds.ShortLivedJvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Spring Boot example and a node, each as a process: no checkout fails or counts twice when the node is killed. */
@Tag("slow")
class StorefrontIT {
    private static final Logger LOG = LoggerFactory.getLogger(StorefrontIT.class);
    private static final String KEY = "0123456789abcdef0123456789abcdef";
    private static final Pattern STARTED = Pattern.compile("Tomcat started on port (\\d+)");
    private static final int CUSTOMERS = 4;
    private static final int CARTS = 10;
    private static final String CART = """
            {'id':'%s','customer':{'id':'ada','email':'ada@example.com'},'total':29.90,
            'items':[{'product':'lamp','quantity':%d,'price':29.90}],
            'shippingAddress':{'name':'Ada','street1':'215 Clayton St','city':'San Francisco','state':'CA','zip':'94117','country':'US'}}""";

    @TempDir
    private Path folder;

    private Process launch(NodeProcess node, String key) throws IOException {
        var builder = ShortLivedJvm.process(
                "-jar",
                NodeProcess.ROOT
                        .resolve("business-examples/shop/client/target/storefront.jar")
                        .toString(),
                "--server.port=0",
                "--kontor.patience=" + Patience.LONG);
        builder.environment().putAll(Map.of("KONTOR_URL", node.url().toString(), "KONTOR_KEY", key));
        return builder.redirectErrorStream(true).start();
    }

    // The rest of the output is drained, so that the application never blocks on it.
    private static Caller awaitStart(Process application) throws IOException {
        var output = application.inputReader();
        var log = new StringBuilder();
        for (String line; (line = output.readLine()) != null; log.append(line).append('\n')) {
            var started = STARTED.matcher(line);
            if (started.find()) {
                Thread.startVirtualThread(() -> output.lines().forEach(LOG::info));
                return new Caller("http://127.0.0.1:" + started.group(1), "");
            }
        }
        throw new AssertionError("the application has ended:\n" + log);
    }

    @Test
    void everyCheckoutBecomesOneOrderThoughTheNodeIsKilled() throws Exception {
        try (var node = NodeProcess.start(folder, NodeProcess.examples(), Map.of("KONTOR_HTTP_KEYS", "root=" + KEY))) {
            var root = new Caller(node.url().toString(), KEY);
            root.post("/db/Product", "{'id':'lamp','name':'Lamp','price':29.90,'inventory':1000}");
            var key = root.post("/keys", "{'name':'shop','roles':['write:Cart.checkout','read:Order','read:Product']}");
            var application = launch(node, key.at("/key"));
            try {
                var shop = awaitStart(application);
                assertThat(shop.get("/products").text())
                        .contains("{\"id\":\"lamp\",\"name\":\"Lamp\",\"price\":29.90}");
                assertThat(shop.post("/checkout", CART.formatted("none", 0)).text())
                        .contains("KON-1422", "/items/0/quantity");

                checkOutThroughAKill(shop, node);

                assertThat(root.get("/events?type=Cart.checkout").each("id")).hasSize(CUSTOMERS * CARTS);
                Caller.await(
                        () -> root.get("/db/Order/count").json().path("count").asInt() == CUSTOMERS * CARTS);
                assertThat(shop.get("/orders/cart-0-0").text()).contains("\"total\":29.90");
                assertThat(shop.get("/orders/none").status()).isEqualTo(404);

                assertThat(shop.get("/actuator/health").at("/components/kontor/status"))
                        .isEqualTo("UP");
                root.post("/keys/shop/revoke", "{}");
                assertThat(shop.get("/actuator/health").at("/components/kontor/status"))
                        .isEqualTo("DOWN");
            } finally {
                application.destroyForcibly().waitFor();
            }
        }
    }

    private static void checkOutThroughAKill(Caller shop, NodeProcess node) throws IOException {
        var statuses = new ConcurrentLinkedQueue<Integer>();
        var killed = new CompletableFuture<Void>();
        try (var customers = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, CUSTOMERS)
                    .forEach(customer -> customers.execute(() -> {
                        for (int i = 0; i < CARTS; i++) {
                            if (i == CARTS - 1) {
                                // However fast the others are, the last cart meets a dead node.
                                killed.join();
                            }
                            var cart = CART.formatted("cart-" + customer + "-" + i, 1);
                            statuses.add(shop.post("/checkout", cart).status());
                            statuses.add(shop.post("/checkout", cart).status());
                        }
                    }));
            try {
                Caller.await(() -> statuses.size() >= CARTS);
                node.kill();
            } finally {
                killed.complete(null);
            }
            node.restart();
        }
        assertThat(statuses).hasSize(2 * CUSTOMERS * CARTS).containsOnly(202);
    }
}
