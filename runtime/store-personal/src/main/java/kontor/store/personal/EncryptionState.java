package kontor.store.personal;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.kernel.entity.Stored;
import kontor.kernel.model.Model;
import kontor.kernel.personal.Impersonal;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Write;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.log.JointWrite;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.advice.Indexing;
import kontor.store.advice.WastefulQueries;
import kontor.store.journal.CommitWatch;
import kontor.store.journal.JournalStore;
import org.jspecify.annotations.Nullable;

/** The state that a {@link PersonalStore} shares with its {@code forPeople} view: the keys, the model, and the writes in flight. */
final class EncryptionState {
    /** Far longer than the other nodes take to pause for a release. */
    private static final Duration ROLLOUT = Duration.ofMinutes(4);

    private final JournalStore store;
    private final KeyCache keys;
    private final boolean ofNode;
    private final Map<Integer, ShardWriteQueue> shards = new ConcurrentHashMap<>();
    private final Set<ShardWriteQueue> creates = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Seals seals;
    private volatile @Nullable Model model;
    private volatile Instant adoptedAt = Instant.MAX;

    final WastefulQueries wasteful = new WastefulQueries(Indexing.SORTED);

    EncryptionState(JournalStore store, PersonalSettings settings, boolean ofNode, @Nullable KeyMirror mirror) {
        this.store = store;
        this.ofNode = ofNode;
        this.keys = new KeyCache(
                ofNode ? watched(settings, store) : settings, store.plain(), store.shared(), ofNode, mirror);
        begin(false);
    }

    private static PersonalSettings watched(PersonalSettings settings, JournalStore store) {
        var database = settings.database();
        return database == null
                ? settings
                : new PersonalSettings(
                        settings.keys(),
                        settings.masterKeys(),
                        database.watchedBy(store.commits()),
                        settings.requireOwner());
    }

    private void begin(boolean isWanted) {
        if (ofNode && (isWanted || keys.registry().folder() != null)) {
            keys.start();
        }
        var folder = keys.registry().folder();
        if (seals == null && folder != null) {
            seals = new Seals(keys, folder);
        }
    }

    /** Returns null if the store has never had personal data: then nothing is encrypted or decrypted. */
    @Nullable
    Seals seals() {
        return seals;
    }

    /** Returns null before a model is adopted. */
    @Nullable
    Model model() {
        return model;
    }

    /** Returns the watch over both the store and the keys. */
    CommitWatch commits() {
        return new CommitWatch() {
            @Override
            public CompletionStage<String> lost() {
                return store.commits().lost().applyToEither(keys.lost(), Function.identity());
            }

            @Override
            public void check() {
                store.commits().check();
                if (seals != null) {
                    keys.stored().commits().check();
                }
            }
        };
    }

    KeyCache keys() {
        return keys;
    }

    /** Whether the store can be read as items. Only such a store is sure to name the claimant of a value. */
    boolean hasArchive() {
        try {
            var _ = store.archive();
            return true;
        } catch (KontorException e) {
            if (!Code.NOT_SUPPORTED.is(e.code())) {
                throw e;
            }
            return false;
        }
    }

    void adopt(Model next) {
        begin(!next.personal().isEmpty());
        var current = seals;
        var fields = current == null ? null : new PersonalFields(store, next, current);
        if (fields != null) {
            Futures.await(settled());
            fields.refuseUnmarked();
        }
        var inUse = fields != null && ofNode && (store.shared() || model != null)
                ? Futures.await(store.storedNouns())
                : List.<String>of();
        adoptedAt = Instant.MAX;
        store.adopt(StoredNouns.of(next));
        store.showInReports(Impersonal.nounsOf(next));
        model = next;
        if (fields != null && ofNode) {
            fields.adopt(hasArchive(), noun -> noun.names().stream().anyMatch(inUse::contains));
        }
        adoptedAt = Instant.now();
    }

    void completeClaims(Instant now) {
        var current = seals;
        var newest = model;
        if (current != null && newest != null && adoptedAt.isBefore(now.minus(ROLLOUT))) {
            new PersonalFields(store, newest, current).completeClaims();
        }
    }

    CompletionStage<Void> write(Write write) {
        var current = seals;
        var newest = model;
        if (current == null || newest == null) {
            return store.write(write);
        }
        if (write instanceof JointWrite joint) {
            return ShardWriteQueue.writeJointly(store, joint, this::writesOf, runs -> {
                keys.requireLease();
                return keys.encrypting(() -> WriteSealer.sealAll(
                        joint, shard -> new WriteSealer(current, newest, store, runs.apply(shard))));
            });
        }
        int shard = write instanceof Stored stored ? stored.shard() : ((ShardRecord) write).shard();
        // A new entity depends on no row, and need not wait for its shard's record.
        var isAlone = write instanceof Stored stored && stored.event().version() == 1;
        var writes = isAlone ? new ShardWriteQueue(store) : writesOf(shard);
        var done = writes.write(write, runs -> {
            keys.requireLease();
            return keys.encrypting(() -> new WriteSealer(current, newest, store, runs).seal(write));
        });
        if (isAlone) {
            creates.add(writes);
            var _ = writes.settled().thenRun(() -> creates.remove(writes));
        }
        return done;
    }

    ShardWriteQueue writesOf(int shard) {
        return shards.computeIfAbsent(shard, _ -> new ShardWriteQueue(store));
    }

    CompletionStage<Void> settled() {
        var all = Stream.concat(shards.values().stream(), creates.stream()).map(ShardWriteQueue::settled);
        return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).thenCompose(_ -> store.settled());
    }
}
