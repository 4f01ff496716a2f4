package kontor.node.language;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import kontor.node.Patience;

/** The outside world of the rules under test. No run records its state, so each attempt may find it changed. */
public final class World {
    private static final Duration TIMEOUT = Patience.USUAL;
    private static final Map<String, List<String>> SEEN = new ConcurrentHashMap<>();
    private static final Set<String> OPEN = ConcurrentHashMap.newKeySet();

    private World() {}

    /** Records what an attempt sees, and returns the number of attempts so far. */
    static int sees(String about, String what) {
        var seen = SEEN.computeIfAbsent(about, _ -> new CopyOnWriteArrayList<>());
        seen.add(what);
        return seen.size();
    }

    /** The observations of the attempts, in order. */
    static List<String> seen(String about) {
        return List.copyOf(SEEN.getOrDefault(about, List.of()));
    }

    public static void open(String gate) {
        OPEN.add(gate);
    }

    static boolean isOpen(String gate) {
        return OPEN.contains(gate);
    }

    /** Keeps the run busy until the gate opens. */
    static void workUntilOpen(String gate) {
        workUntil(() -> isOpen(gate));
    }

    /** Keeps the run busy until this many attempts have seen something. */
    static void workUntilSeen(String about, int times) {
        workUntil(() -> seen(about).size() >= times);
    }

    private static void workUntil(BooleanSupplier done) {
        long end = System.nanoTime() + TIMEOUT.toNanos();
        while (!done.getAsBoolean() && System.nanoTime() < end) {
            work(Duration.ofMillis(5));
        }
    }

    /** Keeps the run busy for a while. */
    static void work(Duration time) {
        long end = System.nanoTime() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }
}
