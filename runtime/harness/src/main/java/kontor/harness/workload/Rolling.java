package kontor.harness.workload;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import kontor.harness.contender.Kontor;
import kontor.harness.load.Balancer;
import kontor.harness.load.Load;
import kontor.harness.load.Timeline;
import kontor.harness.report.Figure;
import kontor.harness.report.Plot;
import kontor.harness.report.Row;
import kontor.harness.report.Sample;
import kontor.harness.report.Table;
import kontor.harness.report.Text;
import kontor.harness.system.Time;

/**
 * {@code rolling}: a cluster serves {@code track} while its nodes are restarted one after the other, the oldest first. As in a deployment,
 * the balancer stops sending to a node before that is asked to stop, and resumes when it is ready with a higher version of the application.
 */
final class Rolling {
    private static final int USUAL_NODES = 2;
    private static final int JUDGED_SECONDS = 10;
    private static final int PLOTTED_SECONDS = 2;
    private static final Duration LONGEST = Duration.ofHours(1);

    /** The time for the requests in flight to a node that the balancer has dropped. */
    private static final Duration DRAINING = Duration.ofSeconds(1);

    private final Session session;
    private final Table table;
    private final Map<String, Plot> plots = new LinkedHashMap<>();
    private int deployments;

    private Rolling(Session session, Table table) {
        this.session = session;
        this.table = table;
    }

    static void run(Session session, Table table) {
        var rolling = new Rolling(session, table);
        var sizes = session.options.nodes.isEmpty() ? List.of(USUAL_NODES) : session.options.nodes;
        try (var stores = new Stores(session)) {
            var builds = session.buildsWithLimitedHeap();
            stores.withEachCluster(
                    session.options.upgrade ? List.of(builds.getLast().named("upgrade")) : builds,
                    sizes,
                    List.of(session.sources.benchJar()),
                    rolling::measure);
        } finally {
            rolling.plots.forEach(session::write);
        }
    }

    private void measure(Kontor cluster) {
        var options = session.options;
        var driver = new Driver(session, cluster, cluster.track(Requests.keys(options.keys)));
        if (options.upgrade) {
            cluster.nodes()
                    .forEach(
                            node -> node.install(session.buildsWithLimitedHeap().getFirst()));
        }
        driver.warmUp();
        double capacity = driver.send("capacity", Load.closed(driver.connections(), options.round()))
                .rate();
        if (options.phases.contains(Options.Phase.SATURATION)) {
            roll(cluster, driver, "saturation", Load.closed(driver.connections(), LONGEST), capacity);
        }
        if (options.phases.contains(Options.Phase.OPEN)) {
            double rate = options.rates.isEmpty() ? capacity / 4 : (double) options.rates.getFirst();
            roll(cluster, driver, "open", Load.open(driver.connections(), LONGEST, rate), rate);
        }
        driver.check();
    }

    private void roll(Kontor cluster, Driver driver, String kind, Load load, double rateBefore) {
        var balancer = new Balancer(cluster.addresses());
        var restarts = CompletableFuture.runAsync(() -> restartAll(cluster, balancer), Thread::startVirtualThread);
        var outcome = driver.send(kind, load, balancer);
        restarts.join();
        var judged = balancer.timeline().windows(JUDGED_SECONDS, 1);
        var sample = Driver.figures(outcome)
                .with(Figure.RATE, rateBefore)
                .with(Figure.SECONDS, outcome.seconds())
                .with(
                        Figure.WORST_RATE,
                        judged.stream().mapToDouble(Timeline.Window::rate).min().orElse(Double.NaN))
                .with(
                        Figure.WORST_P99,
                        judged.stream()
                                .mapToDouble(Timeline.Window::p99Millis)
                                .filter(Double::isFinite)
                                .max()
                                .orElse(Double.NaN));
        table.add(Text.count(cluster.nodes().size(), "node") + ", " + kind, cluster.name(), sample);
        plot(cluster, kind, balancer.timeline());
    }

    private void restartAll(Kontor cluster, Balancer balancer) {
        try (balancer) {
            Time.pause(session.options.round());
            var version = ++deployments + ".0.0";
            for (var node : cluster.nodes()) {
                node.label(version);
                var address = node.http().address();
                balancer.use(cluster.addresses().stream()
                        .filter(other -> !other.equals(address))
                        .toList());
                Time.pause(DRAINING);
                session.report.progress("stopping the node at port " + address.getPort());
                node.stop();
                session.report.progress("starting it");
                node.restart();
                session.report.progress("it is ready");
                balancer.use(cluster.addresses());
                Time.pause(Time.seconds(session.options.pause));
            }
        }
    }

    private void plot(Kontor cluster, String kind, Timeline timeline) {
        var title = "rolling restart, " + kind + " load: ";
        var rate = plots.computeIfAbsent(
                "rolling-" + kind + "-rate", _ -> Plot.overTime(title + "requests a second", Figure.RATE));
        var p99 =
                plots.computeIfAbsent("rolling-" + kind + "-p99", _ -> Plot.overTime(title + "p99 in ms", Figure.P99));
        var line = cluster.name()
                + (session.options.nodes.size() > 1 ? ", " + cluster.nodes().size() : "");
        for (var window : timeline.windows(PLOTTED_SECONDS, PLOTTED_SECONDS)) {
            var sample = new Sample().with(Figure.RATE, window.rate()).with(Figure.P99, window.p99Millis());
            var rows = List.of(new Row(kind, line, List.of(sample)));
            rate.add(window.end(), rows);
            p99.add(window.end(), rows);
        }
    }
}
