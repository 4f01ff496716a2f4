package kontor.harness.workload;

import java.util.ArrayList;
import java.util.List;
import kontor.harness.contender.Contender;
import kontor.harness.contender.Job;
import kontor.harness.load.Load;
import kontor.harness.load.LoadGenerator;
import kontor.harness.load.Outcome;
import kontor.harness.report.Figure;
import kontor.harness.report.Sample;
import kontor.harness.report.Table;
import kontor.harness.report.Text;
import kontor.harness.system.Time;

/** Drives one contender with one job: warms it up, measures rounds, and checks that the effects add up. */
final class Driver {
    private static final double WARM_UP_SLICE = 10;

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

    /** Measures the rounds of a case. Contenders take turns, in the opposite order every other round. */
    static void inTurns(List<Driver> drivers, Table table, String label, Load load) {
        for (int round = 0; round < drivers.getFirst().session.options.rounds(); round++) {
            for (var driver : round % 2 == 0 ? drivers : drivers.reversed()) {
                table.add(label, driver.contender.name(), driver.round(label + ", round " + (round + 1), load));
            }
        }
    }

    void warmUp(int connections, double seconds) {
        for (double left = seconds; left > 0; left -= WARM_UP_SLICE) {
            send("warm-up", Load.closed(connections, Time.seconds(Math.min(left, WARM_UP_SLICE))));
            awaitDone();
        }
        Meter.settle(contender);
    }

    private Sample round(String label, Load load) {
        var meter = new Meter(session, contender);
        var outcome = send(label, load);
        var sample = figures(outcome);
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
        var outcome = generator.run(load);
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
