package kontor.store.cut;

import static kontor.kernel.port.Futures.await;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import kontor.kernel.archive.Key;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Claim;
import kontor.kernel.port.Write;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;

/**
 * Lets a node take part in the backups of its shared store. Each public instance method replaces the store's method with the same
 * signature, and passes it through the {@link WriteGate}; a proxy hands all other calls to the store. A new kind of write needs its method
 * here.
 */
public final class WatchedWrites {
    private static final Map<Method, Method> REPLACED = Arrays.stream(WatchedWrites.class.getDeclaredMethods())
            .filter(method -> Modifier.isPublic(method.getModifiers()) && !Modifier.isStatic(method.getModifiers()))
            .collect(Collectors.toMap(WatchedWrites::replaced, method -> method));

    private final JournalStore store;
    private final WriteGate gate = new WriteGate();
    private final Participant participant;
    private final PlainJournal journal;

    private WatchedWrites(JournalStore store) {
        this.store = store;
        this.participant = new Participant(new Shards.Of(store), new Board(store.plain()), gate, Timing.SYSTEM);
        this.journal = new WatchedJournal(store.plain(), gate);
    }

    /** Returns the store that a node is to use in place of its own. Only a shared store is watched. */
    public static JournalStore ofNode(JournalStore store) {
        return store.shared() ? around(store) : store;
    }

    static JournalStore around(JournalStore store) {
        var watched = new WatchedWrites(store);
        watched.participant.start();
        return watched.proxy(store);
    }

    private static Method replaced(Method own) {
        try {
            return JournalStore.class.getMethod(own.getName(), own.getParameterTypes());
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(own + " replaces no method of the store", e);
        }
    }

    private JournalStore proxy(Store reads) {
        InvocationHandler calls = (_, method, arguments) -> {
            var own = REPLACED.get(method);
            try {
                return own == null ? method.invoke(reads, arguments) : own.invoke(this, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (JournalStore)
                Proxy.newProxyInstance(JournalStore.class.getClassLoader(), new Class<?>[] {JournalStore.class}, calls);
    }

    public Store forPeople() {
        return proxy(store.forPeople());
    }

    public PlainJournal plain() {
        return journal;
    }

    public CompletionStage<Long> own(int shard) {
        return participant.own(shard);
    }

    public CompletionStage<Void> write(Write write) {
        return gate.write(() -> texts(withLanes(store.archive().keys(write))), () -> store.write(write));
    }

    public CompletionStage<Optional<String>> claim(Claim claim) {
        return gate.write(() -> texts(List.of(store.archive().key(claim))), () -> store.claim(claim));
    }

    public CompletionStage<Void> release(Claim claim) {
        return gate.write(() -> texts(List.of(store.archive().key(claim))), () -> store.release(claim));
    }

    public CompletionStage<Void> embed(String noun, String id, long version, float[] vector) {
        return gate.write(
                () -> texts(List.of(store.archive().vectorKey(noun, id))),
                () -> store.embed(noun, id, version, vector));
    }

    /** Takes its place behind the writes that are held back. */
    public CompletionStage<Void> settled() {
        return gate.write(List::of, store::settled);
    }

    public CompletionStage<Long> prune(Instant before) {
        return gate.afterBackup(() -> store.prune(before));
    }

    public CompletionStage<Long> rebuild(String noun, LongConsumer progress) {
        return gate.migrate(() -> store.rebuild(noun, progress));
    }

    public void adopt(Collection<NounModel> nouns) {
        migrate(() -> store.adopt(nouns));
    }

    public void adopt(Model model) {
        migrate(() -> store.adopt(model));
    }

    public void refill(Instant after) {
        migrate(() -> store.refill(after));
    }

    public void close() {
        participant.close();
        store.close();
    }

    private void migrate(Runnable migration) {
        await(gate.migrate(() -> {
            migration.run();
            return CompletableFuture.allOf();
        }));
    }

    // A lane's item is derived from its envelopes, so it may be read torn while one of them is written.
    private static List<Key> withLanes(Collection<Key> keys) {
        var all = new ArrayList<>(keys);
        for (var key : keys) {
            if (key instanceof Key.Slotted slot && slot.kind() == Key.Slotted.Kind.POSTED) {
                all.add(new Key.Slotted(slot.shard(), Key.Slotted.Kind.LANE, "", Long.parseLong(slot.name())));
            }
        }
        return all;
    }

    static List<String> texts(List<Key> keys) {
        return keys.stream().map(Row::text).toList();
    }
}
