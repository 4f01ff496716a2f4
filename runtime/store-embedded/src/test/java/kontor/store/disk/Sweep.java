package kontor.store.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import kontor.store.disk.FailingDisk.Call;
import kontor.store.disk.FailingDisk.Effect;
import kontor.store.disk.FailingDisk.Ending;
import kontor.store.disk.FailingDisk.Fault;
import kontor.store.disk.Trial.Counted;
import kontor.store.embedded.sqlite.SqliteLibrary;

/** Counts the calls that a workload makes of its disk, and then runs a {@link Trial} with each of them failing. */
public final class Sweep {
    private final FailingDisk disk = new FailingDisk();
    private final Workload workload;
    private final Path folder;
    private final Random random;

    private Sweep(Workload workload, Path folder, Random random) {
        this.workload = workload;
        this.folder = folder;
        this.random = random;
    }

    /**
     * Runs in a process of its own, with a workload's name, a folder, a seed, and the size of a sample or 0 for all calls. Writes a line for
     * each trial to {@code report} in that folder, and ends with 1 at the first one that goes wrong.
     */
    public static void main(String[] arguments) throws Exception {
        var folder = Path.of(arguments[1]).toRealPath();
        SqliteLibrary.load(folder);
        var sweep = new Sweep(Workloads.named(arguments[0]), folder, new Random(Long.parseLong(arguments[2])));
        // The writer of a store that a failed trial leaves open would keep the process alive.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            thread.getThreadGroup().uncaughtException(thread, failure);
            System.exit(1);
        });
        sweep.run(Integer.parseInt(arguments[3]));
    }

    private void run(int sample) throws Exception {
        workload.prepare(Files.createDirectory(folder.resolve("prepared")));
        var trial = trial(Fault.NONE);
        trial.live(Counted.FROM_THE_START);
        var faults = new ArrayList<Fault>();
        for (var call : Call.values()) {
            faults.addAll(faults(call, disk.calls(call), sample));
        }
        trial.survive(random);
        for (var fault : faults) {
            run(fault, Counted.FROM_THE_START);
        }
        // The number of syncs varies with timing, so the last ones may have been missed.
        int sync = 1;
        while (run(new Fault(Call.SYNC, sync, false, Effect.DESTRUCTIVE), Counted.FROM_THE_CLOSING)) {
            sync++;
        }
    }

    // A sample has every sync, with the effect that does more harm.
    private List<Fault> faults(Call call, int count, int sample) {
        var faults = new ArrayList<Fault>();
        for (int number = 1; number <= count; number++) {
            var effect = call == Call.SYNC || random.nextBoolean() ? Effect.DESTRUCTIVE : Effect.PLAIN;
            faults.add(new Fault(call, number, call != Call.LOOKUP && random.nextBoolean(), effect));
            if (call == Call.SYNC && sample == 0) {
                faults.add(new Fault(call, number, !faults.getLast().noSpace(), Effect.PLAIN));
            }
        }
        if (call == Call.SYNC || sample == 0) {
            return faults;
        }
        Collections.shuffle(faults, random);
        return faults.subList(0, Math.min(sample, faults.size()));
    }

    /** Returns whether the call was made. */
    private boolean run(Fault fault, Counted counted) throws IOException {
        var trial = trial(fault);
        try {
            trial.live(counted);
            var outcome = trial.survive(random);
            // A timer can merge two commits, so that the last calls are not made.
            if (!disk.failure().isEmpty()) {
                var line = fault.call() + " " + disk.failure() + ": " + outcome;
                Files.write(
                        folder.resolve("report"), List.of(line), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
            return !disk.failure().isEmpty();
        } catch (Exception | AssertionError e) {
            throw new AssertionError(fault + " of " + disk.failure(), e);
        }
    }

    private Trial trial(Fault fault) throws IOException {
        var scratch = folder.resolve("trial");
        disk.watch(folder.resolve("prepared"), "");
        if (Files.exists(scratch)) {
            try (var files = Files.walk(scratch)) {
                for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
        var live = Files.createDirectory(scratch).resolve("live");
        disk.copy(live, Ending.KILL);
        return new Trial(disk, workload, fault, live, scratch);
    }
}
