package kontor.harness.workload;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import kontor.harness.contender.Kontor;
import kontor.harness.load.Load;
import kontor.harness.report.Figure;
import kontor.harness.report.Plot;
import kontor.harness.report.Table;
import kontor.harness.report.Text;

/** {@code growth}: how {@code track} and other figures change with keys, rows, sleeping runs and connections. */
record Growth(Session session, Table table, Lineup lineup, List<Kontor> nodes) {
    private static final long USUAL_SIZE = 100_000;
    private static final long FEWEST_FIRST_UPDATES = 1_000;
    private static final List<Long> CONNECTIONS = List.of(1L, 4L, 16L, 64L, 256L, 1024L);
    private static final String TRACK = "track: requests a second";

    static void run(Session session, Table table) {
        for (var curve : session.options.curves) {
            try (var lineup = new Lineup(session)) {
                var nodes = session.buildsWithLimitedHeap().stream()
                        .map(lineup::kontor)
                        .toList();
                var growth = new Growth(session, table, lineup, nodes);
                switch (curve) {
                    case KEYS -> growth.keys();
                    case ROWS -> growth.rows();
                    case SLEEPERS -> growth.sleepers();
                    case CONNECTIONS -> growth.connections();
                }
            }
        }
    }

    /** Up to so many sizes, each ten times the one before, that end with the largest. */
    static List<Long> sizes(long largest, int most) {
        return LongStream.iterate(largest, size -> size >= 1, size -> size / 10)
                .limit(most)
                .sorted()
                .boxed()
                .toList();
    }

    private List<Long> sizes(int most) {
        return sizes(session.options.size(USUAL_SIZE), most);
    }

    private List<Driver> warmTrackers() {
        var drivers = Requests.trackers(session, lineup, Requests.keys(session.options.keys));
        Driver.warmUpAll(drivers);
        return drivers;
    }

    private void saturate(List<Driver> drivers, String label) {
        Driver.inTurns(drivers, table, label, Load.closed(session.options.connections(), session.options.round()));
    }

    private void keys() {
        lineup.peers();
        warmTrackers();
        var sizes = sizes(Integer.MAX_VALUE);
        LongFunction<String> label = size -> Text.count(size, "key");
        long known = 0;
        for (long size : sizes) {
            // Each key is created first: otherwise a round over many keys would measure creations.
            long first = known;
            for (var driver : Requests.trackers(session, lineup, number -> first + number)) {
                driver.send("creating " + label.apply(size), Load.counted(session.options.connections(), size - first));
            }
            lineup.all().forEach(Meter::settle);
            firstUpdates(first, size);
            known = size;
            var drivers = Requests.trackers(session, lineup, Requests.keys(size));
            saturate(drivers, label.apply(size));
            drivers.forEach(Driver::check);
        }
        plot("keys", new Plot(TRACK, "keys", Figure.RATE), sizes, label);
    }

    // An entity's actor starts with its first update. Each round takes keys of its own.
    private void firstUpdates(long first, long size) {
        long perRound = (size - first) / session.options.rounds();
        if (perRound >= FEWEST_FIRST_UPDATES) {
            var drivers = Requests.trackers(session, lineup, number -> first + number);
            var load = Load.counted(session.options.connections(), perRound);
            Driver.inTurns(drivers, table, "first update among " + Text.count(size, "key"), load);
            drivers.forEach(Driver::check);
        }
    }

    private void rows() {
        var drivers = warmTrackers();
        var sizes = sizes(3);
        LongFunction<String> track = size -> "track, " + Text.count(size, "row");
        LongFunction<String> list = size -> "list by index, " + Text.count(size, "row");
        long filled = 0;
        for (long size : sizes) {
            var readings = new Readings(size);
            for (var kontor : nodes) {
                readings.fill(session, kontor, filled);
                Meter.settle(kontor);
            }
            saturate(drivers, track.apply(size));
            double warmUp = filled == 0 ? session.options.warmUp() / 4 : 0;
            Reads.measure(session, table, nodes, Map.of(list.apply(size), readings.list()), warmUp);
            filled = size;
        }
        drivers.forEach(Driver::check);
        plot("rows", new Plot(TRACK, "rows in the store", Figure.RATE), sizes, track);
        plot("rows-query", new Plot("list by index: p99 in ms", "rows of the noun", Figure.P99), sizes, list);
    }

    private void sleepers() {
        var drivers = warmTrackers();
        var sizes = sizes(3);
        LongFunction<String> track = size -> "track, " + Text.count(size, "sleeping run");
        LongFunction<String> idle = size -> "idle, " + Text.count(size, "sleeping run");
        long filled = 0;
        for (long size : sizes) {
            for (var kontor : nodes) {
                new Sleepers(session, kontor).fill(filled, size, Instant.now().plus(Sleepers.LONG_SLEEP), Instant.MAX);
                table.add(idle.apply(size), kontor.name(), Meter.memory(kontor));
                Meter.settle(kontor);
            }
            filled = size;
            saturate(drivers, track.apply(size));
        }
        drivers.forEach(Driver::check);
        plot("sleepers", new Plot(TRACK, "sleeping runs", Figure.RATE), sizes, track);
        plot("sleepers-heap", new Plot("heap after a collection, MB", "sleeping runs", Figure.HEAP), sizes, idle);
    }

    private void connections() {
        lineup.peers();
        var drivers = warmTrackers();
        LongFunction<String> label = count -> Text.count(count, "connection");
        for (long count : CONNECTIONS) {
            Driver.inTurns(drivers, table, label.apply(count), Load.closed((int) count, session.options.round()));
        }
        drivers.forEach(Driver::check);
        plot("connections", new Plot(TRACK, "connections", Figure.RATE), CONNECTIONS, label);
        plot("connections-p99", new Plot("track: p99 in ms", "connections", Figure.P99), CONNECTIONS, label);
    }

    private void plot(String name, Plot plot, List<Long> sizes, LongFunction<String> label) {
        sizes.forEach(size -> plot.add(size, table.rows(label.apply(size))));
        session.write("growth-" + name, plot);
    }
}
