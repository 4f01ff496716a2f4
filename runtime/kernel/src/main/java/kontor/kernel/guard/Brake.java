package kontor.kernel.guard;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Stops code that was given up, which Java cannot do from outside. A node adds a call of {@link #check} to the loops of
 * the classes that it loads from a business's jars.
 */
public final class Brake {
    private static final Set<Thread> STOPPING = ConcurrentHashMap.newKeySet();

    /** All that a loop reads, as long as nothing is to be stopped. */
    private static volatile boolean applied;

    /** A rule that is not the cause of a shortage of heap usually ends within this many turns of its loops. */
    static final int TURNS_IN_SHORTAGE = 250;

    private static volatile @Nullable Shortage shortage;

    private Brake() {}

    private record Shortage(String message, Map<Thread, Integer> turns) {}

    private static final class HeapIsShort extends Error {
        private static final long serialVersionUID = 1L;

        HeapIsShort(String message) {
            super(message);
        }
    }

    private static final class Stopped extends Error {
        private static final long serialVersionUID = 1L;

        Stopped() {
            super("this code was given up", null, false, false);
        }
    }

    /** Throws if the calling thread is to stop; and again at each turn of a loop that catches it. */
    public static void check() {
        if (applied) {
            stopIfDue(Thread.currentThread());
        }
    }

    private static void stopIfDue(Thread thread) {
        if (STOPPING.contains(thread)) {
            throw new Stopped();
        }
        var now = shortage;
        // Runs and steps have virtual threads. The others are pooled, so their turns are those of many calls.
        if (now != null && thread.isVirtual() && now.turns().merge(thread, 1, Integer::sum) > TURNS_IN_SHORTAGE) {
            var error = new HeapIsShort(now.message());
            if (mayStop(error.getStackTrace())) {
                throw error;
            }
            now.turns().remove(thread);
        }
    }

    /**
     * Makes every loop that keeps turning throw an error with this message, until {@link #endShortage}. Java cannot tell which virtual
     * thread fills the heap.
     */
    public static synchronized void beginShortage(String message) {
        if (shortage == null) {
            shortage = new Shortage(message, new ConcurrentHashMap<>());
            applied = true;
        }
    }

    public static synchronized void endShortage() {
        shortage = null;
        settle();
    }

    /** Is called in place of {@code System.exit}. */
    @SuppressWarnings("DoNotCallSuggester") // Only rewritten classes call it.
    public static void exit(int status) {
        throw new UnsupportedOperationException("exit(" + status + "): a business's code cannot end the node");
    }

    /** Is called in place of {@code Runtime.exit} and {@code Runtime.halt}. */
    public static void exit(Runtime runtime, int status) {
        exit(status);
    }

    /** Whether code with this stack may be stopped. A static initialiser that is stopped breaks its class for good. */
    public static boolean mayStop(StackTraceElement[] stack) {
        for (var frame : stack) {
            if (frame.getMethodName().equals("<clinit>")) {
                return false;
            }
        }
        return true;
    }

    public static synchronized void apply(Thread thread) {
        STOPPING.add(thread);
        applied = true;
    }

    /** Is called by a thread that has left the business's code. */
    public static void release() {
        release(Thread.currentThread());
    }

    /** Forgets a thread that has left the business's code. */
    public static void release(Thread thread) {
        if (applied && STOPPING.remove(thread)) {
            settle();
        }
    }

    private static synchronized void settle() {
        applied = shortage != null || !STOPPING.isEmpty();
    }
}
