package kontor.harness.system;

import java.io.File;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The processor time of each thread of some processes and their children. Only Linux reports it; elsewhere there are no threads.
 *
 * @param threads the threads by their ids
 */
public record ThreadTimes(Map<String, Used> threads) {
    // Linux cuts a thread's name to 15 characters.
    private static final Pattern COMPILER = Pattern.compile("C[12] CompilerThre.*");

    /** Pools that have more threads on a machine with more cores: virtual threads, actors, the collector, and Cassandra's stages. */
    private static final Pattern POOLED = Pattern.compile(
            "(ForkJoinPool|kontor-pekko|kontor-kontor|GC Thread|G1 |Native-Transpor|MutationStage|ReadStage|SharedPool).*");

    /**
     * The time that a thread has used.
     *
     * @param name the thread's name
     * @param seconds its processor time
     */
    public record Used(String name, double seconds) {}

    /** Reads the times so far. */
    public static ThreadTimes of(List<ProcessHandle> roots) {
        var threads = new HashMap<String, Used>();
        for (var process : Usage.all(roots)) {
            var tasks = new File("/proc/" + process.pid() + "/task").listFiles();
            for (var task : tasks == null ? new File[0] : tasks) {
                var stat = Folders.read(task.toPath().resolve("stat"));
                if (!stat.isEmpty()) {
                    var name = stat.substring(stat.indexOf('(') + 1, stat.lastIndexOf(')'));
                    threads.put(task.getName(), new Used(name, Usage.ownSeconds(stat)));
                }
            }
        }
        return new ThreadTimes(threads);
    }

    /** Returns the time that these threads have used since an earlier reading. */
    public ThreadTimes since(ThreadTimes earlier) {
        var growth = new HashMap<String, Used>();
        threads.forEach((id, now) -> {
            var before = earlier.threads.get(id);
            growth.put(id, new Used(now.name(), now.seconds() - (before == null ? 0 : before.seconds())));
        });
        return new ThreadTimes(growth);
    }

    /** Returns the seconds of the JIT compilers, or NaN if the system does not report threads. */
    public double compilerSeconds() {
        return threads.isEmpty()
                ? Double.NaN
                : threads.values().stream()
                        .filter(thread -> COMPILER.matcher(thread.name()).matches())
                        .mapToDouble(Used::seconds)
                        .sum();
    }

    /** Returns the busiest of the threads whose work more cores would not divide. */
    public Optional<Used> busiest() {
        return threads.values().stream()
                .filter(thread -> !COMPILER.matcher(thread.name()).matches()
                        && !POOLED.matcher(thread.name()).matches())
                .max(Comparator.comparingDouble(Used::seconds));
    }
}
