package kontor.store.embedded.schema;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.store.packed.Deflation;
import kontor.store.packed.PackedCause;
import kontor.store.packed.Packer;
import org.jspecify.annotations.Nullable;

/** Columns that hold either text, as they did up to format 7, or the same value in fewer bytes, as a blob. */
public final class PackedColumns {
    private static final int LONG_BYTES = 512;
    /** Longer JSON stays text, because all other writes would wait for its compression. */
    public static final int MAX_BYTES = 256 * 1024;

    private PackedColumns() {}

    /** Shorter JSON of a message or an event stays text, which any SQLite tool can show. */
    public static boolean isLong(String json) {
        return json.length() >= LONG_BYTES;
    }

    /** Returns the value to bind for long JSON, which may repeat its base. */
    public static Object json(String text, Deflation deflation, byte[] base) {
        return text.length() > MAX_BYTES ? text : deflation.deflate(text.getBytes(StandardCharsets.UTF_8), base);
    }

    /** Returns the JSON in a column's value, as UTF-8. */
    public static byte[] utf8(Object stored, byte[] base) {
        return stored instanceof byte[] packed
                ? Deflation.inflate(packed, base)
                : stored.toString().getBytes(StandardCharsets.UTF_8);
    }

    static JsonNode node(Object stored, byte[] base) {
        return stored instanceof String text ? Json.parseOwn(text) : Json.parseOwn(utf8(stored, base));
    }

    /** Reads a run's result. The data of its message is in the next column, at least if the result is a blob. */
    public static @Nullable JsonNode result(ResultSet row, int column) throws SQLException {
        var stored = row.getObject(column);
        if (stored == null) {
            return null;
        }
        return node(
                stored,
                stored instanceof byte[] ? utf8(row.getObject(column + 1), Deflation.NO_BASE) : Deflation.NO_BASE);
    }

    /** Returns the value to bind for a hash. */
    public static Object hash(String hash) {
        return Packer.isHex(hash) ? HexFormat.of().parseHex(hash) : hash;
    }

    static String hash(ResultSet row, int column) throws SQLException {
        var stored = row.getObject(column);
        return stored instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : stored.toString();
    }

    /** Returns the value to bind for a cause, in a row that also has the id {@code known}. */
    public static byte @Nullable [] cause(@Nullable Cause cause, String known) {
        return cause == null ? null : PackedCause.of(cause, known);
    }

    static @Nullable Cause cause(ResultSet row, int column, String known) throws SQLException {
        return switch (row.getObject(column)) {
            case null -> null;
            case byte[] packed -> PackedCause.read(packed, known);
            case Object text -> Wire.read(text.toString().getBytes(StandardCharsets.UTF_8), Cause.class);
        };
    }
}
