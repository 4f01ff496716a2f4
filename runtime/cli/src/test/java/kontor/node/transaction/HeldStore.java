package kontor.node.transaction;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kontor.kernel.flow.TransactionRow;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Ids;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.node.Businesses;
import kontor.node.KontorNode;
import kontor.node.access.Caller;
import kontor.node.config.NodeConfig;
import kontor.node.restore.UnappliedCommits;
import kontor.store.journal.JournalStore;
import kontor.store.spi.ConfiguredStore;
import kontor.testkit.FreePorts;
import org.jspecify.annotations.Nullable;

/** A node's real store, in which a test can delay one record. That stops a transaction at a chosen point of its protocol. */
final class HeldStore {
    static final int SHARDS = 8;

    private final List<Hold> holds = new CopyOnWriteArrayList<>();
    private final Queue<String> written = new ConcurrentLinkedQueue<>();
    private volatile @Nullable JournalStore store;

    /** The next record of a shard that has an event of some kind. */
    static final class Hold implements AutoCloseable {
        private final Predicate<ShardRecord> isWanted;
        private final CompletableFuture<Boolean> reached = new CompletableFuture<>();
        private final CompletableFuture<Boolean> released = new CompletableFuture<>();

        private Hold(Predicate<ShardRecord> isWanted) {
            this.isWanted = isWanted;
        }

        void awaitReached() {
            Caller.await(reached::isDone);
        }

        /** Loses the record, as a crash would. Its shard starts again from the store. */
        void lose() {
            released.completeExceptionally(new IOException("the test has lost this record"));
        }

        @Override
        public void close() {
            released.complete(true);
        }
    }

    /** Returns an id with this prefix that belongs to a shard. */
    static String idOn(int shard, String prefix) {
        return Stream.iterate(0, i -> i + 1)
                .map(i -> prefix + "-" + i)
                .filter(id -> Ids.shard(id, SHARDS) == shard)
                .findFirst()
                .orElseThrow();
    }

    /** Holds a transaction when all its entities are reserved and nothing is decided. */
    Hold beforeDecision(int coordinator) {
        return hold(coordinator, event -> event instanceof ShardEvent.FlowMoved(var _, TransactionRow.Decision _));
    }

    /** Holds a committed transaction before one shard writes its entities. The others go on. */
    Hold beforeApplying(int participant) {
        return hold(
                participant,
                event -> event instanceof ShardEvent.EntityWritten(var stored)
                        && stored.event().cause() instanceof Cause cause
                        && cause.transaction() != null);
    }

    private Hold hold(int shard, Predicate<ShardEvent> isWanted) {
        var hold = new Hold(
                record -> record.shard() == shard && record.events().stream().anyMatch(isWanted));
        holds.add(hold);
        return hold;
    }

    /** Returns the text of every write so far, as it has left the encryption. */
    String written() {
        return String.join("\n", written);
    }

    /** Returns the store beneath the encryption. */
    JournalStore stored() {
        return Objects.requireNonNull(store);
    }

    /** Returns the rows of the transactions that are under way. */
    List<TransactionRow> rows() {
        return UnappliedCommits.rows(stored());
    }

    /** Starts a node on the store that a configuration file names. */
    KontorNode start(Path conf, Path jar) throws InterruptedException {
        var given = NodeConfig.load(conf, Map.of()).withPort(FreePorts.one());
        var config = new NodeConfig(
                given.environment(),
                given.data(),
                given.businesses(),
                given.http(),
                given.node(),
                given.connectors(),
                given.retention(),
                given.acceptLoss(),
                given.allowLostRules(),
                given.shutdown(),
                given.tracing(),
                given.log(),
                around(given.store()),
                given.cluster(),
                given.report(),
                given.personal(),
                given.source());
        return KontorNode.start(config, Businesses.load(List.of(jar)));
    }

    private ConfiguredStore around(ConfiguredStore configured) {
        return proxy(ConfiguredStore.class, (_, method, arguments) -> {
            var result = call(configured, method, arguments);
            return method.getName().equals("open") ? around((JournalStore) result) : result;
        });
    }

    private JournalStore around(JournalStore opened) {
        store = opened;
        return proxy(JournalStore.class, (_, method, arguments) -> {
            // A joint write would carry a transaction past these points, at which one across nodes can stop.
            if (method.getName().equals("joinsWrites")) {
                return false;
            }
            if (method.getName().equals("write")) {
                written.add(arguments[0].toString());
                for (var hold : holds) {
                    if (arguments[0] instanceof ShardRecord record
                            && hold.isWanted.test(record)
                            && hold.reached.complete(true)) {
                        return hold.released.thenCompose(_ -> opened.write(record));
                    }
                }
            }
            return call(opened, method, arguments);
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
