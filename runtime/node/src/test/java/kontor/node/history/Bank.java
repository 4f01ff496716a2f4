package kontor.node.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import kontor.kernel.model.Json;
import kontor.node.Patience;
import kontor.node.access.Caller;
import kontor.node.change.Sources;

/** Clients that transfer money among a few wallets, and one that keeps auditing the total. Each repeats a request until it has an answer. */
public final class Bank implements AutoCloseable {
    /** The business that the nodes need for it. */
    public static final Sources SOURCES =
            Sources.of("bank", "Bank").type("bank.Wallet", """
                    @Noun
                    public record Wallet(String id, @AtLeast(0) long cents) {
                        @Verb(reply = Sum.class) public record Transfer(@Subject String teller, String from, String to, long amount) {}
                        @Verb(reply = Sum.class) public record Audit(@Subject String teller, List<String> wallets) {}
                        public record Sum(long cents) {}
                    }
                    """).type("bank.Bank", """
                    public final class Bank implements Business {
                        final Rule transfer = on($.Wallet.transfer, order -> {
                            db.atomically(tx -> {
                                tx.update($.Wallet, order.from(), $.Wallet.cents.minus(order.amount()));
                                tx.update($.Wallet, order.to(), $.Wallet.cents.plus(order.amount()));
                            });
                            return new Wallet.Sum(order.amount());
                        });
                        final Rule audit = on($.Wallet.audit, audit -> {
                            var read = db.atomically(tx -> audit.wallets().forEach(id -> tx.require($.Wallet, id)));
                            return new Wallet.Sum(audit.wallets().stream().mapToLong(id -> read.get($.Wallet, id).cents()).sum());
                        });
                    }
                    """);

    /** The same for nodes that all know checked writes. Two thirds of its transfers compute the new balances, and so meet conflicts. */
    public static final Sources COMPUTING = SOURCES.edit("public final class", "@KontorEdition(2) public final class")
            .edit(
                    "$.Wallet.cents.minus(order.amount())",
                    "order.amount() % 3 == 0 ? $.Wallet.cents.minus(order.amount())"
                            + " : $.Wallet.cents.to((order.amount() % 3 == 1 ? tx.get($.Wallet, order.from()).cents() : before) - order.amount())")
            .edit(
                    "on($.Wallet.transfer, order -> {",
                    "on($.Wallet.transfer, order -> { long before = db.get($.Wallet, order.from()).cents();");

    private static final List<String> WALLETS =
            IntStream.range(0, 20).mapToObj(i -> "w" + i).toList();

    /** Low enough for some transfers to be refused. */
    private static final long OPENING = 1_000;

    private static final int MAX_AMOUNT = 900;

    public static final long TOTAL = WALLETS.size() * OPENING;

    private static final int CLIENTS = 6;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Nodes nodes;
    private final Map<String, Account> acknowledged = new ConcurrentHashMap<>();
    private final Queue<Long> totals = new ConcurrentLinkedQueue<>();
    private final AtomicInteger transfers = new AtomicInteger();
    private final AtomicInteger refusals = new AtomicInteger();
    private final List<CompletableFuture<Void>> clients = new ArrayList<>();
    private volatile boolean stopped;

    /** A wallet's balance and the number of its events, which also shows two faults that cancel each other out. */
    private record Account(long cents, long version) {
        Account plus(Account other) {
            return new Account(cents + other.cents, version + other.version);
        }
    }

    /** Opens the wallets, and starts the clients. */
    public Bank(Nodes nodes, Random random) {
        this.nodes = nodes;
        for (var wallet : WALLETS) {
            assertThat(answer(nodes, "/db/Wallet/" + wallet, Json.object().put("cents", OPENING))
                            .has("code"))
                    .isFalse();
            acknowledged.put(wallet, new Account(OPENING, 1));
        }
        for (int i = 0; i < CLIENTS; i++) {
            var own = new Random(random.nextLong());
            repeat(() -> transfer(own));
        }
        repeat(() -> {
            totals.add(audit(nodes));
            LockSupport.parkNanos(PAUSE.toNanos());
        });
    }

    private void repeat(Runnable request) {
        clients.add(CompletableFuture.runAsync(
                () -> {
                    while (!stopped) {
                        request.run();
                    }
                },
                Thread::startVirtualThread));
    }

    private void transfer(Random random) {
        int first = random.nextInt(WALLETS.size());
        var from = WALLETS.get(first);
        var to = WALLETS.get((first + random.nextInt(1, WALLETS.size())) % WALLETS.size());
        long amount = random.nextInt(1, MAX_AMOUNT);
        var order = Json.object()
                .put("teller", "t" + random.nextInt())
                .put("from", from)
                .put("to", to);
        var answer = answer(nodes, "/verbs/Wallet.transfer", order.put("amount", amount));
        if (answer.has("result")) {
            acknowledged.merge(from, new Account(-amount, 1), Account::plus);
            acknowledged.merge(to, new Account(amount, 1), Account::plus);
            transfers.incrementAndGet();
        } else {
            assertThat(answer.toString()).contains("KON-2422", "'" + from + "'");
            refusals.incrementAndGet();
        }
    }

    /** Returns the sum of all wallets, from a transaction that only reads. */
    public static long audit(Nodes nodes) {
        var audit = Json.object().put("teller", UUID.randomUUID().toString()).set("wallets", Json.of(WALLETS));
        var answer = answer(nodes, "/verbs/Wallet.audit", audit);
        assertThat(answer.has("result")).as(answer::toString).isTrue();
        return answer.at("/result/cents").asLong();
    }

    /** Returns the sum of the rows that a plain list or an export shows. */
    public static long sum(Iterable<JsonNode> rows) {
        long sum = 0;
        for (var row : rows) {
            sum += row.at("/state/cents").asLong();
        }
        return sum;
    }

    private static JsonNode answer(Nodes nodes, String path, JsonNode body) {
        var key = UUID.randomUUID().toString();
        var until = System.nanoTime() + Patience.LONG.toNanos();
        var last = "nothing";
        while (System.nanoTime() < until) {
            var node = nodes.next();
            try {
                var answer = nodes.exchange(node, "POST", path, Json.text(body), TIMEOUT, "idempotency-key", key);
                if (answer.statusCode() < 500 && answer.statusCode() != 202) {
                    return Json.parse(answer.body());
                }
                last = answer.body();
            } catch (IOException e) {
                nodes.avoid(node);
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        throw new AssertionError(path + " " + body + " has no result after " + Patience.LONG + "; a node said " + last);
    }

    /** Waits for this many further transfers, and for an audit among them. */
    public void awaitTransfers(int count) {
        int wanted = transfers.get() + count;
        int audits = totals.size();
        Caller.await(() -> {
            clients.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
            return transfers.get() >= wanted && totals.size() > audits;
        });
    }

    /** Stops the clients, and checks every audit and every balance. */
    public void stopAndCheck() {
        stopped = true;
        clients.forEach(CompletableFuture::join);
        System.err.printf("Bank: %s transfers, %s refusals, %d audits%n", transfers, refusals, totals.size());
        assertThat(totals).containsOnly(TOTAL);
        var shown = new TreeMap<String, Account>();
        for (var row : nodes.all("/db/Wallet")) {
            shown.put(
                    row.path("id").asText(),
                    new Account(
                            row.at("/state/cents").asLong(), row.path("version").asLong()));
        }
        assertThat(shown).isEqualTo(new TreeMap<>(acknowledged));
        assertThat(audit(nodes)).isEqualTo(TOTAL);
    }

    @Override
    public void close() {
        stopped = true;
    }
}
