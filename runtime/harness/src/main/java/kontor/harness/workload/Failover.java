package kontor.harness.workload;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import kontor.harness.contender.Kontor;
import kontor.harness.contender.Node;
import kontor.harness.report.Figure;
import kontor.harness.report.Sample;
import kontor.harness.report.Table;
import kontor.harness.report.Text;
import kontor.harness.system.BenchException;
import kontor.harness.system.Time;

/**
 * {@code failover}: clients send signups as fast as they are accepted, and the oldest node is killed, which runs the coordinator of the
 * shards. At that moment 128 new signups are sent to the other nodes; the figure is the time until the last is accepted.
 */
final class Failover {
    private static final int PROBES = 128;
    private static final int USUAL_NODES = 3;

    private final Session session;
    private final Kontor cluster;
    private final AtomicLong customers = new AtomicLong();

    private Failover(Session session, Kontor cluster) {
        this.session = session;
        this.cluster = cluster;
    }

    static void run(Session session, Table table) {
        var sizes = session.options.nodes.isEmpty() ? List.of(USUAL_NODES) : session.options.nodes;
        var businesses = session.example("saas");
        try (var stores = new Stores(session)) {
            stores.withEachCluster(
                    session.buildsWithLimitedHeap(),
                    sizes,
                    businesses,
                    cluster ->
                            measure(session, table, Text.count(cluster.nodes().size(), "node"), cluster));
        }
    }

    private static void measure(Session session, Table table, String label, Kontor cluster) {
        var failover = new Failover(session, cluster);
        var nodes = cluster.nodes();
        for (int round = 0; round < session.options.rounds(); round++) {
            if (round > 0) {
                nodes.get((round - 1) % nodes.size()).restart();
            }
            double seconds = session.options.seconds + (round == 0 ? session.options.warmUp() : 0);
            var victim = nodes.get(round % nodes.size());
            var survivors = nodes.stream().filter(node -> !node.equals(victim)).toList();
            table.add(label, cluster.name(), failover.round(seconds, victim, survivors));
            failover.check(survivors);
        }
    }

    private Sample round(double seconds, Node victim, List<Node> survivors) {
        var over = new AtomicBoolean();
        long before = customers.get();
        var clients = IntStream.range(0, session.options.connections())
                .mapToObj(i -> inBackground(() -> {
                    while (!over.get()) {
                        signUp(any(cluster.nodes(), i), any(survivors, i));
                    }
                }))
                .toList();
        try {
            Time.pause(Time.seconds(seconds));
            double rate = (customers.get() - before) / seconds;
            long killed = System.nanoTime();
            victim.kill();
            IntStream.range(0, PROBES)
                    .mapToObj(i -> inBackground(() -> signUp(any(survivors, i), any(survivors, i))))
                    .toList()
                    .forEach(CompletableFuture::join);
            double took = Time.secondsSince(killed);
            session.report.progress(cluster.name() + ": " + Text.number(rate) + " a second, and " + PROBES
                    + " signups are accepted " + Text.number(took) + " s after the kill");
            return new Sample().with(Figure.RATE, rate).with(Figure.SECONDS, took);
        } finally {
            over.set(true);
            clients.forEach(CompletableFuture::join);
        }
    }

    private static Node any(List<Node> nodes, int number) {
        return nodes.get(number % nodes.size());
    }

    private static CompletableFuture<Void> inBackground(Runnable work) {
        return CompletableFuture.runAsync(work, Thread::startVirtualThread);
    }

    // As behind a load balancer, a request without a response goes to another node under the same id.
    private void signUp(Node first, Node second) {
        var id = "c" + customers.incrementAndGet();
        var event = Kontor.event(
                "Customer.signup", "{\"id\":\"" + id + "\",\"email\":\"" + id + "@example.com\",\"name\":\"Ada\"}");
        try {
            first.http().post("/events", event, "Idempotency-Key: " + id);
        } catch (BenchException e) {
            second.http().post("/events", event, "Idempotency-Key: " + id);
        }
    }

    private void check(List<Node> survivors) {
        var rest = Kontor.at(survivors.getFirst().http().address());
        Wait.until(
                session.report,
                cluster.name() + " finishes its work, accounts",
                () -> rest.count("Account", "{}"),
                rest::isIdle);
        long accounts = rest.count("Account", "{}");
        session.report.check(
                cluster.name(),
                accounts == customers.get(),
                Text.count(accounts, "account") + " for " + Text.count(customers.get(), "accepted signup"));
    }
}
