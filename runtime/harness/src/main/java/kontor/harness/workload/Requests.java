package kontor.harness.workload;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;
import java.util.stream.DoubleStream;
import kontor.harness.contender.Contender;
import kontor.harness.contender.Job;
import kontor.harness.contender.Kontor;
import kontor.harness.load.Load;
import kontor.harness.load.Traffic;
import kontor.harness.report.Bars;
import kontor.harness.report.Figure;
import kontor.harness.report.Table;
import kontor.harness.report.Text;
import kontor.harness.workload.Options.Phase;

/** The workloads that are a stream of requests: throughput at saturation, latency of one connection, latency at a fixed rate. */
final class Requests {
    private Requests() {}

    static LongUnaryOperator keys(long count) {
        return number -> Traffic.scatter(number, count);
    }

    static void track(Session session, Table table) {
        long keys = session.options.keys;
        withLineup(
                session,
                List.of(session.sources.benchJar()),
                lineup -> measure(
                        session,
                        table,
                        "",
                        lineup.all().stream()
                                .map(contender -> new Driver(
                                        session,
                                        contender,
                                        session.options.toOwners && contender instanceof Kontor kontor
                                                ? kontor.trackAtOwners(keys)
                                                : contender.track(keys(keys))))
                                .toList()));
    }

    static void hot(Session session, Table table) {

        withLineup(
                session,
                List.of(session.sources.benchJar()),
                lineup -> measure(session, table, "", trackers(session, lineup, keys(1))));
    }

    /** Starts all contenders, and gives them to a measurement. Clusters of different sizes run side by side, so that they can alternate. */
    static void withLineup(Session session, List<Path> businesses, Consumer<Lineup> measurement) {
        try (var stores = new Stores(session);
                var lineup = new Lineup(session)) {
            var url = session.options.url;
            if (url == null) {
                stores.start(lineup, businesses);
            } else {
                lineup.add(Kontor.at(new InetSocketAddress(url.getHost(), url.getPort())));
            }
            lineup.peers();
            measurement.accept(lineup);
        }
    }

    static List<Driver> trackers(Session session, Lineup lineup, LongUnaryOperator keys) {
        return lineup.all().stream()
                .map(contender -> new Driver(session, contender, contender.track(keys)))
                .toList();
    }

    static void signup(Session session, Table table) {
        signUp(session, table, session.example("saas"), Contender::signup);
    }

    static void smallSignup(Session session, Table table) {
        signUp(session, table, List.of(session.sources.benchJar()), Contender::smallSignup);
    }

    private static void signUp(Session session, Table table, List<Path> businesses, Function<Contender, Job> job) {
        withLineup(session, businesses, lineup -> {
            var drivers = lineup.all().stream()
                    .map(contender -> new Driver(session, contender, job.apply(contender)))
                    .toList();
            measure(session, table, "", drivers);
        });
    }

    static void api(Session session, Table table) {
        try (var lineup = new Lineup(session)) {
            var drivers = session.builds().stream()
                    .map(build -> lineup.node(build, session.example("apifirst"), lineup.folder(build.name())))
                    .map(kontor -> new Driver(session, kontor, kontor.api()))
                    .toList();
            measure(session, table, "", drivers);
        }
    }

    /** The difference from the first case, divided by ten, is the cost of one update or one step. */
    static void step(Session session, Table table) {
        work(session, table, "1 update, ", 0, 1);
        work(session, table, "11 updates, ", 0, 11);
        work(session, table, "1 update and 10 steps, ", 10, 1);
    }

    private static void work(Session session, Table table, String prefix, int steps, int updates) {
        try (var lineup = new Lineup(session)) {
            var drivers = session.builds().stream()
                    .map(lineup::kontor)
                    .map(kontor -> new Driver(session, kontor, kontor.work(keys(session.options.keys), steps, updates)))
                    .toList();
            measure(session, table, prefix, drivers);
        }
    }

    static void measure(Session session, Table table, String prefix, List<Driver> drivers) {
        var options = session.options;
        var weighings = drivers.stream().map(Driver::weighing).toList();
        Driver.warmUpAll(drivers);
        var saturation = prefix + options.connectionsLabel();
        if (options.phases.contains(Phase.SATURATION)) {
            Driver.inTurns(drivers, table, saturation, driver -> Load.closed(driver.connections(), options.round()));
            if (options.plots != null) {
                drawRates(session, table, saturation);
            }
        }
        if (options.phases.contains(Phase.SINGLE)) {
            Driver.inTurns(drivers, table, prefix + "one connection", Load.closed(1, options.round()));
        }
        if (options.phases.contains(Phase.OPEN)) {
            for (long rate : options.rates.isEmpty() ? List.of(halfOfTheSlowest(table, saturation)) : options.rates) {
                Driver.inTurns(
                        drivers,
                        table,
                        prefix + "open, " + Text.count(rate) + " a second",
                        driver -> Load.open(driver.connections(), options.round(), (double) rate));
            }
        }
        drivers.forEach(Driver::check);
        weighings.forEach(Runnable::run);
    }

    private static void drawRates(Session session, Table table, String label) {
        var rows = table.rows(label);
        // A response may come before its work is done, and then the rate of responses would flatter.
        boolean endsLater = rows.stream().allMatch(row -> Double.isFinite(row.median(Figure.DONE_RATE)));
        var figure = endsLater ? Figure.DONE_RATE : Figure.RATE;
        var name = table.workload() + ", " + label;
        var title = name + (endsLater ? ": completed a second" : ": responses a second");
        session.write(
                name.replace(",", "").replace(' ', '-'),
                Bars.svg(title, rows, figure, contender -> contender.startsWith(Session.MEASURED)));
    }

    // Latencies can be compared only at the same rate, and one that every contender sustains.
    private static long halfOfTheSlowest(Table table, String label) {
        double slowest = table.rows(label).stream()
                .flatMapToDouble(row -> DoubleStream.of(row.median(Figure.RATE), row.median(Figure.DONE_RATE)))
                .filter(Double::isFinite)
                .min()
                .orElseThrow();
        return Math.max(1, Math.round(slowest / 2));
    }
}
