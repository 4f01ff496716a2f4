package kontor.kernel.guard;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import kontor.kernel.message.Message;
import org.jspecify.annotations.Nullable;

/**
 * Calls the functions of a rule that a shard needs for its decisions: {@code when}, keys and priorities. They execute on
 * a worker, so that the shard can go on without them. The shards of a node share one guard.
 */
public final class Guard {
    /** Calls on the caller's thread, without a time limit. */
    public static final Guard INLINE = new Guard(null);

    /** Room for loading classes and for a static initialiser. The shard waits meanwhile. */
    private static final Duration LIMIT = Duration.ofSeconds(3);

    /** For a rule that has been given up on before: more such messages are likely. */
    private static final Duration SECOND_LIMIT = Duration.ofSeconds(1);

    /** Java cannot end a thread. With this many that could not be stopped, a rule's functions are called no more. */
    static final int MAX_UNENDED = 32;

    private final @Nullable Workers workers;

    /** The calls that were given up and may not have ended, by the identity of their message. */
    private final Map<Owner, Map<String, Unended>> unended = new ConcurrentHashMap<>();

    /** A rule in a release: the next release has a clean record. */
    private record Owner(String release, String rule) {}

    private record Unended(GuardedCall<?> call, String reason) {}

    /** The code has thrown, or was given up. The message continues a sentence about it: "threw …", "computed for …". */
    public static final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final @Nullable String stackTrace;

        Failure(String what, GuardedCall.@Nullable Failed failed) {
            super(what, failed == null ? null : failed.thrown(), false, false);
            this.stackTrace = failed == null ? null : failed.stackTrace();
        }

        /** Returns the stack trace of the code's exception; null if it was given up. */
        public @Nullable String stackTrace() {
            return stackTrace;
        }
    }

    public Guard(@Nullable Workers workers) {
        this.workers = workers;
    }

    /**
     * Returns the value of a rule's function for a message.
     *
     * @throws Failure if it has none
     */
    public <T> T call(String release, String rule, Message message, Supplier<T> function) {
        var call = new GuardedCall<>(function);
        if (workers == null) {
            call.run();
            return result(call);
        }
        var owner = new Owner(release, rule);
        var earlier = unended.get(owner);
        if (earlier != null) {
            refuseIfUnended(earlier, message);
        }
        var reason = call.await(workers, earlier == null ? LIMIT : SECOND_LIMIT);
        if (reason != null) {
            unended.computeIfAbsent(owner, _ -> new ConcurrentHashMap<>())
                    .put(message.identity(), new Unended(call, reason));
            throw new Failure(reason, null);
        }
        return result(call);
    }

    private static void refuseIfUnended(Map<String, Unended> earlier, Message message) {
        earlier.values().removeIf(one -> one.call().hasEnded());
        var same = earlier.get(message.identity());
        if (same != null) {
            throw new Failure(same.reason(), null);
        }
        if (earlier.size() >= MAX_UNENDED) {
            throw new Failure(
                    "was not called, because " + earlier.size() + " calls for other messages have not ended, and"
                            + " hold their threads until the node is restarted",
                    null);
        }
    }

    /**
     * Returns the value of code that may compute for this long, or wait for this long.
     *
     * @throws Failure if it has none
     */
    public static <T> T within(Duration limit, Workers workers, Supplier<T> code) {
        var call = new GuardedCall<>(code);
        var reason = call.await(workers, limit);
        if (reason != null) {
            throw new Failure(reason, null);
        }
        return result(call);
    }

    private static <T> T result(GuardedCall<T> call) {
        var failed = call.failure();
        if (failed != null) {
            throw new Failure("threw " + failed.description(), failed);
        }
        return call.value();
    }
}
