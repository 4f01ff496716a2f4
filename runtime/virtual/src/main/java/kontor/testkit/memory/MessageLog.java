package kontor.testkit.memory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import kontor.kernel.message.Message;
import org.jspecify.annotations.Nullable;

/** The message log: messages by position and by identity. */
final class MessageLog {
    private final TreeMap<Long, Row> byPosition = new TreeMap<>();
    private final Map<Identity, Row> byIdentity = new HashMap<>();
    private long last;

    /** A message in the log with the runs it started, in order. */
    static final class Row {
        final long position;
        Message message;
        final int shard;
        boolean pending;
        final List<String> runs = new ArrayList<>();

        Row(long position, Message message, int shard, boolean pending) {
            this.position = position;
            this.message = message;
            this.shard = shard;
            this.pending = pending;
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
        byIdentity.put(new Identity(message.source(), message.id()), logged);
    }

    void remove(Row logged) {
        byPosition.remove(logged.position);
        byIdentity.remove(new Identity(logged.message.source(), logged.message.id()));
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
