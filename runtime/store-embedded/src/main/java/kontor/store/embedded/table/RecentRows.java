package kontor.store.embedded.table;

import java.util.LinkedHashMap;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Values that have just been written, by the numbers or ids of their rows, so that the end of a run need not read them again. */
final class RecentRows<K, V> {
    private static final int MAX_BYTES = 4 * 1024 * 1024;
    private static final int MAX_BYTES_OF_A_VALUE = MAX_BYTES / 64;
    private static final int BYTES_OF_AN_ENTRY = 128;

    private final LinkedHashMap<K, V> values = new LinkedHashMap<>();
    private final ToIntFunction<V> size;
    private long bytes;

    /** The size of a value must not change while it is kept. */
    RecentRows(ToIntFunction<V> size) {
        this.size = size;
    }

    void put(K row, V value) {
        take(row);
        int own = size.applyAsInt(value);
        if (own <= MAX_BYTES_OF_A_VALUE) {
            values.put(row, value);
            bytes += BYTES_OF_AN_ENTRY + own;
        }
        while (bytes > MAX_BYTES) {
            take(values.firstEntry().getKey());
        }
    }

    @Nullable
    V get(K row) {
        return values.get(row);
    }

    @Nullable
    V take(K row) {
        var value = values.remove(row);
        if (value != null) {
            bytes -= BYTES_OF_AN_ENTRY + size.applyAsInt(value);
        }
        return value;
    }

    void clear() {
        values.clear();
        bytes = 0;
    }
}
