package kontor.store.content;

import static kontor.kernel.port.Futures.await;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import kontor.kernel.backend.Coalescer;
import kontor.kernel.backend.Parallel;
import kontor.kernel.message.Wire;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.DocumentVersions;
import kontor.store.spi.JournalName;
import kontor.store.spi.Journals;

/**
 * The files that the sweep still has to look at, by the time at which it is to look. There is one queue for each of a few delays, so each is
 * in the order of its due times, and a sweep reads only what is due. A file may be queued twice. All calls block.
 */
final class SweepQueue {
    /** Level 0 has no delay; those of the others double from a minute to about a year. */
    private static final int LEVELS = 21;

    private static final int BATCH = 500;
    private static final int PAGE = 20;
    private static final Batch NOTHING = new Batch(Instant.EPOCH, List.of());

    private final PlainJournal journal;
    private final Coalescer<String, String> additions;

    record Batch(Instant due, List<String> files) {}

    SweepQueue(PlainJournal journal) {
        this.journal = journal;
        // Concurrent uploads would otherwise compete for the next number.
        this.additions = new Coalescer<>(Thread::startVirtualThread, files -> {
            append(0, new Batch(Instant.EPOCH, files));
            return CompletableFuture.completedStage(files);
        });
    }

    /** Queues a file for the next sweep. */
    void add(String file) {
        await(additions.ask(file));
    }

    /** Decides about a file: returns how long it may wait for the next look, or empty if it needs none. */
    interface Inspection extends Function<String, Optional<Duration>> {}

    /** Inspects the files that are due by a time, which may be later than the present. */
    void inspectDue(Instant by, Instant now, Inspection inspection) {
        // The files that this sweep queues again are left for the next.
        var ends = IntStream.range(0, LEVELS).mapToObj(this::last).toList();
        var seen = new HashSet<String>();
        for (int level = 0; level < LEVELS; level++) {
            for (long next = 1; next <= ends.get(level); ) {
                var page = await(journal.read(queue(level).name(), next, ends.get(level), PAGE));
                var due = page.stream()
                        .map(entry -> Wire.read(entry.payload().bytes(), Batch.class))
                        .takeWhile(batch -> !batch.due().isAfter(by))
                        .toList();
                if (due.isEmpty()) {
                    break;
                }
                inspect(
                        due.stream()
                                .flatMap(batch -> batch.files().stream())
                                .filter(seen::add)
                                .toList(),
                        now,
                        inspection);
                next = page.get(due.size() - 1).sequence() + 1;
                drop(level, next - 1, due.getLast(), ends.get(level));
            }
        }
    }

    /** Inspects files, and queues those that need another look. */
    void inspect(List<String> files, Instant now, Inspection inspection) {
        Map<Integer, List<String>> later = new TreeMap<>();
        files.forEach(file -> inspection
                .apply(file)
                .ifPresent(wait -> later.computeIfAbsent(levelFor(wait), _ -> new ArrayList<>())
                        .add(file)));
        later.forEach((level, all) ->
                Parallel.chunks(all, BATCH).forEach(some -> append(level, new Batch(now.plus(delayOf(level)), some))));
    }

    /** Returns the level with the longest delay that is not above this one. */
    private static int levelFor(Duration wait) {
        return Math.min(LEVELS - 1, Long.SIZE - Long.numberOfLeadingZeros(Math.max(0, wait.toMinutes())));
    }

    private static Duration delayOf(int level) {
        return Duration.ofMinutes((1L << level) / 2);
    }

    /** Deletes inspected entries. A level keeps a newest entry, by which a writer knows the numbers that were never used. */
    private void drop(int level, long upTo, Batch batch, long end) {
        var queue = queue(level);
        boolean isKept = upTo == end && batch.files().isEmpty();
        if (upTo == end && !isKept) {
            queue.tryWrite(end + 1, NOTHING);
        }
        queue.deleteUpTo(isKept ? upTo - 1 : upTo);
    }

    // A number may be free only because one sweep has deleted it, and another may delete it again, unread. That cannot
    // have happened while the entry before it is still there.
    private void append(int level, Batch batch) {
        var queue = queue(level);
        while (true) {
            var newest = Journals.newest(journal, queue.name(), 0).orElse(null);
            if (newest == null) {
                queue.tryWrite(queue.highest() + 1, NOTHING);
            } else if (queue.tryWrite(newest.sequence() + 1, batch) && isStored(newest)) {
                return;
            }
        }
    }

    private boolean isStored(PlainJournal.Entry entry) {
        return await(journal.read(entry.actor(), entry.sequence(), entry.sequence(), 1)).stream()
                .anyMatch(stored -> stored.writer().equals(entry.writer()));
    }

    /** Returns the last number that a level has used, also if the store's highest number was lowered. */
    private long last(int level) {
        long last = queue(level).highest();
        while (true) {
            var later = await(journal.read(queue(level).name(), last + 1, Long.MAX_VALUE, PAGE));
            last = later.isEmpty() ? last : later.getLast().sequence();
            if (later.size() < PAGE) {
                return last;
            }
        }
    }

    private DocumentVersions<Batch> queue(int level) {
        return new DocumentVersions<>(journal, JournalName.FILE_SWEEP.of(Integer.toString(level)), Batch.class);
    }
}
