package kontor.ingress.routes.live;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import kontor.ingress.http.Reply;
import kontor.kernel.port.Gateway;

/** The live queries of a node. Equal reads share one {@link LiveQuery}, and a change reaches only those that listen to its topics. */
public final class LiveQueries {
    private static final int HEAP_SHARE = 8;

    private final Function<Consumer<Set<Integer>>, AutoCloseable> changes;
    private final BiFunction<Set<String>, Supplier<Reply>, Reply> betweenTransactions;
    private final BooleanSupplier catchUp;
    private final Budget budget;
    private final Map<List<Object>, LiveQuery> byKey = new ConcurrentHashMap<>();
    private final TopicIndex topics = new TopicIndex();
    private AutoCloseable subscription = () -> {};

    /** A reader's place at a query. Only results with a number above {@code joinedAt} include all writes before it joined. */
    record Reader(LiveQuery query, Runnable wake, long joinedAt) {}

    public LiveQueries(Gateway gateway) {
        this(
                gateway::onChanges,
                gateway::catchUpOnChanges,
                gateway::betweenTransactions,
                Runtime.getRuntime().maxMemory() / HEAP_SHARE);
    }

    /** For a source of changes that has no transactions, and reports each write at once. */
    LiveQueries(Function<Consumer<Set<Integer>>, AutoCloseable> changes, long maxBytes) {
        this(changes, () -> true, (_, read) -> read.get(), maxBytes);
    }

    private LiveQueries(
            Function<Consumer<Set<Integer>>, AutoCloseable> changes,
            BooleanSupplier catchUp,
            BiFunction<Set<String>, Supplier<Reply>, Reply> betweenTransactions,
            long maxBytes) {
        this.changes = changes;
        this.catchUp = catchUp;
        this.betweenTransactions = betweenTransactions;
        this.budget = new Budget(maxBytes);
    }

    /** Adds a reader to a query, which is evaluated for it only if a write may have changed the result. */
    Reader join(LiveRead read, Evaluation evaluation, Runnable wake) {
        var known = byKey.get(read.key());
        if (known != null && (read.dependsOnTime() || !catchUp.getAsBoolean())) {
            known.outdate();
        }
        return add(read, evaluation, wake);
    }

    private synchronized Reader add(LiveRead read, Evaluation evaluation, Runnable wake) {
        if (byKey.isEmpty()) {
            subscription = changes.apply(topics::announce);
        }
        var known = byKey.get(read.key());
        var query = known == null ? new LiveQuery(read, evaluation, betweenTransactions, budget, topics) : known;
        var reader = new Reader(query, wake, query.add(wake));
        if (known == null) {
            byKey.put(read.key(), query);
            query.start();
        }
        return reader;
    }

    synchronized void leave(Reader reader) {
        var query = reader.query();
        if (!query.remove(reader.wake())) {
            return;
        }
        byKey.remove(query.read().key());
        if (byKey.isEmpty()) {
            unsubscribe();
        }
    }

    private void unsubscribe() {
        try {
            subscription.close();
        } catch (Exception e) {
            throw new IllegalStateException("the listener could not be closed", e);
        }
    }

    /** Returns the number of different queries. */
    public synchronized int distinct() {
        return byKey.size();
    }

    /** Returns the size of their newest results. */
    public long bytes() {
        return budget.bytes();
    }

    /** Returns the number of evaluations since the node started. */
    public long evaluations() {
        return budget.evaluations();
    }
}
