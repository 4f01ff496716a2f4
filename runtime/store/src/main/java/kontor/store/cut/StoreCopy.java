package kontor.store.cut;

import static kontor.kernel.port.Futures.await;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import kontor.kernel.archive.Item;
import kontor.kernel.archive.Key;
import kontor.kernel.backend.Parallel;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.archive.StoreArchive;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.JournalName;

/** Copies the items of a store into the pieces of an archive. */
final class StoreCopy implements Copy {
    /** Keys are read again in this many groups at once, because callers may be waiting. */
    private static final int GROUPS = 32;

    private static final int KEYS_IN_A_GROUP = 16;

    private final StoreArchive source;
    private final PlainJournal journal;
    private final Archives archives;
    private final ArchiveWriter writer;
    private final Consumer<String> progress;

    /** The highest numbers of Kontor's own documents, as they were before their last reading. */
    private Map<String, Long> highest = Map.of();

    private List<Item> tables = List.of();
    private long items;

    StoreCopy(
            StoreArchive source,
            PlainJournal journal,
            Archives archives,
            ArchiveWriter writer,
            Consumer<String> progress) {
        this.source = source;
        this.journal = journal;
        this.archives = archives;
        this.writer = writer;
        this.progress = progress;
    }

    ArchiveWriter writer() {
        return writer;
    }

    @Override
    public void readAll(Runnable betweenPages) {
        highest = highestNumbers();
        try {
            source.walk(item -> {
                writer.add(Row.of(item));
                if (++items % Parallel.PAGE == 1) {
                    progress.accept(String.format(Locale.ROOT, "copying: %,d items", items));
                    betweenPages.run();
                }
            });
        } catch (KontorException e) {
            // A node that dies in the middle of a write leaves the same picture, until its shards have new owners.
            throw Code.SOURCE_DAMAGED.is(e.code()) ? new Voided(e.toString()) : e;
        }
    }

    @Override
    public void readAgain(Collection<String> keys) {
        if (!keys.isEmpty()) {
            progress.accept(String.format(Locale.ROOT, "copying %,d items that have changed meanwhile", keys.size()));
            read(keys.stream().map(Row::key).toList());
        }
    }

    private void read(List<Key> keys) {
        // A store reads all slots of a shard at once.
        var byShard = keys.stream()
                .collect(Collectors.groupingBy(key -> key instanceof Key.Slotted slot ? slot.shard() : -1));
        var groups = new ArrayList<List<Key>>();
        byShard.forEach(
                (shard, some) -> groups.addAll(shard < 0 ? Parallel.chunks(some, KEYS_IN_A_GROUP) : List.of(some)));
        for (var window : Parallel.chunks(groups, 8 * GROUPS)) {
            await(Parallel.all(
                            window,
                            GROUPS,
                            group -> CompletableFuture.supplyAsync(
                                    () -> source.read(group), Thread::startVirtualThread)))
                    .forEach(found -> found.forEach(item -> writer.replace(Row.of(item))));
        }
    }

    /** Commands such as {@code keys} and {@code schema} append documents and add tables. */
    @Override
    public boolean readUnreported() {
        var before = highest;
        highest = highestNumbers();
        var keys = new ArrayList<Key>();
        highest.forEach((name, number) -> {
            long known = before.getOrDefault(name, 0L);
            if (number != known) {
                LongStream.rangeClosed(known + 1, number).forEach(n -> keys.add(new Key.Document(name, false, n)));
                keys.add(new Key.Journal(name));
            }
        });
        read(keys);
        var tablesBefore = tables;
        tables = source.read(List.of(Key.Tables.ALL));
        if (!tables.equals(tablesBefore)) {
            tables.forEach(table -> writer.replace(Row.of(table)));
        }
        return !keys.isEmpty() || !tables.equals(tablesBefore);
    }

    // Only nodes write the other names: those of a program's own actors, of which there may be many.
    private Map<String, Long> highestNumbers() {
        var names = new ArrayList<>(List.of(JournalName.PERSONAL.text()));
        var prefix = "kontor|";
        var page = await(journal.actors(prefix, Parallel.PAGE));
        while (true) {
            page.stream()
                    .filter(name -> name.startsWith(prefix) && !Board.has(name))
                    .forEach(names::add);
            if (page.size() < Parallel.PAGE || !page.getLast().startsWith(prefix)) {
                break;
            }
            page = await(journal.actors(page.getLast(), Parallel.PAGE));
        }
        var numbers = await(Parallel.all(names, journal::highest)).iterator();
        var found = new HashMap<String, Long>();
        names.forEach(name -> found.put(name, numbers.next()));
        return found;
    }

    @Override
    public void flush() {
        writer.flush();
    }

    @Override
    public void discard() {
        archives.delete(writer.name());
    }
}
