package kontor.harness.workload;

import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kontor.harness.contender.Kontor;
import kontor.harness.load.Load;
import kontor.harness.report.Figure;
import kontor.harness.report.Plot;
import kontor.harness.report.Table;
import kontor.harness.report.Text;

/** {@code backlog}: large events of a few tenants wait behind a slow {@link Partner}, while other customers use the node. */
final class Backlog {
    private static final long USUAL_SIZE = 100_000;
    private static final long USUAL_RATE = 200;
    private static final int TENANTS = 20;
    private static final int TEXT_BYTES = 20_000;
    private static final int BATCH = 40;
    private static final int BATCHES_PER_REPORT = 125;

    /** Below the timeout of a fetch, because a run that retries gives up its turn. */
    private static final Duration SLOW_CALL = Duration.ofSeconds(5);

    private final Session session;
    private final Table table;
    private final Partner partner;
    private final Kontor kontor;
    private final List<Driver> customers;
    private long sent;

    private Backlog(Session session, Table table, Lineup lineup, Partner partner) {
        this.session = session;
        this.table = table;
        this.partner = partner;
        var build = session.builds().getFirst().withDefaults("-Xmx512m");
        kontor = Burst.start(lineup, build.named("backlog"));
        customers = Stream.of(kontor, lineup.kontor(build.named("idle")))
                .map(node -> new Driver(session, node, node.track(Requests.keys(session.options.keys))))
                .toList();
    }

    static void run(Session session, Table table) {
        long size = session.options.size(USUAL_SIZE);
        try (var partner = new Partner(TENANTS, SLOW_CALL);
                var lineup = new Lineup(session)) {
            var backlog = new Backlog(session, table, lineup, partner);
            var nodes = lineup.all().stream().map(Kontor.class::cast).toList();
            backlog.grow(size, nodes);
            backlog.restart(nodes);
            backlog.drain();
        }
    }

    private void grow(long size, List<Kontor> nodes) {
        var p99 = new Plot("other customers: p99 in ms", "waiting events", Figure.P99);
        var heap = new Plot("live heap, MB", "waiting events", Figure.HEAP);
        customers.forEach(Driver::warmUp);
        for (long step : Growth.sizes(size, 3)) {
            send(step);
            var label = Text.count(step, "event");
            measureCustomers(label);
            nodes.forEach(node -> table.add(label + ", memory", node.name(), Meter.memory(node)));
            p99.add(step, table.rows(label));
            heap.add(step, table.rows(label + ", memory"));
        }
        session.write("backlog-p99", p99);
        session.write("backlog-heap", heap);
    }

    // One batch at a time, so that the order of each tenant's events is known.
    private void send(long until) {
        for (int batch = 1; sent < until; batch++) {
            long end = Math.min(until, sent + BATCH);
            kontor.http()
                    .postEvents(LongStream.range(sent, end)
                            .mapToObj(this::event)
                            .collect(Collectors.joining(",", "[", "]")));
            sent = end;
            if (batch % BATCHES_PER_REPORT == 0 || sent == until) {
                session.report.progress(
                        Text.count(sent, "event") + " sent, " + Text.count(partner.served()) + " served");
            }
        }
    }

    // The text is random, so that no store can compress it away.
    private String event(long number) {
        var bytes = new byte[TEXT_BYTES / 4 * 3];
        new SplittableRandom(number).nextBytes(bytes);
        return Fill.event(
                "Feed.forward",
                "f" + number,
                "{\"id\":\"t" + number % TENANTS + "\",\"number\":" + (number / TENANTS + 1) + ",\"url\":\""
                        + partner.url(number) + "\",\"text\":\""
                        + Base64.getEncoder().encodeToString(bytes) + "\"}");
    }

    private void measureCustomers(String label) {
        var options = session.options;
        long rate = options.rates.isEmpty() ? USUAL_RATE : options.rates.getFirst();
        Meter.settle(kontor);
        Driver.inTurns(customers, table, label, Load.open(options.connections(), options.round(), (double) rate));
    }

    private void restart(List<Kontor> nodes) {
        for (var node : nodes) {
            node.node().kill();
            node.node().restart();
            table.add("start after kill -9", node.name(), Meter.afterStart(node));
        }
        customers.forEach(Driver::warmUp);
        measureCustomers("after the start");
        customers.forEach(Driver::check);
    }

    private void drain() {
        long waiting = sent - sum("forwarded");
        var meter = new Meter(session, kontor);
        partner.recover();
        Wait.until(
                session.report,
                "the partner has recovered",
                partner::served,
                () -> partner.served() >= sent && kontor.isIdle());
        table.add("draining", kontor.name(), meter.rateAndCosts(waiting).with(Meter.memory(kontor)));
        long effects = sum("forwarded");
        long misplaced = sum("misplaced");
        session.report.check(
                kontor.name(),
                effects == sent && misplaced == 0,
                Text.count(effects, "effect") + " of " + Text.count(sent, "event") + ", " + Text.count(misplaced)
                        + " out of order");
    }

    private long sum(String field) {
        return kontor.http()
                .get("/db/Feed?limit=" + TENANTS)
                .path("items")
                .valueStream()
                .mapToLong(row -> row.path("state").path(field).asLong())
                .sum();
    }
}
