package kontor.store.embedded.sqlite;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The content of a log entry: the statements that changed rows, with their parameters. They can be replayed without the nouns or the code
 * that produced them. Each SQL text is written once per entry, and then referred to by number.
 */
public final class LoggedStatements {
    private static final byte NULL = 0;
    private static final byte TEXT = 1;
    private static final byte WHOLE = 2;
    private static final byte FLOATING = 3;
    private static final byte BYTES = 4;

    private static final int FIRST_BYTES = 4096;
    private static final int MAX_KEPT_BYTES = 4 * 1024 * 1024;

    private final Map<String, Integer> numbers = new HashMap<>();
    private ByteBuffer buffer = ByteBuffer.allocate(FIRST_BYTES);

    /** Begins the next entry, in the memory of the last. */
    public void clear() {
        numbers.clear();
        buffer = buffer.capacity() > MAX_KEPT_BYTES ? ByteBuffer.allocate(FIRST_BYTES) : buffer.clear();
    }

    void add(String sql, @Nullable Object[] values) {
        var known = numbers.putIfAbsent(sql, numbers.size());
        ensureRemaining(2 * Integer.BYTES).putInt(known == null ? -1 : known).putInt(values.length);
        if (known == null) {
            put(sql);
        }
        for (var value : values) {
            put(value);
        }
    }

    private void put(@Nullable Object value) {
        switch (value) {
            case null -> ensureRemaining(1).put(NULL);
            case String text -> put(TEXT, text.getBytes(StandardCharsets.UTF_8));
            case byte[] bytes -> put(BYTES, bytes);
            case Double number ->
                ensureRemaining(1 + Double.BYTES).put(FLOATING).putDouble(number);
            default -> ensureRemaining(1 + Long.BYTES).put(WHOLE).putLong(((Number) value).longValue());
        }
    }

    private void put(byte kind, byte[] bytes) {
        ensureRemaining(1 + Integer.BYTES + bytes.length)
                .put(kind)
                .putInt(bytes.length)
                .put(bytes);
    }

    private ByteBuffer ensureRemaining(int bytes) {
        if (buffer.remaining() < bytes) {
            buffer = ByteBuffer.allocate(2 * buffer.capacity() + bytes).put(buffer.flip());
        }
        return buffer;
    }

    public int size() {
        return buffer.position();
    }

    /** Returns the entry, which is valid until it is {@linkplain #clear cleared}. */
    public ByteBuffer bytes() {
        return buffer.slice(0, size());
    }

    /** Executes the statements of an entry. Returns whether each with parameters has changed rows, as it did when it was recorded. */
    public static boolean replay(ByteBuffer entry, SqlConnection db) throws SQLException {
        var isFaithful = true;
        var in = entry.duplicate();
        var texts = new ArrayList<String>();
        while (in.hasRemaining()) {
            int number = in.getInt();
            @Nullable Object[] values = new Object[in.getInt()];
            if (number < 0) {
                texts.add(String.valueOf(value(in)));
            }
            for (int i = 0; i < values.length; i++) {
                values[i] = value(in);
            }
            var sql = number < 0 ? texts.getLast() : texts.get(number);
            // The driver takes some changes of the schema for queries.
            if (values.length == 0) {
                db.exec(sql);
            } else {
                isFaithful &= db.update(sql, values) > 0;
            }
        }
        return isFaithful;
    }

    private static @Nullable Object value(ByteBuffer in) {
        byte kind = in.get();
        return switch (kind) {
            case NULL -> null;
            case TEXT -> new String(array(in), StandardCharsets.UTF_8);
            case BYTES -> array(in);
            case WHOLE -> in.getLong();
            case FLOATING -> in.getDouble();
            default -> throw new IllegalStateException("a log entry has a value of the unknown kind " + kind);
        };
    }

    private static byte[] array(ByteBuffer in) {
        var bytes = new byte[in.getInt()];
        in.get(bytes);
        return bytes;
    }
}
