package kontor.harness.workload;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import kontor.harness.contender.Kontor;
import kontor.harness.load.Load;
import kontor.harness.report.Figure;
import kontor.harness.report.Plot;
import kontor.harness.report.Sample;
import kontor.harness.report.Table;
import kontor.harness.report.Text;
import kontor.harness.system.Folders;

/**
 * {@code soak}: load for a long time, and how rate, latency, heap and the size of the store change. It is {@code track} at a fixed rate,
 * or at saturation {@code track} and transfers of a hot wallet in turns.
 */
final class Soak {
    private static final long USUAL_RATE = 500;
    private static final int USUAL_ROUNDS = 60;

    private final Session session;
    private final Table table;
    private final boolean saturates;
    private final Map<String, Plot> plots = Map.of(
            "rate", Plot.overTime("requests a second", Figure.RATE),
            "p99", Plot.overTime("p99 in ms", Figure.P99),
            "heap", Plot.overTime("heap after a collection, MB", Figure.HEAP),
            "size", Plot.overTime("the store with its log, MB", Figure.SIZE));

    private Soak(Session session, Table table) {
        this.session = session;
        this.table = table;
        this.saturates = session.options.phases.equals(List.of(Options.Phase.SATURATION));
    }

    static void run(Session session, Table table) {
        var soak = new Soak(session, table);
        try (var stores = new Stores(session);
                var lineup = new Lineup(session)) {
            stores.start(lineup, List.of(session.sources.benchJar()));
            soak.measure((Kontor) lineup.all().getFirst(), stores);
        } finally {
            soak.plots.forEach((name, plot) -> session.write("soak-" + name, plot));
        }
    }

    private void measure(Kontor kontor, Stores stores) {
        var options = session.options;
        var drivers = drivers(kontor);
        drivers.values().forEach(Driver::warmUp);
        for (int round = 1; round <= options.rounds(USUAL_ROUNDS); round++) {
            long seconds = Math.round(round * options.seconds * drivers.size());
            var number = "round " + round;
            drivers.forEach((name, driver) -> add(kontor, seconds, name, round(kontor, driver, name + ", " + number)));
            double bytes = (double) Folders.bytes(stores.folder(options.stores().getFirst()));
            double heap = kontor.nodes().getFirst().heapMegabytes();
            add(
                    kontor,
                    seconds,
                    "node",
                    new Sample().with(Figure.SIZE, bytes / (1 << 20)).with(Figure.HEAP, heap));
        }
        drivers.values().forEach(Driver::check);
    }

    private void add(Kontor kontor, long seconds, String line, Sample sample) {
        var label = line + ", until " + Text.count(seconds) + " s";
        table.add(label, kontor.name(), sample);
        plots.values().forEach(plot -> plot.add(seconds, line, table.rows(label).getFirst()));
    }

    private SequencedMap<String, Driver> drivers(Kontor kontor) {
        long keys = session.options.keys;
        var drivers = new LinkedHashMap<String, Driver>();
        drivers.put("track", new Driver(session, kontor, kontor.track(Requests.keys(keys))));
        if (saturates) {
            kontor.openWallets(keys, Transfers.OPENING_CENTS);
            drivers.put("hot transfers", new Driver(session, kontor, kontor.transfer(Transfers.withHotWallet(keys))));
        }
        return drivers;
    }

    private Sample round(Kontor kontor, Driver driver, String label) {
        var options = session.options;
        long rate = options.rates.isEmpty() ? USUAL_RATE : options.rates.getFirst();
        var load = saturates
                ? Load.closed(options.connections(), options.round())
                : Load.open(options.connections(), options.round(), (double) rate);
        var meter = new Meter(session, kontor);
        var outcome = driver.send(label, load);
        return Driver.figures(outcome).with(meter.costs(outcome.succeeded()));
    }
}
