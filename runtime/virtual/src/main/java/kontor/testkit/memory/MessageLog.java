package kontor.testkit.memory;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import kontor.kernel.backend.SubjectRows;
import kontor.kernel.message.Message;
import kontor.kernel.message.SubjectKeys;
import org.jspecify.annotations.Nullable;

/** The message log: messages by position, identity and subject. */
final class MessageLog {
    private final TreeMap<Long, Row> byPosition = new TreeMap<>();
    private final Map<Identity, Row> byIdentity = new HashMap<>();
    final TreeMap<Long, NavigableSet<Long>> byKey = new TreeMap<>();
    final Map<String, NavigableSet<Long>> byOwnSubject = new HashMap<>();
    private final Map<String, Map<String, NavigableSet<Long>>> byTypeAndHolders = new HashMap<>();
    private long last;

    /** A message in the log with the runs it started, in order. */
    static final class Row {
        final long position;
        Message message;
        final int shard;
        final String holders;
        boolean pending;
        final List<String> runs = new ArrayList<>();

        Row(long position, Message message, int shard, boolean pending) {
            this.position = position;
            this.message = message;
            this.shard = shard;
            this.holders = SubjectKeys.holders(message);
            this.pending = pending;
        }

        boolean isIn(SubjectRows.Scan scan) {
            return (scan.type() == null || message.type().equals(scan.type()))
                    && (scan.since() == null || !message.accepted().isBefore(scan.since()));
        }
    }

    private record Identity(String source, String id) {}

    @Nullable
    Row at(long position) {
        return byPosition.get(position);
    }

    @Nullable
    Row get(String source, String id) {
        return byIdentity.get(new Identity(source, id));
    }

    void append(Message message, int shard, boolean pending) {
        var logged = new Row(++last, Copies.of(message, Message.class), shard, pending);
        byPosition.put(logged.position, logged);
        index(logged, positions -> positions.add(logged.position));
        byIdentity.put(new Identity(message.source(), message.id()), logged);
    }

    void remove(Row logged) {
        byPosition.remove(logged.position);
        index(logged, positions -> positions.remove(logged.position));
        byIdentity.remove(new Identity(logged.message.source(), logged.message.id()));
    }

    Map<String, NavigableSet<Long>> byHolders(String type) {
        return byTypeAndHolders.computeIfAbsent(type, _ -> new TreeMap<>());
    }

    private void index(Row row, Consumer<NavigableSet<Long>> change) {
        change(byHolders(row.message.type()), row.holders, change);
        if (SubjectKeys.of(row.message) instanceof Long key) {
            change(byKey, key, change);
        } else {
            change(byOwnSubject, row.message.id(), change);
        }
    }

    private static <K> void change(Map<K, NavigableSet<Long>> index, K key, Consumer<NavigableSet<Long>> change) {
        change.accept(index.computeIfAbsent(key, _ -> new TreeSet<>()));
        index.remove(key, Collections.emptyNavigableSet());
    }

    /** Messages after a position, oldest first. */
    Stream<Row> after(long position) {
        return byPosition.tailMap(position, false).values().stream();
    }

    /** Messages before a position, newest first. */
    Stream<Row> before(long position) {
        return byPosition.descendingMap().tailMap(position, false).values().stream();
    }
}
