package kontor.kernel.archive;

import static kontor.kernel.port.Futures.await;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import kontor.kernel.archive.ArchiveRows.Head;
import kontor.kernel.archive.Bookmark.Part;
import kontor.kernel.backend.Backend;
import kontor.kernel.backend.Lists;
import kontor.kernel.backend.Parallel;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.entity.UniqueValues;
import kontor.kernel.port.Store.Claim;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * Reads the rows of a store as items. While nodes write, an item that is being written may be torn or missing, and no other is. Memory is
 * bounded by a page, and by the slots of one shard.
 */
public final class ItemReader {
    /** The entities whose first events are read at once. */
    private static final int HISTORIES = 64;

    private final Backend backend;
    private final ArchiveRows rows;
    private final int shards;

    ItemReader(Backend backend, ArchiveRows rows, int shards) {
        this.backend = backend;
        this.rows = rows;
        this.shards = shards;
    }

    /** Passes on the tables, and all items after a place. Refused with KON-3755 if a history has lost events. */
    public void walk(Bookmark from, ItemSink sink) {
        var tables = await(rows.tables());
        tables.forEach(sink::add);
        if (from.precedesEndOf(Part.MESSAGES)) {
            messages(from.in(Part.MESSAGES).number(), sink);
        }
        if (from.precedesEndOf(Part.SLOTS)) {
            slots((int) from.in(Part.SLOTS).number(), sink);
        }
        if (from.precedesEndOf(Part.ENTITIES)) {
            tables.forEach(
                    table -> entities(table.noun(), from.in(Part.ENTITIES).names(), sink));
        }
        if (from.precedesEndOf(Part.CLAIMS)) {
            claims(from.in(Part.CLAIMS).names(), sink);
        }
        sink.reached(Bookmark.at(Part.END));
    }

    // Up to the end that the log has at first, because a walk may be slower than the nodes.
    private void messages(long after, ItemSink sink) {
        var items = new MessageItems(backend, shards);
        long end = await(backend.lists().lastPosition());
        int emptyPages = 0;
        for (long position = after; position < end; ) {
            var page = await(new Lists(backend.lists()).messagesAfter(position, Parallel.PAGE));
            if (page.isEmpty()) {
                // Its messages were pruned or are being written, or else it is damaged.
                end = Math.min(end, await(backend.lists().lastPosition()));
                if (position < end && !await(backend.entities().awaitWrites(++emptyPages))) {
                    throw damaged("the log lists messages after position " + position + " that cannot be read");
                }
            } else {
                emptyPages = 0;
                items.pass(page, sink::add);
                position = page.getLast().position();
                sink.reached(new Bookmark(Part.MESSAGES, position, List.of()));
            }
        }
    }

    /** Passes on the slots of a shard and of all later ones. */
    public void slots(int first, ItemSink sink) {
        for (int shard = first; shard < shards; shard++) {
            ShardItems.slots(backend, shard).forEach(sink::add);
            ShardItems.delayed(backend, shard, Instant.MIN, Instant.MAX).forEach(sink::add);
            sink.reached(new Bookmark(Part.SLOTS, shard + 1L, List.of()));
        }
    }

    private void entities(String noun, List<String> last, ItemSink sink) {
        int order = last.isEmpty() ? 1 : noun.compareTo(last.getFirst());
        if (order < 0) {
            return;
        }
        var page = await(rows.heads(noun, order == 0 ? last.getLast() : null, Parallel.PAGE));
        while (!page.isEmpty()) {
            Parallel.chunks(page, HISTORIES).forEach(heads -> histories(noun, heads, sink));
            var id = page.getLast().id();
            sink.reached(new Bookmark(Part.ENTITIES, 0, List.of(noun, id)));
            page = await(rows.heads(noun, id, Parallel.PAGE));
        }
    }

    private void histories(String noun, List<Head> heads, ItemSink sink) {
        var first = await(Parallel.all(heads, head -> events(noun, head, 0)));
        for (int i = 0; i < heads.size(); i++) {
            history(noun, heads.get(i), first.get(i), sink);
        }
        await(Parallel.all(heads.stream().filter(Head::hasVector).toList(), head -> rows.vector(noun, head.id())))
                .forEach(vector -> vector.ifPresent(sink::add));
    }

    private CompletionStage<List<EntityEvent>> events(String noun, Head head, long after) {
        return rows.events(noun, head.id(), after, (int) Math.min(Parallel.PAGE, head.version() - after));
    }

    // A row may be written a moment before its event.
    private void history(String noun, Head head, List<EntityEvent> first, ItemSink sink) {
        long version = 0;
        int misses = 0;
        for (var page = first; ; page = await(events(noun, head, version))) {
            long before = version;
            for (var event : page) {
                if (Tombstone.follows(version, event)) {
                    sink.add(new Item.Event(noun, head.id(), event));
                    version = event.version();
                }
            }
            if (version >= head.version()) {
                return;
            }
            if (version == before && !await(backend.entities().awaitWrites(++misses))) {
                throw damaged(noun + " '" + head.id() + "' is at version " + head.version() + ", but version "
                        + (version + 1) + " is missing from its history");
            }
        }
    }

    private static KontorException damaged(String problem) {
        return new KontorException(Code.SOURCE_DAMAGED, problem + "; restore the store from a backup");
    }

    private void claims(List<String> last, ItemSink sink) {
        var after = last.isEmpty() ? null : new Key.Claimed(last.get(0), last.get(1), last.get(2));
        for (var page = await(rows.claims(after, Parallel.PAGE));
                !page.isEmpty();
                page = await(rows.claims(after, Parallel.PAGE))) {
            page.forEach(claim -> sink.add(item(claim)));
            var claim = page.getLast();
            after = new Key.Claimed(claim.noun(), claim.field(), claim.value());
            sink.reached(new Bookmark(Part.CLAIMS, 0, List.of(claim.noun(), claim.field(), claim.value())));
        }
    }

    private static Item item(Claim claim) {
        return new Item.Claimed(UniqueValues.withoutEpoch(claim));
    }

    // --- by key

    /** Returns the items with these keys, in any order, and {@link Item.Gone} for each that has none. */
    public List<Item> read(Collection<Key> keys) {
        var found = new HashMap<Key, Item>();
        slots(keys, found);
        var messages = await(
                Parallel.all(of(Key.Logged.class, keys), key -> backend.lists().message(key.source(), key.id())));
        new MessageItems(backend, shards)
                .pass(messages.stream().flatMap(Optional::stream).toList(), item -> found.put(item.key(), item));
        await(Parallel.all(keys.stream().filter(key -> !found.containsKey(key)).toList(), this::single))
                .forEach(item -> item.ifPresent(one -> found.put(one.key(), one)));
        var items = new ArrayList<Item>();
        for (var key : keys) {
            if (key instanceof Key.Tables) {
                items.addAll(await(rows.tables()));
            } else {
                items.add(found.getOrDefault(key, new Item.Gone(key)));
            }
        }
        return items;
    }

    private static <K extends Key> List<K> of(Class<K> kind, Collection<Key> keys) {
        return keys.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private void slots(Collection<Key> keys, Map<Key, Item> found) {
        of(Key.Slotted.class, keys).stream()
                .collect(Collectors.groupingBy(Key.Slotted::shard, Collectors.toSet()))
                .forEach((shard, wanted) -> {
                    var slots = new ArrayList<>(ShardItems.slots(backend, shard));
                    if (wanted.stream().anyMatch(key -> key.kind() == Key.Slotted.Kind.DELAYED)) {
                        slots.addAll(ShardItems.delayed(backend, shard, Instant.MIN, Instant.MAX));
                    }
                    slots.stream()
                            .filter(item -> item.key() instanceof Key.Slotted key && wanted.contains(key))
                            .forEach(item -> found.put(item.key(), item));
                });
    }

    private CompletionStage<Optional<Item>> single(Key key) {
        return switch (key) {
            case Key.Run(var id) ->
                backend.shardRows().run(id, Integer.MAX_VALUE).thenApply(run -> run.map(MessageItems::item));
            case Key.Event(var noun, var id, long version) ->
                rows.events(noun, id, version - 1, 1)
                        .thenApply(events -> events.stream()
                                .filter(one -> one.version() == version)
                                .findFirst()
                                .map(one -> new Item.Event(noun, id, one)));
            case Key.Vector(var noun, var id) -> rows.vector(noun, id).thenApply(one -> one.map(Item.class::cast));
            case Key.Claimed claimed -> rows.claim(claimed).thenApply(one -> one.map(ItemReader::item));
            case Key.Logged _, Key.Slotted _, Key.Tables _ -> CompletableFuture.completedStage(Optional.empty());
            case Key.Document _, Key.Journal _, Key.Snapshots _ ->
                throw new IllegalArgumentException("a key of the journal: " + key);
        };
    }
}
