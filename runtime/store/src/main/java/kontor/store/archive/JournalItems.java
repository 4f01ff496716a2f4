package kontor.store.archive;

import static kontor.kernel.port.Futures.await;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import kontor.kernel.archive.Bookmark;
import kontor.kernel.archive.Bookmark.Part;
import kontor.kernel.archive.Item;
import kontor.kernel.archive.ItemSink;
import kontor.kernel.archive.Key;
import kontor.kernel.backend.Parallel;
import kontor.store.journal.PlainJournal;
import kontor.store.journal.PlainJournal.Bounds;
import kontor.store.journal.PlainJournal.Entry;
import kontor.store.journal.PlainJournal.Packed;
import kontor.store.journal.PlainJournal.Snapshot;
import kontor.store.spi.JournalName;
import org.jspecify.annotations.Nullable;

/** The plain journal as items. All calls block. */
final class JournalItems {
    /** The documents that are read or put at once. One may have megabytes. */
    private static final int PAGE = 32;

    private final PlainJournal journal;

    JournalItems(PlainJournal journal) {
        this.journal = journal;
    }

    /** Returns the name that a key of the journal is about, or null for any other key. */
    private static @Nullable String name(Key key) {
        return switch (key) {
            case Key.Document document -> document.name();
            case Key.Journal(var name) -> name;
            case Key.Snapshots(var name) -> name;
            default -> null;
        };
    }

    static boolean has(Key key) {
        return name(key) != null;
    }

    private static boolean isData(@Nullable String name) {
        return name != null && JournalName.isCarried(name);
    }

    // --- reading

    void walk(Bookmark from, ItemSink sink) {
        walk(from, Part.JOURNAL, journal::actors, names -> names.forEach(name -> events(name, sink)), sink);
        walk(from, Part.SNAPSHOTS, journal::snapshotNames, names -> snapshots(names, sink::add), sink);
    }

    private static void walk(
            Bookmark from,
            Part part,
            BiFunction<@Nullable String, Integer, CompletionStage<List<String>>> names,
            Consumer<List<String>> pass,
            ItemSink sink) {
        if (!from.precedesEndOf(part)) {
            return;
        }
        var last = from.in(part).names();
        for (var page = await(names.apply(last.isEmpty() ? null : last.getFirst(), PAGE));
                !page.isEmpty();
                page = await(names.apply(page.getLast(), PAGE))) {
            pass.accept(page.stream().filter(JournalItems::isData).toList());
            sink.reached(new Bookmark(part, 0, List.of(page.getLast())));
        }
    }

    private void events(String name, ItemSink sink) {
        for (var page = await(journal.read(name, 0, Long.MAX_VALUE, PAGE));
                !page.isEmpty();
                page = await(journal.read(name, page.getLast().sequence() + 1, Long.MAX_VALUE, PAGE))) {
            page.forEach(entry -> sink.add(item(entry)));
        }
        await(range(name)).ifPresent(sink::add);
    }

    // On Cassandra a very late write can lower the highest number, so the events after it are read, too.
    private CompletionStage<Optional<Item>> range(String name) {
        return journal.highest(name)
                .thenCompose(known -> journal.read(name, known + 1, Long.MAX_VALUE, PAGE)
                        .thenApply(later ->
                                later.isEmpty() ? known : later.getLast().sequence()))
                .thenCombine(
                        journal.read(name, 0, Long.MAX_VALUE, 1),
                        (highest, first) -> highest == 0
                                ? Optional.empty()
                                : Optional.of(new Item.Journal(
                                        name,
                                        highest,
                                        first.isEmpty()
                                                ? highest
                                                : first.getFirst().sequence() - 1)));
    }

    /** Passes on the snapshots of some names: the newest of each, then the one before it, and so on. */
    private void snapshots(List<String> names, Consumer<Item.Document> items) {
        var next = names.stream()
                .map(name -> new Key.Document(name, true, Long.MAX_VALUE))
                .toList();
        while (!next.isEmpty()) {
            var found = await(Parallel.all(next, key -> snapshot(key.name(), 0, key.sequence()))).stream()
                    .flatMap(Optional::stream)
                    .toList();
            found.forEach(items);
            next = found.stream()
                    .filter(one -> one.sequence() > 0)
                    .map(one -> new Key.Document(one.name(), true, one.sequence() - 1))
                    .toList();
        }
    }

    private CompletionStage<Optional<Item.Document>> snapshot(String name, long from, long to) {
        return journal.load(name, between(from, to))
                .thenApply(found -> found.map(one -> new Item.Document(
                        name, true, one.sequence(), one.time(), "", "", item(one.payload()), meta(one.meta()))));
    }

    private static Bounds between(long from, long to) {
        return new Bounds(from, to, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    private List<Long> numbers(String name) {
        var numbers = new ArrayList<Long>();
        snapshots(List.of(name), snapshot -> numbers.add(snapshot.sequence()));
        return numbers;
    }

    List<Item> read(List<Key> keys) {
        return keys.stream()
                .map(key -> (isData(name(key)) ? read(key) : Optional.<Item>empty()).orElse(new Item.Gone(key)))
                .toList();
    }

    private Optional<Item> read(Key key) {
        return switch (key) {
            case Key.Document(var name, boolean snapshot, long number) ->
                snapshot
                        ? await(snapshot(name, number, number)).map(Item.class::cast)
                        : await(journal.read(name, number, number, 1)).stream()
                                .findFirst()
                                .map(JournalItems::item);
            case Key.Journal(var name) -> await(range(name));
            case Key.Snapshots(var name) -> Optional.of(new Item.Snapshots(name, numbers(name)));
            default -> throw new IllegalArgumentException("not a key of the journal: " + key);
        };
    }

    private static Item item(Entry entry) {
        return new Item.Document(
                entry.actor(),
                false,
                entry.sequence(),
                entry.time(),
                entry.writer(),
                entry.manifest(),
                item(entry.payload()),
                meta(entry.meta()));
    }

    private static Item.Packed item(Packed packed) {
        return new Item.Packed(packed.serializer(), packed.manifest(), packed.bytes());
    }

    private static Item.@Nullable Packed meta(@Nullable Packed packed) {
        return packed == null ? null : item(packed);
    }

    // --- putting

    /** Puts the items of the journal among these. Those of one name are put in order. */
    void put(List<Item> items) {
        var byName = items.stream()
                .filter(item -> isData(name(item.key())))
                .collect(Collectors.groupingBy(
                        item -> String.valueOf(name(item.key())), LinkedHashMap::new, Collectors.toList()));
        await(Parallel.each(byName.values(), PAGE, ofName -> Parallel.each(ofName, 1, this::put)));
        for (var item : items) {
            if (item instanceof Item.Snapshots(var name, var kept)) {
                numbers(name).stream()
                        .filter(number -> !kept.contains(number))
                        .forEach(number -> await(journal.deleteSnapshots(name, between(number, number))));
            }
        }
    }

    private CompletionStage<?> put(Item item) {
        return switch (item) {
            case Item.Document one -> {
                var payload = packed(one.payload());
                var meta = one.meta() == null ? null : packed(one.meta());
                yield one.snapshot()
                        ? journal.save(new Snapshot(one.name(), one.sequence(), one.time(), payload, meta))
                        : append(new Entry(
                                one.name(), one.sequence(), one.time(), one.writer(), one.manifest(), payload, meta));
            }
            // Only an event raises the highest number. If none has done so, this one is deleted with the others.
            case Item.Journal(var name, long highest, long deleted) ->
                (deleted == highest
                                ? append(new Entry(name, highest, 0, "", "", new Packed(0, "", new byte[1]), null))
                                : CompletableFuture.allOf())
                        .thenCompose(_ -> deleted > 0 ? journal.delete(name, deleted) : CompletableFuture.allOf());
            case Item.Gone(Key.Document(var name, boolean snapshot, long number))
            when snapshot -> journal.deleteSnapshots(name, between(number, number));
            default -> CompletableFuture.allOf();
        };
    }

    // An event never changes, and may have been deleted since it was put.
    private CompletionStage<Void> append(Entry entry) {
        return journal.highest(entry.actor())
                .thenCompose(highest ->
                        entry.sequence() > highest ? journal.append(List.of(entry)) : CompletableFuture.allOf());
    }

    private static Packed packed(Item.Packed packed) {
        return new Packed(packed.serializer(), packed.manifest(), packed.bytes());
    }
}
