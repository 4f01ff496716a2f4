package kontor.harness.workload;

import java.time.Instant;
import java.util.Map;
import kontor.harness.contender.Build;
import kontor.harness.contender.Kontor;
import kontor.harness.report.Figure;
import kontor.harness.report.Sample;
import kontor.harness.report.Table;
import kontor.harness.report.Text;
import kontor.harness.system.Folders;
import kontor.harness.system.Time;

/** {@code gate}: a burst of runs passes {@code .concurrency(5)}, and each calls a {@link Partner}. */
final class Burst {
    private static final long USUAL_SIZE = 10_000;
    private static final long WARM_UP_SIZE = 500;

    private final Session session;
    private final Kontor kontor;
    private long sent;

    private Burst(Session session, Kontor kontor) {
        this.session = session;
        this.kontor = kontor;
    }

    static void run(Session session, Table table) {
        try (var lineup = new Lineup(session)) {
            var bursts = session.builds().stream()
                    .map(build -> new Burst(session, start(lineup, build)))
                    .toList();
            bursts.forEach(Burst::warmUp);
            long size = session.options.size(USUAL_SIZE);
            for (int round = 0; round < session.options.rounds(1); round++) {
                for (var burst : round % 2 == 0 ? bursts : bursts.reversed()) {
                    table.add(Text.count(size, "run"), burst.kontor.name(), burst.measure(size));
                }
            }
        }
    }

    /** Starts a node that may call a partner. */
    static Kontor start(Lineup lineup, Build build) {
        var folder = lineup.folder(build.name());
        var conf = Folders.write(folder.resolve("kontor.conf"), Partner.ALLOWED);
        return lineup.kontorIn(build, folder, Map.of("KONTOR_CONF", conf.toString()));
    }

    private void warmUp() {
        long began = System.nanoTime();
        while (Time.secondsSince(began) < session.options.warmUp()) {
            try (var partner = new Partner()) {
                send(partner, WARM_UP_SIZE);
            }
        }
    }

    private Sample measure(long size) {
        Meter.settle(kontor);
        try (var partner = new Partner()) {
            var meter = new Meter(session, kontor);
            long began = System.nanoTime();
            send(partner, size);
            double seconds = partner.secondsToLastCall(began);
            var sample = meter.rateAndCosts(size, seconds).with(Figure.PARTNER, seconds / Partner.secondsFor(size));
            check(partner, size);
            return sample;
        }
    }

    /** Sends so many messages, each about a subject of its own, and waits until their runs have ended. */
    private void send(Partner partner, long size) {
        sent = new Fill(session.report, kontor, sent, sent + size)
                .events("calls", number -> event("p" + number, partner.url(number)), Instant.MAX);
        Wait.until(
                session.report,
                kontor.name() + " calls the partner",
                partner::served,
                () -> partner.served() >= size && kontor.isIdle());
    }

    private static String event(String id, String url) {
        return Fill.event("Counter.report", id, "{\"id\":\"" + id + "\",\"url\":\"" + url + "\"}");
    }

    private void check(Partner partner, long size) {
        session.report.check(
                kontor.name(),
                partner.servedOnce() == size && partner.mostAtOnce() <= Partner.CALLS_AT_ONCE,
                Text.count(partner.servedOnce()) + " of " + Text.count(size, "call") + " served exactly once, at most "
                        + partner.mostAtOnce() + " at a time");
    }
}
