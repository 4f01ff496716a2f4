package kontor.harness.workload;

import java.time.Instant;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import kontor.harness.contender.Kontor;
import kontor.harness.report.Sample;
import kontor.harness.report.Table;
import kontor.harness.report.Text;
import kontor.harness.system.Time;

/** {@code wake}: the costs of a wait, of a wake and of a message for nobody, while more and more other runs wait. */
final class Waiters {
    private static final long USUAL_SIZE = 500_000;
    private static final long FEW = 200;
    private static final long SOME = 5_000;
    private static final int EVENTS_A_ROUND = 200;

    private final Session session;
    private final Kontor kontor;

    // The waiters from the one number to the other wait.
    private long woken;
    private long queued;
    private long strangers;

    private Waiters(Session session, Kontor kontor) {
        this.session = session;
        this.kontor = kontor;
    }

    static void run(Session session, Table table) {
        for (var build : session.buildsWithLimitedHeap()) {
            try (var lineup = new Lineup(session)) {
                new Waiters(session, lineup.kontor(build)).measure(table, session.options.size(USUAL_SIZE));
            }
        }
    }

    private void measure(Table table, long largest) {
        long began = System.nanoTime();
        while (Time.secondsSince(began) < session.options.warmUp()) {
            begin();
            wake();
        }
        for (long size : LongStream.of(FEW, SOME, largest)
                .filter(one -> one <= largest)
                .distinct()
                .toArray()) {
            fill(size);
            var among = " among " + Text.count(size);
            for (int round = 0; round < session.options.rounds(); round++) {
                table.add("a wait" + among, kontor.name(), costs(this::begin));
                table.add("a wake" + among, kontor.name(), costs(this::wake));
                table.add("a message for nobody" + among, kontor.name(), costs(this::miss));
            }
        }
        kontor.node().kill();
        kontor.node().restart();
        table.add("after kill -9", kontor.name(), Meter.afterStart(kontor));
        check();
    }

    private Sample costs(Runnable round) {
        Meter.settle(kontor);
        var meter = new Meter(session, kontor);
        round.run();
        return meter.costs(EVENTS_A_ROUND);
    }

    private static String event(String verb, String waiter) {
        return "{\"specversion\":\"1.0\",\"source\":\"/bench\",\"type\":\"Waiter." + verb + "\",\"id\":\"" + verb
                + waiter + "\",\"data\":{\"id\":\"" + waiter + "\"}}";
    }

    // One request for each, because the messages of a batch would share their look-up.
    private void post(String verb, String prefix, LongSupplier number) {
        for (int i = 0; i < EVENTS_A_ROUND; i++) {
            kontor.http().postEvents("[" + event(verb, prefix + number.getAsLong()) + "]");
        }
    }

    private void begin() {
        post("queued", "w", () -> queued++);
        Wait.until(session.report, kontor.name() + " lets runs wait", () -> queued, kontor::isIdle);
    }

    private void wake() {
        post("called", "w", () -> woken++);
        var last = "{\"id\":\"w" + (woken - 1) + "\"}";
        Wait.until(
                session.report,
                kontor.name() + " wakes waiters",
                () -> woken,
                () -> kontor.count("Waiter", last) == 1 && kontor.isIdle());
    }

    private void miss() {
        post("called", "nobody", () -> strangers++);
    }

    private void fill(long size) {
        queued = new Fill(session.report, kontor, queued, woken + size)
                .events("waiters", number -> event("queued", "w" + number), Instant.MAX);
        LongSupplier waiting = () -> kontor.metrics().count("kontor_steps_total", "kind=\"next\"");
        Wait.until(session.report, kontor.name() + " lets runs wait", waiting, kontor::isIdle);
    }

    private void check() {
        wake();
        LongSupplier all = () -> kontor.count("Waiter", "{}");
        Wait.forCount(session.report, kontor.name() + " wakes waiters", all, woken);
        long once = kontor.count("Waiter", "{\"woken\":1}");
        session.report.check(
                kontor.name(),
                all.getAsLong() == woken && once == woken,
                Text.count(once) + " of " + Text.count(woken) + " called waiters have woken exactly once");
    }
}
