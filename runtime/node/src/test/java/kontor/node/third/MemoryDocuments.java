package kontor.node.third;

import static java.util.concurrent.CompletableFuture.completedStage;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import kontor.store.journal.PlainJournal.Entry;
import kontor.store.spi.Documents;
import org.jspecify.annotations.Nullable;

/** Documents in maps. */
public final class MemoryDocuments implements Documents {
    private final Map<Map.Entry<Table, String>, NavigableMap<Long, Entry>> partitions = new HashMap<>();
    private final NavigableMap<String, Long> highest = new TreeMap<>();
    private Consumer<String> afterRead = _ -> {};

    /** Tells a listener the name of each document that has been read, on the reader's thread. */
    public synchronized void afterRead(Consumer<String> listener) {
        afterRead = listener;
    }

    private NavigableMap<Long, Entry> rows(Table table, String name) {
        return partitions.computeIfAbsent(Map.entry(table, name), _ -> new TreeMap<>());
    }

    private NavigableMap<Long, Entry> range(Table table, String name, long from, long to) {
        return from > to ? new TreeMap<>() : rows(table, name).subMap(from, true, to, true);
    }

    @Override
    public synchronized CompletionStage<Boolean> insert(List<Entry> events) {
        var name = events.getFirst().actor();
        var rows = rows(Table.EVENTS, name);
        if (events.stream().anyMatch(event -> rows.containsKey(event.sequence()))) {
            return completedStage(false);
        }
        events.forEach(event -> rows.put(event.sequence(), event));
        highest.merge(name, rows.lastKey(), Math::max);
        return completedStage(true);
    }

    @Override
    public synchronized CompletionStage<Void> put(Entry snapshot) {
        rows(Table.SNAPSHOTS, snapshot.actor()).put(snapshot.sequence(), snapshot);
        return completedStage(null);
    }

    @Override
    public synchronized CompletionStage<List<Entry>> scan(Table table, String name, long from, long to, int limit) {
        var rows = range(table, name, from, to);
        var inOrder = table == Table.EVENTS ? rows : rows.descendingMap();
        var found = inOrder.values().stream().limit(limit).toList();
        afterRead.accept(name);
        return completedStage(found);
    }

    @Override
    public synchronized CompletionStage<Void> delete(Table table, String name, long from, long to) {
        range(table, name, from, to).clear();
        return completedStage(null);
    }

    @Override
    public synchronized CompletionStage<Long> highest(String name) {
        return completedStage(highest.getOrDefault(name, 0L));
    }

    @Override
    public synchronized CompletionStage<List<String>> names(String after, int limit) {
        return completedStage(
                highest.tailMap(after, false).keySet().stream().limit(limit).toList());
    }

    @Override
    public synchronized CompletionStage<List<String>> snapshotNames(@Nullable String after, int limit) {
        return completedStage(partitions.entrySet().stream()
                .filter(rows -> rows.getKey().getKey() == Table.SNAPSHOTS
                        && !rows.getValue().isEmpty())
                .map(rows -> rows.getKey().getValue())
                .filter(name -> after == null || name.compareTo(after) > 0)
                .sorted()
                .limit(limit)
                .toList());
    }
}
