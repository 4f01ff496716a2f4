package kontor.harness.workload;

import static kontor.harness.load.Template.SLOT;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kontor.harness.contender.Job;
import kontor.harness.contender.Kontor;
import kontor.harness.load.Load;
import kontor.harness.load.Template;
import kontor.harness.load.Traffic;
import kontor.harness.report.Sample;
import kontor.harness.report.Table;
import kontor.harness.system.Time;
import kontor.kernel.model.Json;

/** {@code aged}: the same operations on a large store and on one of a hundredth of its size. */
final class Aged {
    private static final int FACTOR = 100;
    private static final int ROWS_PER_VERSION = 10;
    private static final int UPDATES_PER_RUN = 100;
    private static final int MOST_HOLDS = 200;
    private static final String HOT = Kontor.counter(0);

    /** There are so many operations that each gets only this share of the time of a round, and half as much of the warm-up. */
    private static final double SHARE = 0.04;

    private final Session session;
    private final Kontor kontor;
    private final Readings readings;
    private final long versions;
    private final List<List<String>> holds = new ArrayList<>();

    private Aged(Session session, Kontor kontor, long rows) {
        this.session = session;
        this.kontor = kontor;
        this.readings = new Readings(rows);
        this.versions = Math.ceilDiv(rows, ROWS_PER_VERSION * UPDATES_PER_RUN) * UPDATES_PER_RUN;
    }

    static void run(Session session, Table table) {
        long size = session.options.size(Readings.USUAL_SIZE);
        var build = session.buildsWithLimitedHeap().getFirst();
        try (var lineup = new Lineup(session)) {
            var young = new Aged(session, lineup.kontor(build.named("young")), Math.ceilDiv(size, FACTOR));
            var both = List.of(new Aged(session, lineup.kontor(build.named("aged")), size), young);
            both.forEach(one -> one.fill(Math.min(MOST_HOLDS, young.readings.size())));
            // This also takes from the larger node the lead that its compilers have gained.
            for (var one : both) {
                one.kontor.node().stop();
                one.kontor.node().restart();
                table.add("restart", one.kontor.name(), Meter.afterStart(one.kontor));
            }
            measure(session, table, both);
            both.forEach(Aged::wakeHolds);
            for (int round = 0; round < session.options.rounds(); round++) {
                for (var one : round % 2 == 0 ? both : both.reversed()) {
                    table.add("a write after a sleep through the history", one.kontor.name(), one.wakeHolds());
                }
            }
        }
    }

    private void fill(long holdsPerRound) {
        for (int round = 0; round <= session.options.rounds(); round++) {
            holds.add(Stream.generate(this::hold).limit(holdsPerRound).toList());
        }
        new Sleepers(session, kontor).fill(0, versions, Instant.now().plus(Sleepers.LONG_SLEEP), Instant.MAX);
        var work = "{\"id\":\"" + HOT + "\",\"steps\":0,\"updates\":" + UPDATES_PER_RUN + "}";
        new Fill(session.report, kontor, 0, versions / UPDATES_PER_RUN)
                .events("updates", number -> Fill.event("Counter.work", "w" + number, work), Instant.MAX);
        Wait.until(session.report, kontor.name() + " writes versions", this::usage, kontor::isIdle);
        readings.fill(session, kontor, 0);
    }

    private String hold() {
        return kontor.http()
                .post("/verbs/Counter.hold", "{\"id\":\"" + HOT + "\"}")
                .at("/runs/0/id")
                .asText();
    }

    private long usage() {
        return kontor.usages().getOrDefault(HOT, 0L);
    }

    private static void measure(Session session, Table table, List<Aged> both) {
        var drivers = new LinkedHashMap<String, List<Driver>>();
        for (var one : both) {
            one.reads()
                    .forEach((label, traffic) -> drivers.computeIfAbsent(label, _ -> new ArrayList<>())
                            .add(new Driver(session, one.kontor, new Job(traffic, () -> 0, "reads", null))));
        }
        // Last, because it ages the young store.
        drivers.put(
                "a write to the long history",
                both.stream()
                        .map(one -> new Driver(session, one.kontor, one.kontor.track(_ -> 0)))
                        .toList());
        var warmUp = Load.closed(1, Time.seconds(session.options.warmUp() * SHARE / 2));
        var load = Load.closed(1, Time.seconds(session.options.seconds * SHARE));
        drivers.forEach((label, pair) -> {
            pair.forEach(driver -> driver.send(label + ", warm-up", warmUp));
            for (int round = 0; round < session.options.rounds(); round++) {
                for (int i : round % 2 == 0 ? List.of(0, 1) : List.of(1, 0)) {
                    table.add(
                            label,
                            both.get(i).kontor.name(),
                            Driver.figures(pair.get(i).send(label, load)));
                }
            }
            pair.forEach(driver -> driver.checkResponses(label));
        });
    }

    private Map<String, Traffic> reads() {
        var meter = "\"m" + SLOT + "\"";
        var reads = new LinkedHashMap<String, Traffic>();
        reads.put("one row by id", readings.byId());
        reads.put("list by index", readings.list());
        reads.put("list by two conditions", readings.list("{\"meter\":" + meter + ",\"amount\":{\"$gt\":0}}"));
        reads.put("list by $in", readings.list("{\"meter\":{\"$in\":[" + meter + ",\"none\"]}}"));
        reads.put("list by $or", readings.list("{\"$or\":[{\"meter\":" + meter + "},{\"amount\":0}]}"));
        reads.put("count by index", readings.count());
        reads.put(
                "descending page",
                read("/db/Reading?sort=-amount&limit=20", "/items/0/id", "r" + Template.digits(readings.size() - 1)));
        reads.put(
                "a recent version",
                read("/db/Counter/" + HOT + "?version=" + (versions - 1), "/state/usage", Long.toString(versions - 1)));
        reads.put("runs of a subject", read("/runs?subject=s0", "/items/0/subject", "s0"));
        reads.put("page of sleeping runs", read("/runs?state=sleeping&limit=20", "/items/19/state", "sleeping"));
        return reads;
    }

    private static Traffic read(String path, String pointer, String expected) {
        var request = Template.get(path);
        return new Traffic(
                request::with,
                200,
                (_, body) -> Json.parse(body).at(pointer).asText().equals(expected));
    }

    private Sample wakeHolds() {
        var runs = holds.removeLast();
        long before = usage();
        var meter = new Meter(session, kontor);
        runs.forEach(run -> kontor.http().post("/runs/" + run + "/wake", ""));
        Wait.until(
                session.report,
                kontor.name() + " wakes runs",
                this::usage,
                () -> usage() >= before + runs.size() && kontor.isIdle());
        var sample = meter.rateAndCosts(runs.size());
        long writes = usage() - before;
        session.report.check(
                kontor.name(), writes == runs.size(), writes + " writes of " + runs.size() + " woken runs");
        return sample;
    }
}
