package kontor.testrunner;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Runs batches in their order, as many at a time as there are slots for. A failure stops none of the others. */
final class BatchQueue {
    private static final Duration POLL = Duration.ofMillis(200);

    private final List<Batch> waiting;
    private final List<BatchProcess> running = new ArrayList<>();
    private final Set<String> folderNames = new HashSet<>();
    private final int slots;
    private final Path reports;

    BatchQueue(List<Batch> batches, int slots, Path reports) {
        this.waiting = new ArrayList<>(batches);
        this.slots = slots;
        this.reports = reports;
    }

    void run(Report report) throws IOException, InterruptedException {
        while (!waiting.isEmpty() || !running.isEmpty()) {
            for (var batch : List.copyOf(waiting)) {
                if (canStart(batch)) {
                    waiting.remove(batch);
                    running.add(new BatchProcess(batch, folderOf(batch)));
                }
            }
            Thread.sleep(POLL);
            for (var process : List.copyOf(running)) {
                if (process.poll(report)) {
                    running.remove(process);
                }
            }
            report.stillRunning(running.stream()
                    .flatMap(process -> process.unfinished().stream())
                    .toList());
        }
    }

    /** A wide batch may exceed the slots by one, because it would otherwise wait for all the narrow ones behind it. */
    private boolean canStart(Batch batch) {
        int used = running.stream().mapToInt(BatchProcess::slots).sum();
        boolean secondCluster = batch.group() == Group.CLUSTER
                && running.stream().anyMatch(process -> process.batch().group() == Group.CLUSTER);
        return running.isEmpty() || (used < slots && used + batch.width() <= slots + 1 && !secondCluster);
    }

    private Path folderOf(Batch batch) {
        var name = batch.module().folder().getFileName() + "-" + batch.group().label();
        return reports.resolve(folderNames.add(name) ? name : name + "-" + waiting.size());
    }
}
