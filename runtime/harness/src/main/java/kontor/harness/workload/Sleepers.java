package kontor.harness.workload;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.LongSupplier;
import kontor.harness.contender.Kontor;
import kontor.harness.report.Table;
import kontor.harness.report.Text;
import kontor.harness.system.Time;

/** {@code sleep-1m}: many runs sleep until the same moment, their node is killed and started again, and then they all wake. */
record Sleepers(Session session, Kontor kontor) {
    /** Longer than any benchmark. */
    static final Duration LONG_SLEEP = Duration.ofDays(14);

    private static final long USUAL_SIZE = 1_000_000;
    private static final int SIZE_PER_TRIAL = 20;
    private static final double FILL_MARGIN = 1.2;
    private static final double RESTART_SECONDS_A_SLEEPER = 60e-6;

    static void run(Session session, Table table) {
        for (int round = 0; round < session.options.rounds(1); round++) {
            for (var build : session.buildsWithLimitedHeap()) {
                try (var lineup = new Lineup(session)) {
                    new Sleepers(session, lineup.kontor(build)).measure(table, session.options.size(USUAL_SIZE));
                }
            }
        }
    }

    private void measure(Table table, long size) {
        var name = kontor.name();
        table.add("empty", name, Meter.afterStart(kontor));
        // The moment is part of each message, so the time of the fill has to be known before it: two trials warm up and
        // tell.
        long trial = Math.max(1, size / SIZE_PER_TRIAL);
        fill(0, trial, Instant.now().plus(LONG_SLEEP), Instant.MAX);
        long began = System.nanoTime();
        long first = fill(trial, 2 * trial, Instant.now().plus(LONG_SLEEP), Instant.MAX);
        double filling = FILL_MARGIN * Time.secondsSince(began) / trial * size;
        double restarting = 2 * kontor.node().readySeconds() + 5 + RESTART_SECONDS_A_SLEEPER * size;
        var given = session.options.due;
        var due = Instant.now().plus(Time.seconds(given == null ? filling + restarting : given));
        due = due.truncatedTo(ChronoUnit.MILLIS);
        session.report.progress("the sleepers will wake at " + due);

        var meter = new Meter(session, kontor);
        long count = fill(first, first + size, due, due.minus(Time.seconds(restarting / 2))) - first;
        table.add("falling asleep", name, meter.rateAndCosts(count).with(Meter.memory(kontor)));
        session.report.check(
                name,
                count == size,
                Text.count(count) + " of " + Text.count(size) + " runs fell asleep before they were due"
                        + (count == size ? "" : "; give the fill more time with --due"));

        kontor.node().kill();
        kontor.node().restart();
        table.add("after kill -9", name, Meter.afterStart(kontor));
        wake(table, count, due);
        check(count, due);
    }

    /** Puts the runs from..to to sleep, stopping at a deadline, and returns the number of runs that the node has then. */
    long fill(long from, long to, Instant until, Instant deadline) {
        long reached = new Fill(session.report, kontor, from, to)
                .events(
                        "sleepers",
                        number -> "{\"specversion\":\"1.0\",\"source\":\"/bench\",\"type\":\"Sleeper.sleep\",\"id\":\"s"
                                + number + "\",\"data\":{\"id\":\"s" + number + "\",\"until\":\"" + until + "\"}}",
                        deadline);
        LongSupplier asleep = () -> kontor.metrics().count("kontor_steps_total", "kind=\"sleep\"");
        var what = kontor.name() + " puts runs to sleep";
        Wait.forCount(session.report, what, asleep, reached);
        Wait.until(session.report, what, asleep, kontor::isIdle);
        return reached;
    }

    private void wake(Table table, long count, Instant due) {
        LongSupplier fired = () -> kontor.metrics().count("kontor_runs_ended_total", "rule=\"BulkBusiness.sleep\"");
        if (Instant.now().isAfter(due)) {
            session.report.progress("the sleepers were due before the restart had ended; --due leaves more time");
        }
        // Before the flood, which would hold up the reading of the counters.
        Wait.forMoment(session.report, "the sleepers wake", due.minus(Wait.LEAD));
        var meter = new Meter(session, kontor);
        long early = fired.getAsLong();
        Wait.forMoment(session.report, "the sleepers wake", due);
        long began = System.nanoTime();
        Wait.forCount(session.report, kontor.name() + " wakes sleepers", fired, count);
        double seconds = Time.secondsSince(began);
        table.add(
                "waking",
                kontor.name(),
                meter.rateAndCosts(count - early, seconds).with(Meter.memory(kontor)));
    }

    private void check(long count, Instant due) {
        long all = kontor.count("Sleeper", "{}");
        long once = kontor.count("Sleeper", "{\"fired\":1,\"createdAt\":{\"$gte\":\"" + due + "\"}}");
        session.report.check(
                kontor.name(),
                all == count && once == count,
                Text.count(all) + " of " + Text.count(count) + " sleepers have fired, " + Text.count(once)
                        + " of them exactly once and not early");
    }
}
