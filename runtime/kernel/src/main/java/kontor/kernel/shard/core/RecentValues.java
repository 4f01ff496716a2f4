package kontor.kernel.shard.core;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Values that a shard remembers for longer than a read of the store can take. Their age is counted in nudges, so that a clock that
 * jumps neither drops nor keeps them.
 */
public final class RecentValues {
    /** Two minutes. */
    static final int NUDGES = 120;

    private final Map<String, Aged> entries = new LinkedHashMap<>();
    private long nudges;

    private record Aged(String value, long since) {}

    @Nullable
    public String get(String key) {
        var entry = entries.get(key);
        return entry == null ? null : entry.value();
    }

    /** Returns whether the key is new. */
    public boolean add(String key, String value) {
        return entries.putIfAbsent(key, new Aged(value, nudges)) == null;
    }

    public void nudge() {
        nudges++;
        var oldest = entries.values().iterator();
        while (oldest.hasNext() && nudges - oldest.next().since() > NUDGES) {
            oldest.remove();
        }
    }
}
