package kontor.pekko;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kontor.kernel.message.Outcome;
import kontor.kernel.run.RunTrace;
import kontor.kernel.run.Ticket;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.EntityCalls;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.pekko.LocalShards.LocalShard;
import org.apache.pekko.actor.Cancellable;
import org.jspecify.annotations.Nullable;

/**
 * Executes the rule bodies of one shard incarnation, each on a virtual thread. Forgetting a run abandons its thread: the parked
 * thread becomes unreachable and is garbage-collected.
 */
final class RunExecutor {
    /** Sharding forcibly stops a shard actor seven seconds after asking it to stop. */
    private static final Duration HANDOVER = Duration.ofSeconds(6);

    private final NodeContext node;
    private final LocalShard localShard;
    private final Map<String, Execution> executions = new ConcurrentHashMap<>();
    // Each run's connector call in flight. A call may outlast the attempt that made it.
    private final Map<String, CompletableFuture<Void>> calls = new ConcurrentHashMap<>();
    // The rows of a page begin together, and share one read of their parent.
    private final Map<String, CompletableFuture<Optional<ActiveRun>>> parents = new ConcurrentHashMap<>();
    private final StalledRuns stalled = new StalledRuns();
    private volatile boolean open = true;
    private CompletableFuture<Void> limitedCalls = CompletableFuture.completedFuture(null);

    RunExecutor(NodeContext node, LocalShard localShard) {
        this.node = node;
        this.localShard = localShard;
    }

    /** One executing rule body. */
    static final class Execution {
        final String run;
        final long token;
        final Map<Integer, CompletableFuture<Outcome>> replies = new HashMap<>();
        volatile boolean cancelled;
        volatile boolean stopping;
        volatile boolean over;
        /** Whether the run holds a concurrency permit, which must not be returned before its call has ended. */
        volatile boolean limited;

        /** The number of steps that it has begun. Only its own thread counts. */
        volatile int steps;

        /** The thread that executes the body; null before it begins. */
        volatile @Nullable Thread thread;

        /** The body of the step of own code that it waits for. */
        volatile @Nullable BodyThread body;

        /** Its last request to an entity. */
        volatile EntityCalls.@Nullable Call entityCall;

        volatile @Nullable PekkoRunHost host;
        volatile @Nullable Cancellable timeout;
        private @Nullable CompletableFuture<Void> recording;

        Execution(String run, long token) {
            this.run = run;
            this.token = token;
        }

        void end() {
            over = true;
            var call = entityCall;
            if (call != null) {
                call.giveUp();
            }
        }

        void interruptBody() {
            var atWork = body;
            if (atWork != null) {
                atWork.interrupt();
            }
        }

        synchronized CompletableFuture<Void> record() {
            recording = new CompletableFuture<>();
            return recording;
        }

        synchronized void recorded() {
            if (recording != null) {
                recording.complete(null);
            }
        }

        CompletableFuture<Outcome> reply(int step) {
            synchronized (replies) {
                return replies.computeIfAbsent(step, _ -> new CompletableFuture<>());
            }
        }
    }

    boolean isOpen() {
        return open;
    }

    void start(Ticket ticket, long token) {
        if (!open) {
            return;
        }
        var execution = new Execution(ticket.run().id(), token);
        executions.put(execution.run, execution);
        node.status().started();
        Thread.ofVirtual().name(ticket.run().rule() + " ", 0).start(() -> execute(ticket, execution));
    }

    private void execute(Ticket ticket, Execution execution) {
        // An attempt that timed out may still be in its call, and the same call must not run twice concurrently.
        var earlier = calls.get(execution.run);
        if (earlier != null) {
            earlier.join();
        }
        var spans = node.status().meters().spans();
        var trace = RunTrace.of(ticket.run(), ticket.message(), spans::samples);
        var host = new PekkoRunHost(node, this, execution, ticket, trace, localShard);
        var rule = node.model().ruleOf(ticket.run());
        execution.limited = rule != null && rule.flow().limitsConcurrency();
        if (rule != null && rule.options().timeout() != null) {
            host.limit(rule.options().timeout());
        }
        stalled.awaitEarlier(execution);
        execution.host = host;
        execution.thread = Thread.currentThread();
        if (!execution.over) {
            host.executeToItsEnd();
        }
    }

    /** Looks for bodies that loop or are blocked. */
    void look() {
        stalled.look(executions.values());
    }

    /** Notes that an attempt was ended from outside its thread, which may go on. */
    void leave(Execution execution) {
        execution.interruptBody();
        stalled.leave(execution);
    }

    /** Registers a connector call. The caller completes the returned future when the call has ended. */
    CompletableFuture<Void> registerCall(String run) {
        var call = new CompletableFuture<Void>();
        calls.put(run, call);
        var _ = call.thenRun(() -> calls.remove(run, call));
        return call;
    }

    /** Completes when a finished attempt may return its permit: the partner still counts a call in flight. */
    CompletableFuture<Void> callEnded(Execution execution) {
        return execution.limited ? callInFlight(execution) : CompletableFuture.completedFuture(null);
    }

    /** Completes when the call that a run is making now has ended. */
    CompletableFuture<Void> callInFlight(Execution execution) {
        return calls.getOrDefault(execution.run, CompletableFuture.completedFuture(null));
    }

    /**
     * Completes, after {@link #close}, when the limited calls have ended. The next shard actor repeats them, and must not overlap
     * with them.
     */
    CompletableFuture<Void> limitedCallsEnded() {
        return limitedCalls.completeOnTimeout(null, HANDOVER.toMillis(), TimeUnit.MILLISECONDS);
    }

    CompletionStage<Optional<ActiveRun>> parent(EachPage page) {
        var key = page.parent() + "." + page.step();
        var read = parents.computeIfAbsent(
                key, _ -> node.store().parked(page.parent(), page.step()).toCompletableFuture());
        return read.whenComplete((_, _) -> parents.remove(key, read));
    }

    void recorded(String run, long token) {
        var execution = executions.get(run);
        if (execution != null && execution.token == token) {
            execution.recorded();
        }
    }

    void replied(String run, int step, Outcome outcome) {
        var execution = executions.get(run);
        if (execution != null) {
            execution.reply(step).complete(outcome);
        }
    }

    void stop(String run) {
        var execution = executions.get(run);
        if (execution != null) {
            execution.stopping = true;
        }
    }

    void cancel(String run) {
        var execution = executions.get(run);
        if (execution != null) {
            execution.cancelled = true;
            execution.interruptBody();
        }
    }

    /** Forgets a run that has ended, is suspended, or no longer belongs to this incarnation. */
    void forget(String run, long token) {
        var execution = executions.get(run);
        if (execution != null && execution.token == token && executions.remove(run, execution)) {
            execution.end();
            execution.interruptBody();
            var timeout = execution.timeout;
            if (timeout != null) {
                timeout.cancel();
            }
            node.status().stopped();
        }
    }

    /** Forgets all runs, because the shard actor is stopping. */
    void close() {
        open = false;
        var ending = List.copyOf(executions.values());
        // A business's own code is waited for like a limited call.
        ending.stream().filter(execution -> execution.body != null).forEach(execution -> execution.limited = true);
        ending.forEach(execution -> forget(execution.run, execution.token));
        ending.forEach(stalled::leave);
        limitedCalls = CompletableFuture.allOf(
                Stream.concat(Stream.of(limitedCalls), ending.stream().map(this::callEnded))
                        .toArray(CompletableFuture[]::new));
    }
}
