package kontor.harness.workload;

import java.util.List;
import java.util.function.LongSupplier;
import kontor.harness.contender.Kontor;
import kontor.harness.load.Http;
import kontor.harness.load.Template;
import kontor.harness.report.Table;
import kontor.harness.report.Text;

/** {@code each-1m}: an {@code each} updates every row of a large table, and its node is killed halfway. */
final class Sweep {
    private static final List<String> ENDED = List.of("completed", "failed", "refused", "cancelled");

    private Sweep() {}

    static void run(Session session, Table table) {
        var readings = new Readings(session.options.size(Readings.USUAL_SIZE));
        for (int round = 0; round < session.options.rounds(1); round++) {
            for (var build : session.buildsWithLimitedHeap()) {
                var dataset = readings.dataset(session, table, build);
                dataset.markIncomplete();
                boolean right;
                try (var lineup = new Lineup(session)) {
                    right = sweep(session, table, lineup.kontorIn(build, dataset.folder()), readings.size());
                }
                if (right) {
                    dataset.markComplete();
                }
            }
        }
    }

    private static boolean sweep(Session session, Table table, Kontor kontor, long size) {
        var name = kontor.name();
        var report = session.report;
        long before = kontor.http()
                .get("/db/Reading/r" + Template.digits(0))
                .at("/state/touched")
                .asLong();
        table.add("idle", name, Meter.afterStart(kontor));
        LongSupplier written = () -> kontor.metrics().count("kontor_entity_writes_total", "noun=\"Reading\"");

        var meter = new Meter(session, kontor);
        var run = kontor.http()
                .post("/events", Kontor.event("Reading.sweep", "{\"id\":\"sweep\"}"))
                .at("/runs/0/id")
                .asText();
        Wait.forCount(report, name + " touches rows", written, size / 2);
        table.add(
                "until the kill", name, meter.rateAndCosts(written.getAsLong()).with(Meter.memory(kontor)));
        long atTheKill = written.getAsLong();
        kontor.node().kill();
        report.check(
                name,
                atTheKill < size,
                "killed after " + Text.count(atTheKill) + " of " + Text.count(size, "row")
                        + (atTheKill < size ? "" : ", too late to show anything: raise --size"));

        kontor.node().restart();
        meter = new Meter(session, kontor);
        long early = written.getAsLong();
        Wait.until(report, name + " touches the other rows", written, () -> ENDED.contains(state(kontor, run)));
        var rest = meter.rateAndCosts(written.getAsLong() - early);
        table.add("after the kill", name, rest.with(Meter.afterStart(kontor)));

        long once = kontor.count("Reading", "{\"touched\":" + (before + 1) + "}");
        var state = state(kontor, run);
        boolean right = once == size && state.equals("completed");
        report.check(
                name,
                right,
                "the run is " + state + ", and " + Text.count(once) + " of " + Text.count(size)
                        + " rows were touched exactly once");
        return right;
    }

    private static String state(Kontor kontor, String run) {
        return kontor.http().get("/runs/" + Http.encode(run)).path("state").asText();
    }
}
