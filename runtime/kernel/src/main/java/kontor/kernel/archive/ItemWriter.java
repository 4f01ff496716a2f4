package kontor.kernel.archive;

import static kontor.kernel.port.Futures.await;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.Limits;
import kontor.kernel.backend.Backend;
import kontor.kernel.backend.Parallel;
import kontor.kernel.backend.Slot;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Stored;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Translation;
import kontor.kernel.port.Store.Claim;
import kontor.kernel.port.WriteSizes;
import kontor.kernel.rows.WriteConflicts;
import kontor.kernel.run.StepRecord;

/**
 * Puts items into a store on which no node runs, through the writes of its shards, so that the store derives its indexes and counts as
 * always. Putting an item again changes nothing, and a later item replaces an earlier one with its key. Only the runs of a message cannot be
 * replaced, unless it is pending.
 */
public final class ItemWriter {
    /** The bytes of the writes in progress, well below what a store queues. */
    private static final long WRITING = 4L * Limits.RECORD;

    /** The positions of a message in the source and in the target. */
    public record Renumbered(long source, long target) {
        public static final Renumbered NONE = new Renumbered(0, 0);
    }

    private final Backend backend;
    private final ArchiveRows rows;
    private final List<Long> epochs;
    private final ArchivedNouns nouns;
    private Renumbered last;

    ItemWriter(Backend backend, ArchiveRows rows, List<Long> epochs, ArchivedNouns nouns, Renumbered last) {
        this.backend = backend;
        this.rows = rows;
        this.epochs = epochs;
        this.nouns = nouns;
        this.last = last;
    }

    /** Puts items durably, and returns the positions of the new messages. No two of the items have the same key. */
    public List<Renumbered> put(List<Item> items) {
        var tables = of(Item.Table.class, items);
        if (!tables.isEmpty()) {
            nouns.add(tables);
        }
        var batch = new Batch(storedDelayed(items));
        items.forEach(batch::add);
        batch.settle();
        await(Parallel.each(
                of(Item.Vector.class, items),
                32,
                one -> backend.entities().embed(one.noun(), one.id(), one.version(), one.vector())));
        await(Parallel.each(
                items.stream().filter(item -> item.key() instanceof Key.Claimed).toList(), 64, this::claim));
        return batch.renumbered;
    }

    /** Waits until the store gives each new message a position after those that were put. */
    public void finish() {
        await(rows.passed(last.target()));
    }

    private static <T extends Item> List<T> of(Class<T> kind, List<Item> items) {
        return items.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    // A store finds a delayed message by its time, and may count one twice that it has not read.
    private Set<Key> storedDelayed(List<Item> items) {
        var times = new HashMap<Integer, List<Instant>>();
        for (var item : items) {
            if (item instanceof Item.Slotted(int shard, Slot.Delayed(var delayed))) {
                times.computeIfAbsent(shard, _ -> new ArrayList<>()).add(delayed.due());
            }
        }
        var stored = new HashSet<Key>();
        times.forEach((shard, due) -> {
            due.sort(null);
            ShardItems.delayed(backend, shard, due.getFirst().minusNanos(1), due.getLast())
                    .forEach(item -> stored.add(item.key()));
        });
        return stored;
    }

    private CompletionStage<?> claim(Item item) {
        var entities = backend.entities();
        if (item instanceof Item.Claimed(var claim)) {
            var wanted = named(claim.noun(), claim.field(), claim.value(), claim.id(), claim.version());
            return entities.claim(wanted)
                    .thenCompose(owner -> owner.isEmpty()
                            ? CompletableFuture.allOf()
                            : release(wanted, owner.get())
                                    .thenCompose(_ -> entities.claim(wanted))
                                    .thenRun(() -> {}));
        }
        var key = (Key.Claimed) item.key();
        var gone = named(key.noun(), key.field(), key.value(), "", 0);
        return entities.claimant(gone)
                .thenCompose(owner -> owner.isEmpty() ? CompletableFuture.allOf() : release(gone, owner.get()));
    }

    // One store files a claim under the field's first name, another under its current one.
    private Claim named(String noun, String field, String value, String id, long version) {
        return new Claim(noun, Translation.path(nouns.get(noun).shape(), field), value, id, version);
    }

    private CompletionStage<Void> release(Claim claim, String owner) {
        return backend.entities().release(new Claim(claim.noun(), claim.field(), claim.value(), owner, Long.MAX_VALUE));
    }

    /** The writes of one call. A store takes them in the order in which they are made. */
    private final class Batch {
        final List<Renumbered> renumbered = new ArrayList<>();
        private final List<CompletionStage<Void>> writes = new ArrayList<>();
        private final Map<List<String>, EntityState> entities = new HashMap<>();
        private final Set<Key> storedDelayed;
        private long bytes;

        Batch(Set<Key> storedDelayed) {
            this.storedDelayed = storedDelayed;
        }

        void add(Item item) {
            switch (item) {
                case Item.Logged logged -> write(logged.shard(), new Imported.OfMessage(logged, position(logged)));
                case Item.Run run -> run(run);
                case Item.Slotted slot
                when !storedDelayed.contains(slot.key()) -> write(slot.shard(), new Imported.OfSlot(slot));
                case Item.Gone(Key.Slotted key) -> write(key.shard(), new Imported.NoSlot(key));
                case Item.Event event -> event(event);
                default -> {
                    // Not a row of a shard, or one that only pruning or a later event deletes.
                }
            }
        }

        private void write(int shard, Imported write) {
            if (bytes > WRITING) {
                settle();
            }
            bytes += write.estimatedBytes();
            writes.add(backend.writes().write(shard, epochs.get(shard), write));
        }

        void settle() {
            await(Parallel.all(writes));
            writes.clear();
            bytes = 0;
        }

        // The same items get the same positions again, also where a crash has left only some of them in the store.
        private long position(Item.Logged logged) {
            var message = logged.message();
            if (logged.position() <= last.source()
                    && await(backend.lists().message(message.source(), message.id()))
                            .isPresent()) {
                return 0;
            }
            last = new Renumbered(
                    Math.max(last.source(), logged.position()), rows.positionAfter(last.target(), logged));
            renumbered.add(last);
            return last.target();
        }

        // All steps together may exceed the size of a write.
        private void run(Item.Run item) {
            var steps = new ArrayList<StepRecord>();
            long size = 0;
            for (var step : item.steps()) {
                size += WriteSizes.step(step);
                if (size > Limits.RECORD && !steps.isEmpty()) {
                    write(item.run().shard(), new Imported.OfRun(new Item.Run(item.run(), List.copyOf(steps))));
                    steps.clear();
                    size = WriteSizes.step(step);
                }
                steps.add(step);
            }
            write(item.run().shard(), new Imported.OfRun(new Item.Run(item.run(), steps)));
        }

        private void event(Item.Event item) {
            var event = item.event();
            var entity = List.of(item.noun(), item.id());
            var before = entities.computeIfAbsent(
                    entity,
                    _ -> event.version() == 1
                            ? EntityState.NONE
                            : await(backend.entities().entity(item.noun(), item.id()))
                                    .orElse(EntityState.NONE));
            if (event.version() > before.version() + 1 && Tombstone.of(event) == null) {
                throw WriteConflicts.version(item.noun(), item.id(), before.version(), event.version());
            }
            if (event.version() > before.version()) {
                var after = Entities.evolve(nouns.get(item.noun()), before, event);
                int shard = Ids.shard(item.id(), epochs.size());
                entities.put(entity, after);
                write(
                        shard,
                        new Imported.OfEntity(new Stored(
                                item.noun(), item.id(), shard, epochs.get(shard), event, before, after, List.of())));
            }
        }
    }
}
