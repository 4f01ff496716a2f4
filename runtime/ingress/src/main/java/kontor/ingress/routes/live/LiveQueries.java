package kontor.ingress.routes.live;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.ingress.http.Reply;
import kontor.kernel.where.ChangeTopics;

/** The live queries of a node. Equal reads share one {@link LiveQuery}, and a change reaches only those that listen to its topics. */
public final class LiveQueries {
    private static final int HEAP_SHARE = 8;

    private final Function<Consumer<Set<Integer>>, AutoCloseable> changes;
    private final Budget budget;
    private final Map<List<Object>, LiveQuery> byKey = new HashMap<>();
    private final Map<Integer, Set<LiveQuery>> byTopic = new ConcurrentHashMap<>();
    private AutoCloseable subscription = () -> {};

    /** A reader's place at a query. Only results with a number above {@code joinedAt} are newer than what the reader has read itself. */
    record Reader(LiveQuery query, Runnable wake, long joinedAt) {}

    /** {@code changes} subscribes a listener to the topics of writes. */
    public LiveQueries(Function<Consumer<Set<Integer>>, AutoCloseable> changes) {
        this(changes, Runtime.getRuntime().maxMemory() / HEAP_SHARE);
    }

    LiveQueries(Function<Consumer<Set<Integer>>, AutoCloseable> changes, long maxBytes) {
        this.changes = changes;
        this.budget = new Budget(maxBytes);
    }

    synchronized Reader join(LiveRead read, Supplier<Reply> evaluation, Runnable wake) {
        if (byKey.isEmpty()) {
            subscription = changes.apply(this::changed);
        }
        var known = byKey.get(read.key());
        var query = known == null ? new LiveQuery(read, evaluation, budget) : known;
        var reader = new Reader(query, wake, query.add(wake));
        if (known == null) {
            byKey.put(read.key(), query);
            topics(query)
                    .forEach(topic -> byTopic.computeIfAbsent(topic, _ -> ConcurrentHashMap.newKeySet())
                            .add(query));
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
        topics(query)
                .forEach(topic -> byTopic.computeIfPresent(
                        topic, (_, queries) -> queries.remove(query) && queries.isEmpty() ? null : queries));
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

    private static Stream<Integer> topics(LiveQuery query) {
        return Stream.concat(query.read().topics().stream(), Stream.of(ChangeTopics.EVERYTHING));
    }

    private void changed(Set<Integer> topics) {
        topics.forEach(topic -> byTopic.getOrDefault(topic, Set.of()).forEach(LiveQuery::outdate));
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
