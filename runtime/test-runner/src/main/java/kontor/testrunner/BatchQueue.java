package kontor.testrunner;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Runs batches in their order, as many at a time as there are slots for. A narrow batch may pass a wide one that has no room yet. A
 * failure stops none of the others.
 */
final class BatchQueue {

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
                if ((batch.equals(waiting.getFirst()) || mayPass(batch)) && canStart(batch)) {
                    waiting.remove(batch);
                    running.add(new BatchProcess(batch, folderOf(batch)));
                }
            }
            Thread.sleep(JvmProcess.POLL);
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

    /** Those that pass share one slot, or they would keep the wide batch waiting until all of them had run. */
    private boolean mayPass(Batch batch) {
        return batch.width() <= 1
                && running.stream()
                        .map(BatchProcess::batch)
                        .noneMatch(other -> other.width() == 1 && other.group() != Group.CLUSTER);
    }

    /** A batch may exceed the slots by one, so that the last class of the batch before it does not keep a core idle. */
    private boolean canStart(Batch batch) {
        int used = running.stream().mapToInt(BatchProcess::slots).sum();
        boolean hasRoom = used < slots && used + batch.width() <= slots + 1;
        return running.isEmpty()
                || (hasRoom
                        && running.stream()
                                .allMatch(other ->
                                        batch.group().runsBeside(other.batch().group())));
    }

    private Path folderOf(Batch batch) {
        var name = batch.module().folder().getFileName() + "-" + batch.group().label();
        return reports.resolve(folderNames.add(name) ? name : name + "-" + waiting.size());
    }
}
