package kontor.testrunner;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A {@link Batch} that runs in its own JVM. After a hang, its other classes continue in a second one. */
final class BatchProcess {
    private final Batch batch;
    private final Path folder;
    private final long started = System.nanoTime();
    private final Map<String, TestClass> unfinished = new LinkedHashMap<>();
    private JvmProcess jvm;
    private Duration processorTime = Duration.ZERO;
    private boolean restarted;

    BatchProcess(Batch batch, Path folder) throws IOException {
        this.batch = batch;
        this.folder = folder;
        batch.tests().forEach(test -> unfinished.put(test.name(), test));
        jvm = new JvmProcess(batch, TestJvm.class, folder);
    }

    Batch batch() {
        return batch;
    }

    Collection<TestClass> unfinished() {
        return unfinished.values();
    }

    /** The slots that it needs now. Its last classes leave room for the next batch. */
    int slots() {
        return Math.min(batch.width(), unfinished.size());
    }

    /** Reports the classes that have ended since the last call, and returns whether the batch is over. */
    boolean poll(Report report) throws IOException, InterruptedException {
        boolean exited = jvm.hasExited();
        for (var result : jvm.poll()) {
            reportClass(report, result);
        }
        var hung = jvm.overdue();
        boolean isBlamed =
                hung.filter(activity -> unfinished.containsKey(activity.name())).isPresent();
        if (exited) {
            reportExit(report);
        } else if (hung.isPresent()) {
            reportHang(report, hung.get());
        } else {
            return false;
        }
        jvm.kill();
        processorTime = processorTime.plus(jvm.processorTime());
        if (!exited && isBlamed && continueAfterHang(report)) {
            return false;
        }
        report.batchEnded(batch, Duration.ofNanos(System.nanoTime() - started), processorTime);
        return true;
    }

    private void reportClass(Report report, ClassResult result) throws IOException {
        report.classEnded(
                batch, Objects.requireNonNull(unfinished.remove(result.name()), result.name()), result, jvm.log());
    }

    private void reportExit(Report report) throws IOException {
        if (!unfinished.isEmpty() || jvm.status() != 0) {
            reportJvm(
                    report,
                    "The JVM exited with status %d, and %d test classes had not finished.\n%s"
                            .formatted(jvm.status(), unfinished.size(), jvm.endOfLog()));
        }
    }

    private void reportHang(Report report, Activity hung) throws IOException, InterruptedException {
        var failure = hung.description() + "\n" + jvm.diagnose(hung);
        if (unfinished.containsKey(hung.className())) {
            reportClass(report, new ClassResult(hung.className(), jvm.limit(hung), 0, List.of(failure), List.of()));
        } else {
            reportJvm(report, failure);
        }
    }

    /** There is no third JVM, because a fault that hangs every class would cost a timeout for each of them. */
    private boolean continueAfterHang(Report report) throws IOException {
        if (unfinished.isEmpty()) {
            return false;
        }
        if (restarted) {
            reportJvm(
                    report,
                    "After a second hang, these classes were not run: " + String.join(", ", unfinished.keySet()));
            return false;
        }
        restarted = true;
        jvm = new JvmProcess(batch.only(List.copyOf(unfinished())), TestJvm.class, folder.resolve("continued"));
        return true;
    }

    private void reportJvm(Report report, String reason) throws IOException {
        report.jvmFailed(batch, unfinished.isEmpty() ? batch.tests() : unfinished(), reason, jvm.log());
    }
}
