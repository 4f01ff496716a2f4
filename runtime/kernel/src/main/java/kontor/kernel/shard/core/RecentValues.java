package kontor.kernel.shard;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Values that a shard remembers for longer than a read of the store can take. Their age is counted in nudges, so that a clock that
 * jumps neither drops nor keeps them.
 */
final class RecentValues {
    /** Two minutes. */
    static final int NUDGES = 120;

    private final Map<String, Aged> entries = new LinkedHashMap<>();
    private long nudges;

    private record Aged(String value, long since) {}

    @Nullable
    String get(String key) {
        var entry = entries.get(key);
        return entry == null ? null : entry.value();
    }

    /** Returns whether the key is new. */
    boolean add(String key, String value) {
        return entries.putIfAbsent(key, new Aged(value, nudges)) == null;
    }

    void nudge() {
        nudges++;
        var oldest = entries.values().iterator();
        while (oldest.hasNext() && nudges - oldest.next().since() > NUDGES) {
            oldest.remove();
        }
    }
}
