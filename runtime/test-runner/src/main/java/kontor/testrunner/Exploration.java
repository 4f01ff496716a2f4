package kontor.testrunner;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A run of {@code ./kontor test --explore}: it divides its time among the batches, and keeps one JVM busy in each slot. */
final class Exploration {
    /** The tag of the tests whose input depends on the property {@value Play#SEED}. */
    static final String TAG = "seeded";

    private static final int SIMULATOR_WEIGHT = 12;
    private static final int START_WEIGHT = 2;

    /** A batch's time in one slot. */
    private record Turn(Batch batch, long startMillis, long millis) {}

    private final List<Turn> waiting;
    private final Map<JvmProcess, Batch> running = new LinkedHashMap<>();
    private final int slots;
    private final Path reports;
    private final ExplorationReport report;
    private final long until;
    private int jvms;

    Exploration(List<Batch> batches, Duration time, int slots, Path reports, ExplorationReport report) {
        this.waiting = turns(batches, time.toMillis(), slots);
        this.slots = slots;
        this.reports = reports;
        this.report = report;
        this.until = System.currentTimeMillis() + time.toMillis();
    }

    /** The share of the time for a test with these tags. A simulator has far more states than a generator has inputs. */
    static int weight(Collection<String> tags) {
        return tags.contains(TestClass.SIMULATOR) ? SIMULATOR_WEIGHT : 1;
    }

    private static int weight(Batch batch) {
        return START_WEIGHT
                + batch.tests().stream().mapToInt(test -> weight(test.tags())).sum();
    }

    /** Fills one slot after another. The large batches come last, because they can best spare the time that others overrun. */
    private static List<Turn> turns(List<Batch> batches, long millis, int slots) {
        long total = batches.stream().mapToInt(Exploration::weight).sum();
        var turns = new ArrayList<Turn>();
        long position = 0;
        for (var batch : batches.stream()
                .sorted(Comparator.<Batch>comparingInt(Exploration::weight))
                .toList()) {
            long end = position + millis * slots * weight(batch) / total;
            while (position < end) {
                long length = Math.min(end - position, millis - position % millis);
                turns.add(new Turn(batch, position % millis, length));
                position += length;
            }
        }
        turns.sort(Comparator.comparingLong(Turn::startMillis));
        return turns;
    }

    void run() throws IOException, InterruptedException {
        for (fillSlots(); !running.isEmpty(); fillSlots()) {
            Thread.sleep(JvmProcess.POLL);
            for (var entry : Map.copyOf(running).entrySet()) {
                if (poll(entry.getKey(), entry.getValue())) {
                    entry.getKey().kill();
                    running.remove(entry.getKey());
                }
            }
            report.stillRunning(running.values());
        }
    }

    private void fillSlots() throws IOException {
        while (running.size() < slots && !waiting.isEmpty() && System.currentTimeMillis() < until) {
            var turn = waiting.removeFirst();
            long end = waiting.isEmpty() ? until : Math.min(until, System.currentTimeMillis() + turn.millis());
            var batch = turn.batch().with(ExploringJvm.UNTIL, Long.toString(end));
            var folder = reports.resolve("explore/" + batch.module().folder().getFileName() + "-" + ++jvms);
            running.put(new JvmProcess(batch, ExploringJvm.class, folder), batch);
        }
    }

    /** Reports the seeds that have ended since the last call, and returns whether the JVM's turn is over. */
    private boolean poll(JvmProcess jvm, Batch batch) throws IOException, InterruptedException {
        boolean exited = jvm.hasExited();
        jvm.poll().forEach(result -> report.played(batch, result, jvm.log()));
        var hung = jvm.overdue();
        if (exited && (jvm.status() != 0 || !jvm.activities().isEmpty())) {
            reportJvm(jvm, batch, "The JVM exited with status " + jvm.status() + ".\n" + jvm.endOfLog());
        } else if (!exited && hung.isPresent()) {
            reportJvm(jvm, batch, jvm.diagnose(hung.get()));
        }
        return exited || hung.isPresent();
    }

    private void reportJvm(JvmProcess jvm, Batch batch, String reason) {
        if (jvm.activities().isEmpty()) {
            report.failed(batch.name() + ", outside its tests", reason, jvm.log());
        } else {
            var play = jvm.activities().getFirst().name();
            report.played(batch, new ClassResult(play, Duration.ZERO, 0, List.of(reason), List.of()), jvm.log());
            continueWithout(Play.fromText(play).className(), batch);
        }
    }

    /** Gives the rest of a turn to the other classes, after one has cost them their JVM. */
    private void continueWithout(String className, Batch batch) {
        var others = batch.tests().stream()
                .filter(test -> !test.name().equals(className))
                .toList();
        long left =
                Long.parseLong(batch.properties().getOrDefault(ExploringJvm.UNTIL, "0")) - System.currentTimeMillis();
        if (!others.isEmpty() && left > 0) {
            waiting.addFirst(new Turn(batch.only(others), 0, left));
        }
    }
}
