package kontor.harness.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.harness.contender.Kontor;
import kontor.harness.load.Http;
import kontor.harness.load.Template;
import kontor.harness.report.Figure;
import kontor.harness.report.Sample;
import kontor.harness.report.Table;
import kontor.harness.report.Text;
import kontor.harness.system.Time;

/** {@code live}: the time from the sending of a write until its readers have it, with many open live queries under a policy. */
final class LiveQueries {
    private static final long USUAL_READERS = 2_000;
    private static final int WRITES_A_SECOND = 200;
    private static final int ROWS = 10;

    /** A node has at most 1,000 keys, so each is for several meters. */
    private static final int METERS_A_KEY = 4;

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Session session;
    private final Kontor kontor;
    private final int size;
    private final List<String> keys;

    /** For each meter, the times at which its writes were sent. */
    private final List<List<Long>> sent;

    private final Queue<Long> delays = new ConcurrentLinkedQueue<>();
    private final Random random = new Random(1);

    private LiveQueries(Session session, Kontor kontor) {
        this.session = session;
        this.kontor = kontor;
        this.size = (int) session.options.size(USUAL_READERS);
        this.sent = Stream.<List<Long>>generate(CopyOnWriteArrayList::new)
                .limit(size)
                .toList();
        new Fill(session.report, kontor, 0, (long) size * ROWS)
                .rows(
                        "Reading",
                        row -> "{\"id\":\"r" + Template.digits(row) + "\",\"meter\":\"" + Tenants.meter(row / ROWS)
                                + "\",\"amount\":" + row + ",\"touched\":0}");
        this.keys = IntStream.range(0, size)
                .mapToObj(Tenants::meter)
                .gather(Gatherers.windowFixed(METERS_A_KEY))
                .map(meters -> Tenants.key(kontor, "tenant", meters))
                .toList();
    }

    static void run(Session session, Table table) {
        try (var stores = new Stores(session);
                var lineup = new Lineup(session)) {
            for (var kontor : stores.start(lineup, Tenants.businesses(session))) {
                var workload = new LiveQueries(session, kontor);
                workload.measure(table, 1, session.options.warmUp());
                workload.measure(table, ROWS, session.options.warmUp() / 4);
            }
        }
    }

    private void measure(Table table, int readersAQuery, double warmUp) {
        int queries = Math.max(1, size / readersAQuery);
        var label = Text.count(size, "reader") + " of " + Text.count(queries) + " queries";
        Wait.until(session.report, "the node notices the closed streams", this::open, () -> open() == 0);
        Meter.settle(kontor);
        double idle = heap();
        double records = records();
        var readers =
                IntStream.range(0, size).mapToObj(i -> reader(i, i % queries)).toList();
        try {
            awaitReaders(readers, queries);
            session.report.check(
                    kontor.name(),
                    records() == records,
                    label + ": opening them has stored " + Text.number(records() - records) + " records");
            write(queries, warmUp);
            for (int round = 0; round < session.options.rounds(); round++) {
                awaitReaders(readers, queries);
                session.report.progress(kontor.name() + ", " + label + ", round " + (round + 1));
                table.add(label, kontor.name(), round(readers, queries).with(Figure.HEAP, heap() - idle));
            }
            session.report.check(kontor.name(), areCurrent(readers, queries), label + ": every reader has every write");
        } finally {
            readers.forEach(LiveReader::close);
        }
    }

    private long open() {
        return (long) kontor.metrics().sum("kontor_http_live_queries");
    }

    private double records() {
        return kontor.metrics().sum("kontor_journal_records_total");
    }

    private double heap() {
        return kontor.nodes().stream().mapToDouble(node -> node.heapMegabytes()).sum();
    }

    private LiveReader reader(int number, int meter) {
        var path =
                "/db/Reading?limit=" + ROWS + "&where=" + Http.encode("{\"meter\":\"" + Tenants.meter(meter) + "\"}");
        var node = kontor.addresses().get(number % kontor.addresses().size());
        return new LiveReader(
                node,
                path,
                keys.get(meter / METERS_A_KEY),
                write -> delays.add(System.nanoTime() - sent.get(meter).get((int) write)));
    }

    private Sample round(List<LiveReader> readers, int queries) {
        delays.clear();
        var meter = new Meter(session, kontor);
        long began = System.nanoTime();
        long writes = write(queries, session.options.seconds);
        double rate = writes / Time.secondsSince(began);
        awaitReaders(readers, queries);
        var millis = delays.stream().mapToDouble(nanos -> nanos / 1e6).sorted().toArray();
        return new Sample()
                .with(Figure.RATE, rate)
                .with(Figure.CPU, meter.costs(writes).get(Figure.CPU))
                .with(Figure.P50, millis[millis.length / 2])
                .with(Figure.P99, millis[(int) (millis.length * 0.99)]);
    }

    // Each write is due at its time, whether or not the earlier ones have been answered.
    private long write(int queries, double seconds) {
        long count = (long) (seconds * WRITES_A_SECOND);
        long began = System.nanoTime();
        var writes = new ArrayList<CompletableFuture<Void>>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (long i = 0; i < count; i++) {
                long due = began + i * 1_000_000_000 / WRITES_A_SECOND;
                LockSupport.parkNanos(due - System.nanoTime());
                int meter = random.nextInt(queries);
                sent.get(meter).add(due);
                var touch = "{\"id\":\"r" + Template.digits((long) meter * ROWS) + "\"}";
                writes.add(CompletableFuture.runAsync(
                        () -> kontor.http().post("/events", Kontor.event("Reading.touch", touch)), threads));
            }
        }
        writes.forEach(CompletableFuture::join);
        return count;
    }

    private boolean areCurrent(List<LiveReader> readers, int queries) {
        return IntStream.range(0, size)
                .allMatch(i -> readers.get(i).touched() == sent.get(i % queries).size());
    }

    private void awaitReaders(List<LiveReader> readers, int queries) {
        long began = System.nanoTime();
        while (!areCurrent(readers, queries) && System.nanoTime() - began < PATIENCE.toNanos()) {
            Time.pause(Duration.ofMillis(50));
        }
    }
}
