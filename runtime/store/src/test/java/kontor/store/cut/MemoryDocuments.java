package kontor.store.cut;

import static java.util.concurrent.CompletableFuture.completedStage;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import kontor.store.journal.PlainJournal.Entry;
import kontor.store.spi.Documents;
import org.jspecify.annotations.Nullable;

/** Documents for one thread. An action runs before each request, so that others can get in between. */
final class MemoryDocuments implements Documents {
    private final Map<String, NavigableMap<Long, Entry>> rows = new HashMap<>();
    private final TreeMap<String, Long> highest = new TreeMap<>();
    private final Runnable before;

    MemoryDocuments(Runnable before) {
        this.before = before;
    }

    private NavigableMap<Long, Entry> of(Table table, String name) {
        before.run();
        return rows.computeIfAbsent(table + name, _ -> new TreeMap<>());
    }

    int size() {
        return rows.values().stream().mapToInt(Map::size).sum();
    }

    @Override
    public CompletionStage<Boolean> insert(List<Entry> events) {
        var event = events.getFirst();
        boolean isNew = of(Table.EVENTS, event.actor()).putIfAbsent(event.sequence(), event) == null;
        highest.merge(event.actor(), event.sequence(), Math::max);
        return completedStage(isNew);
    }

    @Override
    public CompletionStage<Void> put(Entry snapshot) {
        of(Table.SNAPSHOTS, snapshot.actor()).put(snapshot.sequence(), snapshot);
        return completedStage(null);
    }

    @Override
    public CompletionStage<List<Entry>> scan(Table table, String name, long from, long to, int limit) {
        var range = of(table, name).subMap(from, true, to, true);
        return completedStage((table == Table.EVENTS ? range : range.reversed())
                .values().stream().limit(limit).toList());
    }

    @Override
    public CompletionStage<Void> delete(Table table, String name, long from, long to) {
        of(table, name).subMap(from, true, to, true).clear();
        return completedStage(null);
    }

    @Override
    public CompletionStage<Long> highest(String name) {
        return completedStage(highest.getOrDefault(name, 0L));
    }

    @Override
    public CompletionStage<List<String>> names(String after, int limit) {
        return completedStage(
                highest.tailMap(after, false).keySet().stream().limit(limit).toList());
    }

    @Override
    public CompletionStage<List<String>> snapshotNames(@Nullable String after, int limit) {
        throw new UnsupportedOperationException("the board does not list its reports");
    }
}
