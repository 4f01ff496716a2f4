package kontor.store.cut;

import static kontor.kernel.port.Futures.await;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import kontor.kernel.archive.Archive;
import kontor.kernel.archive.Key;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.PrunePlan;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Claim;
import kontor.kernel.port.Write;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.ForwardingReads;
import kontor.store.spi.Timing;

/** Lets a node take part in the backups of its shared store, by passing each write through the {@link WriteGate}. */
public final class WatchedWrites extends ForwardingReads {
    private final JournalStore store;
    private final WriteGate gate;
    private final Participant participant;
    private final PlainJournal journal;

    /** Writes to {@code store}, and reads from a view of it. */
    private WatchedWrites(JournalStore store, JournalStore reads, WriteGate gate, Participant participant) {
        super(reads);
        this.store = store;
        this.gate = gate;
        this.participant = participant;
        this.journal = new WatchedJournal(store.plain(), gate);
    }

    /** Returns the store that a node is to use in place of its own. Only a shared store is watched. */
    public static JournalStore ofNode(JournalStore store) {
        return store.shared() ? around(store) : store;
    }

    static JournalStore around(JournalStore store) {
        var gate = new WriteGate();
        var participant = new Participant(new Shards.Of(store), new Board(store.plain()), gate, Timing.SYSTEM);
        participant.start();
        return new WatchedWrites(store, store, gate, participant);
    }

    @Override
    public Store forPeople() {
        return new WatchedWrites(store, (JournalStore) store.forPeople(), gate, participant);
    }

    @Override
    public PlainJournal plain() {
        return journal;
    }

    @Override
    public CompletionStage<Long> own(int shard) {
        return participant.own(shard);
    }

    @Override
    public CompletionStage<Void> write(Write write) {
        return gate.write(() -> texts(withLanes(store.archive().keys(write))), () -> store.write(write));
    }

    @Override
    public CompletionStage<Optional<String>> claim(Claim claim) {
        return gate.write(() -> texts(List.of(store.archive().key(claim))), () -> store.claim(claim));
    }

    @Override
    public CompletionStage<Void> release(Claim claim) {
        return gate.write(() -> texts(List.of(store.archive().key(claim))), () -> store.release(claim));
    }

    @Override
    public CompletionStage<Void> embed(String noun, String id, long version, float[] vector) {
        return gate.write(
                () -> texts(List.of(store.archive().vectorKey(noun, id))),
                () -> store.embed(noun, id, version, vector));
    }

    /** Takes its place behind the writes that are held back. */
    @Override
    public CompletionStage<Void> settled() {
        return gate.write(List::of, store::settled);
    }

    @Override
    public CompletionStage<Long> prune(Instant before) {
        return prune(() -> before);
    }

    @Override
    public CompletionStage<Long> prune(PrunePlan plan) {
        // A backup may not know this node, and the store can fence only one that has had a shard.
        return participant.hasEverClaimed()
                ? gate.afterBackup(() -> store.prune(plan))
                : CompletableFuture.completedStage(0L);
    }

    /** Does work that deletes rows, once no backup of a node's store is running. Blocks. */
    public static <T> T betweenBackups(JournalStore store, Supplier<T> work) {
        return store instanceof WatchedWrites watched
                ? await(watched.gate.afterBackup(() -> CompletableFuture.supplyAsync(work, Thread::startVirtualThread)))
                : work.get();
    }

    @Override
    public CompletionStage<Long> rebuild(String noun, LongConsumer progress) {
        return gate.migrate(() -> store.rebuild(noun, progress));
    }

    @Override
    public void adopt(Collection<NounModel> nouns) {
        migrate(() -> store.adopt(nouns));
    }

    @Override
    public void adopt(Model model) {
        migrate(() -> store.adopt(model));
    }

    @Override
    public void refill(Instant after) {
        migrate(() -> store.refill(after));
    }

    @Override
    public void close() {
        participant.close();
        store.close();
    }

    // The layer above erases, through the writes of this one.
    @Override
    public CompletionStage<Outcome> forget(String noun, String id) {
        return store.forget(noun, id);
    }

    @Override
    public CompletionStage<Boolean> reserveFile(String file, String person) {
        return store.reserveFile(file, person);
    }

    @Override
    public CompletionStage<Void> releaseFile(String file, String person) {
        return store.releaseFile(file, person);
    }

    // A node only reads from it; a move or a restore fills a store that has no node.
    @Override
    public Archive archive() {
        return store.archive();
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
