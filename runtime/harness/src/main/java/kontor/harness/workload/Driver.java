package kontor.harness.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.harness.contender.Contender;
import kontor.harness.contender.Job;
import kontor.harness.load.Balancer;
import kontor.harness.load.Load;
import kontor.harness.load.LoadGenerator;
import kontor.harness.load.Outcome;
import kontor.harness.report.Figure;
import kontor.harness.report.Sample;
import kontor.harness.report.Table;
import kontor.harness.report.Text;
import kontor.harness.system.ThreadTimes;
import kontor.harness.system.Time;
import kontor.harness.system.Usage;

/** Drives one contender with one job: warms it up, measures rounds, and checks that the effects add up. */
final class Driver {
    private static final double WARM_UP_SLICE = 10;
    private static final double LONGEST_WARM_UP = 300;
    private static final double SECOND_WARM_UP = 20;

    /** A contender is warm when its JIT compilers take at most this share of its processor time. */
    private static final double QUIET_COMPILERS = 0.05;

    private final Session session;
    private final Contender contender;
    private final Job job;
    private final LoadGenerator generator;
    private final long effectsBefore;
    private final List<Sample> rounds = new ArrayList<>();

    Driver(Session session, Contender contender, Job job) {
        this.session = session;
        this.contender = contender;
        this.job = job;
        generator = new LoadGenerator(contender.addresses(), job.traffic());
        effectsBefore = job.effects().getAsLong();
    }

    /** A contender with one latency of its commits, and one of its network. */
    private record Turn(Driver driver, int commitMillis, int networkMillis) {
        String name() {
            return driver.contender.name()
                    + (commitMillis == 0 ? "" : ", commits of " + commitMillis + " ms")
                    + (networkMillis == 0 ? "" : ", " + networkMillis + " ms each way");
        }

        void begin() {
            driver.contender.postgres().ifPresent(server -> {
                server.delayCommits(commitMillis);
                server.network().delay(networkMillis);
            });
        }
    }

    /** Measures the rounds of a case. Contenders take turns, in the opposite order every other round. */
    static void inTurns(List<Driver> drivers, Table table, String label, Load load) {
        inTurns(drivers, table, label, _ -> load);
    }

    /** The same with a load that depends on the contender. */
    static void inTurns(List<Driver> drivers, Table table, String label, Function<Driver, Load> load) {
        var turns = drivers.stream().flatMap(Driver::turns).toList();
        for (int round = 0; round < drivers.getFirst().session.options.rounds(); round++) {
            for (var turn : round % 2 == 0 ? turns : turns.reversed()) {
                var driver = turn.driver();
                turn.begin();
                table.add(label, turn.name(), driver.round(label + ", round " + (round + 1), load.apply(driver)));
            }
        }
        // The checks and the shutdown need not wait.
        drivers.forEach(driver ->
                driver.contender.postgres().ifPresent(server -> server.network().delay(0)));
    }

    private Stream<Turn> turns() {
        if (contender.postgres().isEmpty()) {
            return Stream.of(new Turn(this, 0, 0));
        }
        var networks = session.options.networkLatencies.isEmpty() ? List.of(0) : session.options.networkLatencies;
        return session.options.commitLatencies.stream()
                .flatMap(commit -> networks.stream().map(network -> new Turn(this, commit, network)))
                .distinct();
    }

    /** The number of connections to all of the contender's nodes. */
    int connections() {
        return session.options.connections(contender.addresses().size());
    }

    /** Warms up contenders in two passes, because a node unloads its idle entities while it waits for the others. */
    static void warmUpAll(List<Driver> drivers) {
        drivers.forEach(Driver::warmUp);
        if (drivers.size() > 1) {
            double seconds =
                    Math.min(SECOND_WARM_UP, drivers.getFirst().session.options.warmUp());
            drivers.forEach(driver -> driver.warmUp(driver.connections(), seconds));
        }
    }

    /** Sends load for as long as the options say, or else until the JIT compilers are quiet. */
    void warmUp() {
        var processes = contender.processes();
        if (!session.options.warmsUpUntilQuiet()
                || ThreadTimes.of(processes).threads().isEmpty()) {
            warmUp(connections(), session.options.warmUp());
            return;
        }
        double share = 1;
        for (double seconds = 0; share > QUIET_COMPILERS && seconds < LONGEST_WARM_UP; seconds += WARM_UP_SLICE) {
            var before = ThreadTimes.of(processes);
            double used = Usage.processorSeconds(processes);
            sendWarmUp(connections(), WARM_UP_SLICE);
            share = ThreadTimes.of(processes).since(before).compilerSeconds()
                    / (Usage.processorSeconds(processes) - used);
            session.report.progress(
                    contender.name() + ": the compilers take " + Text.number(100 * share) + " % of the processor time");
        }
        Meter.settle(contender);
    }

    void warmUp(int connections, double seconds) {
        for (double left = seconds; left > 0; left -= WARM_UP_SLICE) {
            sendWarmUp(connections, Math.min(left, WARM_UP_SLICE));
        }
        Meter.settle(contender);
    }

    private void sendWarmUp(int connections, double seconds) {
        send("warm-up", Load.closed(connections, Time.seconds(seconds)));
        awaitDone();
    }

    Sample round(String label, Load load) {
        var meter = new Meter(session, contender);
        double harness = Usage.harnessSeconds();
        var outcome = send(label, load);
        var sample =
                figures(outcome).with(Figure.HARNESS, (Usage.harnessSeconds() - harness) * 1e6 / outcome.succeeded());
        if (job.done() != null && load.rate() == 0) {
            awaitDone();
            sample.with(Figure.DONE_RATE, outcome.succeeded() / meter.seconds());
        }
        awaitDone();
        Meter.settle(contender);
        rounds.add(sample.with(meter.costs(outcome.succeeded())));
        return sample;
    }

    /** Returns the last act of a workload: it gives all rounds the bytes that stay stored for one of the requests from now on. */
    Runnable weighing() {
        var scale = new Scale(contender);
        return () -> {
            var growth = scale.growth(generator.succeeded());
            rounds.forEach(round -> round.with(growth));
        };
    }

    /** Sends a load, and reports it as progress. */
    Outcome send(String label, Load load) {
        return reported(label, generator.run(load));
    }

    /** Sends a load through a balancer, until that is closed. */
    Outcome send(String label, Load load, Balancer balancer) {
        return reported(label, generator.run(load, balancer));
    }

    private Outcome reported(String label, Outcome outcome) {
        session.report.progress(contender.name() + ", " + label + ": " + Text.number(outcome.rate()) + " a second, p50 "
                + Text.number(outcome.millis(50)) + " ms, p99 " + Text.number(outcome.millis(99)) + " ms"
                + (outcome.failed() == 0 ? "" : ", failed: " + outcome.failures()));
        return outcome;
    }

    static Sample figures(Outcome outcome) {
        return new Sample()
                .with(Figure.RATE, outcome.rate())
                .with(Figure.P50, outcome.millis(50))
                .with(Figure.P99, outcome.millis(99))
                .with(Figure.P999, outcome.millis(99.9))
                .with(Figure.FAILED, (double) outcome.failed())
                .with(Figure.GENERATOR, outcome.processorSeconds() * 1e6 / outcome.succeeded());
    }

    private void awaitDone() {
        var done = job.done();
        if (done != null) {
            var what = contender.name() + " finishes its work, " + job.name();
            Wait.until(session.report, what, job.effects(), () -> done.test(generator.succeeded()));
        }
    }

    /** Checks that every acknowledged request has taken effect once. */
    void check() {
        long effects = job.effects().getAsLong() - effectsBefore;
        long open = generator.sent() - generator.succeeded();
        session.report.check(
                contender.name(),
                addsUp(effects, generator.succeeded(), generator.sent()),
                Text.count(effects) + " " + job.name() + " for " + Text.count(generator.succeeded())
                        + " acknowledged requests" + (open == 0 ? "" : " and " + Text.count(open) + " others"));
    }

    /** A request without an acknowledgement may or may not have taken effect. */
    static boolean addsUp(long effects, long acknowledged, long sent) {
        return acknowledged > 0 && acknowledged <= effects && effects <= sent;
    }

    /** Checks that every response was the expected one, for a job that only reads. */
    void checkResponses(String label) {
        session.report.check(
                contender.name(),
                generator.sent() > 0 && generator.succeeded() == generator.sent(),
                label + ": " + Text.count(generator.succeeded()) + " of " + Text.count(generator.sent())
                        + " responses are right");
    }
}
