package kontor.harness.workload;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kontor.harness.contender.Build;
import kontor.harness.contender.Job;
import kontor.harness.contender.Kontor;
import kontor.harness.load.Load;
import kontor.harness.load.Traffic;
import kontor.harness.report.Figure;
import kontor.harness.report.Sample;
import kontor.harness.report.Table;
import kontor.harness.report.Text;
import kontor.harness.system.Time;
import kontor.harness.system.Usage;
import kontor.kernel.model.Json;

/** {@code start} and {@code recover}: the time until a node is ready, and its {@code track} right after that. */
final class Restarts {
    private static final Duration FIRST_SECONDS = Duration.ofSeconds(5);

    private Restarts() {}

    private record Variant(String label, Build build) {}

    static void start(Session session, Table table) {
        var variants = session.builds().stream()
                .flatMap(build -> build.hasOwnCache()
                        ? Stream.of(new Variant("with the cache", build))
                        : Stream.of(
                                new Variant("without the cache", build.withoutCache()),
                                new Variant("with the cache", session.withCache(build))))
                .toList();
        for (int round = 0; round < session.options.rounds(); round++) {
            for (var variant : round % 2 == 0 ? variants : variants.reversed()) {
                try (var lineup = new Lineup(session)) {
                    var kontor = lineup.kontor(variant.build);
                    double idle = Usage.residentMegabytes(kontor.processes());
                    var driver = new Driver(session, kontor, kontor.track(Requests.keys(session.options.keys)));
                    var sample = firstSeconds(session, kontor, driver).with(Figure.RESIDENT, idle);
                    table.add(variant.label + ", first 5 s", kontor.name(), sample);
                    driver.check();
                }
            }
        }
    }

    private record Victim(Kontor kontor, Driver driver, Acknowledgements acknowledged) {}

    static void recover(Session session, Table table) {
        try (var lineup = new Lineup(session)) {
            var victims = session.builds().stream()
                    .map(build -> victim(session, lineup.kontor(build)))
                    .toList();
            victims.forEach(victim -> victim.driver.warmUp());
            for (int round = 0; round < session.options.rounds(); round++) {
                for (var victim : victims) {
                    var kontor = victim.kontor;
                    killUnderLoad(session, kontor, victim.driver);
                    kontor.node().restart();
                    table.add("after kill -9, first 5 s", kontor.name(), firstSeconds(session, kontor, victim.driver));
                    Meter.settle(kontor);
                }
            }
            for (var victim : victims) {
                victim.driver.check();
                long lost = victim.acknowledged.lost(victim.kontor.usages());
                session.report.check(
                        victim.kontor.name(), lost == 0, Text.count(lost, "acknowledged increment") + " lost");
            }
        }
    }

    private static Victim victim(Session session, Kontor kontor) {
        var keys = Requests.keys(session.options.keys);
        var track = kontor.track(keys);
        var acknowledged = new Acknowledgements();
        var traffic = new Traffic(track.traffic().requests(), track.traffic().status(), (number, body) -> {
            int value = Json.parse(body).path("result").asInt();
            acknowledged.add(Kontor.counter(keys.applyAsLong(number)), value);
            return value > 0;
        });
        var job = new Job(traffic, track.effects(), track.name(), null);
        return new Victim(kontor, new Driver(session, kontor, job), acknowledged);
    }

    private static void killUnderLoad(Session session, Kontor kontor, Driver driver) {
        var later = CompletableFuture.delayedExecutor(session.options.round().toNanos(), TimeUnit.NANOSECONDS);
        var kill = CompletableFuture.runAsync(kontor.node()::kill, later);
        // The load ends with the node.
        driver.send(
                "until the kill",
                Load.closed(session.options.connections(), Time.seconds(session.options.seconds + 60)));
        kill.join();
    }

    // Without metrics before it, which would load classes and give the compilers time.
    private static Sample firstSeconds(Session session, Kontor kontor, Driver driver) {
        double before = Usage.processorSeconds(kontor.processes());
        var outcome = driver.send("first 5 s", Load.closed(session.options.connections(), FIRST_SECONDS));
        return Driver.figures(outcome)
                .with(Figure.READY, kontor.node().readySeconds())
                .with(Figure.CPU, (Usage.processorSeconds(kontor.processes()) - before) * 1e6 / outcome.succeeded());
    }
}
