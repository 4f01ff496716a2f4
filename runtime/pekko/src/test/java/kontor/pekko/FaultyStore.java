package kontor.pekko;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import kontor.kernel.port.Store;
import kontor.kernel.port.Write;
import kontor.sdk.KontorException;
import kontor.store.journal.JournalStore;
import org.jspecify.annotations.Nullable;

/** A wrapper around the real store that refuses, fails or delays calls on demand. */
public final class FaultyStore {
    private final JournalStore real;
    private final Map<String, AtomicInteger> calls = new ConcurrentHashMap<>();
    private volatile Predicate<Write> refused = _ -> false;
    private volatile Predicate<Write> tooMuch = _ -> false;
    private volatile Predicate<Write> held = _ -> false;
    private volatile CompletableFuture<Void> healed = new CompletableFuture<>();
    private volatile Set<String> failing = Set.of();
    private volatile Set<String> stalled = Set.of();
    private volatile boolean hidesMessages;
    private volatile boolean separatesShards;
    private volatile Duration dawdling = Duration.ZERO;
    private volatile Set<String> slow = Set.of();

    FaultyStore(JournalStore real) {
        this.real = real;
    }

    /** The store as its users see it. */
    JournalStore port() {
        return (JournalStore) Proxy.newProxyInstance(
                JournalStore.class.getClassLoader(),
                new Class<?>[] {JournalStore.class},
                (_, method, arguments) -> called(method, arguments));
    }

    /** Refuses these writes as out of order. */
    public void refuse(Predicate<Write> writes) {
        refused = writes;
    }

    /** Refuses these writes as an overloaded store does. */
    public void fill(Predicate<Write> writes) {
        tooMuch = writes;
    }

    /** Lets the shards that start from now on write alone, as they do on different nodes. */
    public void separateShards() {
        separatesShards = true;
    }

    /** Fails these reads. */
    public void fail(String... reads) {
        failing = Set.of(reads);
    }

    /** Lets the searches for earlier messages find nothing. */
    void hideMessages() {
        hidesMessages = true;
    }

    /** Executes these methods at once, and delays their results. */
    void delay(Duration time, String... methods) {
        dawdling = time;
        slow = Set.of(methods);
    }

    /** Makes these writes, and reports them only when it is healed. */
    void hold(Predicate<Write> writes) {
        healed = new CompletableFuture<>();
        held = writes;
    }

    /** Reports the results of these reads only when it is healed. */
    void stall(String... reads) {
        healed = new CompletableFuture<>();
        stalled = Set.of(reads);
    }

    public void heal() {
        stalled = Set.of();
        hidesMessages = false;
        held = _ -> false;
        healed.complete(null);
        refused = _ -> false;
        tooMuch = _ -> false;
        failing = Set.of();
        slow = Set.of();
    }

    /** How often a method was called. */
    public int calls(String method) {
        return calls.getOrDefault(method, new AtomicInteger()).get();
    }

    private @Nullable Object called(Method method, Object @Nullable [] arguments) throws Throwable {
        calls.computeIfAbsent(method.getName(), _ -> new AtomicInteger()).incrementAndGet();
        if (separatesShards && method.getName().equals("joinsWrites")) {
            return false;
        }
        if (failing.contains(method.getName())) {
            return CompletableFuture.failedStage(new KontorException("KON-3501", "the disk does not answer"));
        }
        if (hidesMessages && method.getName().startsWith("arrived")) {
            return CompletableFuture.completedStage(
                    method.getName().equals("arrived") ? List.of() : new Store.Page<>(List.of(), null));
        }
        if (method.getName().equals("write") && refused.test((Write) arguments[0])) {
            return CompletableFuture.failedStage(new KontorException("KON-3009", "refused by the test"));
        }
        if (method.getName().equals("write") && tooMuch.test((Write) arguments[0])) {
            return CompletableFuture.failedStage(new KontorException("KON-3503", "filled by the test"));
        }
        try {
            var answer = method.invoke(real, arguments);
            if (stalled.contains(method.getName())
                    || (method.getName().equals("write") && held.test((Write) arguments[0]))) {
                return healed.thenCompose(_ -> (CompletionStage<?>) answer);
            }
            return slow.contains(method.getName()) ? late((CompletionStage<?>) answer) : answer;
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private <T> CompletionStage<T> late(CompletionStage<T> stage) {
        var executor = CompletableFuture.delayedExecutor(dawdling.toMillis(), TimeUnit.MILLISECONDS);
        return stage.thenCompose(value -> CompletableFuture.supplyAsync(() -> value, executor));
    }
}
