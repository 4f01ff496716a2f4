package kontor.harness.workload;

import java.util.List;
import java.util.Map;
import kontor.harness.load.Load;
import kontor.harness.report.Figure;
import kontor.harness.report.Plot;
import kontor.harness.report.Table;
import kontor.harness.report.Text;
import kontor.harness.system.Folders;

/** {@code soak}: {@code track} at a fixed rate for a long time, and how rate, latency and the size of the store change. */
final class Soak {
    private static final long USUAL_RATE = 500;
    private static final int USUAL_ROUNDS = 60;

    private Soak() {}

    static void run(Session session, Table table) {
        var options = session.options;
        var load = Load.open(options.connections(), options.round(), (double)
                (options.rates.isEmpty() ? USUAL_RATE : options.rates.getFirst()));
        var plots = Map.of(
                "rate", Plot.overTime("track: requests a second", Figure.RATE),
                "p99", Plot.overTime("track: p99 in ms", Figure.P99),
                "size", Plot.overTime("the store with its log, MB", Figure.SIZE));
        try (var stores = new Stores(session);
                var lineup = new Lineup(session)) {
            stores.start(lineup, List.of(session.sources.benchJar()));
            var kontor = lineup.all().getFirst();
            var driver = new Driver(session, kontor, kontor.track(Requests.keys(options.keys)));
            driver.warmUp();
            for (int round = 1; round <= options.rounds(USUAL_ROUNDS); round++) {
                long seconds = Math.round(round * options.seconds);
                var label = "until " + Text.count(seconds) + " s";
                var meter = new Meter(session, kontor);
                var outcome = driver.send(label, load);
                var sample = Driver.figures(outcome).with(meter.costs(outcome.succeeded()));
                table.add(
                        label,
                        kontor.name(),
                        sample.with(
                                Figure.SIZE,
                                Folders.bytes(stores.folder(options.stores().getFirst())) / (double) (1 << 20)));
                plots.values().forEach(plot -> plot.add(seconds, table.rows(label)));
            }
            driver.check();
        } finally {
            plots.forEach((name, plot) -> session.write("soak-" + name, plot));
        }
    }
}
