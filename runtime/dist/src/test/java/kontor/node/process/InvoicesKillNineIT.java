package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import kontor.kernel.model.Json;
import kontor.node.Patience;
import kontor.seeds.Chaos;
import kontor.seeds.Seeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The numbers of 1,000 invoices from 16 clients have no gap and no duplicate, though the node is killed among them. */
class InvoicesKillNineIT {
    private static final int INVOICES = 1_000;
    private static final int CLIENTS = 16;
    private static final int KILLS = Chaos.size(2, 8);

    private final AtomicInteger next = new AtomicInteger();
    private final Semaphore answered = new Semaphore(0);
    /** The number that the node has told the client of each account. */
    private final Map<String, Long> told = new ConcurrentHashMap<>();

    @Test
    void everyInvoiceHasTheNumberThatItsClientWasTold(@TempDir Path folder) throws Exception {
        var seed = Seeds.one(1);
        System.err.println("InvoicesKillNineIT seed " + seed);
        var random = new Random(seed);
        var threads = Executors.newVirtualThreadPerTaskExecutor();
        try (var node = NodeProcess.start(folder, NodeProcess.newsletter(), Map.of())) {
            var clients = new ArrayList<Future<?>>();
            for (int i = 0; i < CLIENTS; i++) {
                clients.add(threads.submit(() -> bill(node)));
            }
            for (int kill = 0; kill < KILLS; kill++) {
                int more = 1 + random.nextInt(INVOICES / (KILLS + 1));
                assertThat(answered.tryAcquire(more, Patience.LONG.toSeconds(), TimeUnit.SECONDS))
                        .isTrue();
                node.kill();
                System.err.println("InvoicesKillNineIT killed after " + told.size());
                node.restart();
            }
            for (var client : clients) {
                client.get(Patience.LONG.toSeconds(), TimeUnit.SECONDS);
            }

            assertThat(told.values().stream().sorted())
                    .containsExactlyElementsOf(
                            LongStream.rangeClosed(1, INVOICES).boxed().toList());
            assertThat(stored(node)).isEqualTo(told);
        } finally {
            threads.shutdownNow();
        }
    }

    private void bill(NodeProcess node) {
        for (int one = next.getAndIncrement(); one < INVOICES; one = next.getAndIncrement()) {
            var account = "a-" + one;
            while (!tryToBill(node, account) && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
            }
            answered.release();
        }
    }

    private boolean tryToBill(NodeProcess node, String account) {
        try {
            var answer = node.post("/events", """
                    {"type":"Invoice.create","id":"%1$s","data":{"account":"%1$s","currency":"CHF","series":"2026",
                     "prices":"net","amount":100,"items":[{"description":"Advice","amount":100,"taxRate":8.1}]}}
                    """.formatted(account), "Prefer", "wait=30");
            var number = Json.parse(answer.body()).at("/result/number");
            if (number.isNumber()) {
                told.put(account, number.asLong());
            }
            return number.isNumber();
        } catch (IOException e) {
            return false;
        }
    }

    private static Map<String, Long> stored(NodeProcess node) throws IOException {
        var numbers = new HashMap<String, Long>();
        var cursor = "";
        while (cursor != null) {
            var page = Json.parse(node.get("/db/Invoice?limit=500" + cursor).body());
            for (var row : page.get("items")) {
                var account = row.at("/state/account").asText();
                assertThat(numbers.put(account, row.at("/state/number").asLong()))
                        .as(account)
                        .isNull();
            }
            var further = page.get("cursor");
            cursor = further.isNull() ? null : "&cursor=" + URLEncoder.encode(further.asText(), StandardCharsets.UTF_8);
        }
        return numbers;
    }
}
