package kontor.harness.workload;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kontor.harness.contender.Build;
import kontor.harness.contender.Kontor;
import kontor.harness.report.Figure;
import kontor.harness.report.Sample;
import kontor.harness.report.Table;
import kontor.harness.report.Text;
import kontor.harness.system.Time;
import kontor.harness.system.Usage;

/** {@code backup} and {@code restore}: the cost of a continuous backup in a folder on the same disk, and of restoring it. */
final class Backups {
    private static final Duration POLL = Duration.ofMillis(50);

    private Backups() {}

    static void track(Session session, Table table) {
        var place = session.scratch.folder("backup");
        try (var lineup = new Lineup(session)) {
            var build = session.builds().getFirst();
            lineup.kontor(build);
            var backedUp = lineup.backedUp(build, place);
            Requests.measure(
                    session, table, "", Requests.trackers(session, lineup, Requests.keys(session.options.keys)));
            awaitShipped(session, backedUp);
            double failures = backedUp.metrics().sum("kontor_store_backup_failures_total");
            session.report.check(
                    backedUp.name(), failures == 0, Text.count((long) failures, "failure") + " of the backup");
        }
        session.scratch.discard(place);
    }

    /** The first backup has all rows in its log, and the second in its base. */
    static void restore(Session session, Table table) {
        long size = session.options.size(1_000_000);
        var build = session.buildsWithLimitedHeap().getFirst();
        var node = session.scratch.folder("node");
        var log = session.scratch.folder("log");
        var base = session.scratch.folder("base");
        try (var lineup = new Lineup(session)) {
            var kontor = lineup.backedUpIn(build, node, log);
            new Readings(size).fill(session, kontor, 0);
            awaitShipped(session, kontor);
        }
        try (var lineup = new Lineup(session)) {
            awaitShipped(session, lineup.backedUpIn(build, node, base));
        }
        session.scratch.discard(node);
        for (int round = 0; round < session.options.rounds(1); round++) {
            var rows = Text.count(size, "row");
            table.add(rows + ", as they were written", build.name(), restore(session, build, log, size));
            table.add(rows + ", from a new base", build.name(), restore(session, build, base, size));
        }
        session.scratch.discard(log);
        session.scratch.discard(base);
    }

    private static void awaitShipped(Session session, Kontor kontor) {
        Wait.until(
                session.report,
                "the backup catches up",
                () -> kontor.metrics().count("kontor_store_backup_bytes_total"),
                () -> kontor.metrics().sum("kontor_store_backup_lag_seconds") == 0);
    }

    private static Sample restore(Session session, Build build, Path place, long size) {
        var folder = session.scratch.folder("restored");
        long began = System.nanoTime();
        double resident = 0;
        try (var child = build.start(folder, "restore", "--from", place.toString(), "--data", "data", "--json")) {
            while (child.handle().isAlive()) {
                double now = Usage.residentMegabytes(List.of(child.handle()));
                resident = now > resident ? now : resident;
                Time.pause(POLL);
            }
            double seconds = Time.secondsSince(began);
            var isWhole = child.output().contains("\"entities\":" + size + ",\"problems\":[]");
            session.report.check(
                    build.name(), isWhole, isWhole ? Text.count(size, "row") + " verified" : child.output());
            return new Sample()
                    .with(Figure.SECONDS, seconds)
                    .with(Figure.RATE, size / seconds)
                    .with(Figure.RESIDENT, resident);
        } finally {
            session.scratch.discard(folder);
        }
    }
}
