package kontor.store.postgres;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Wire;

/** The kernel's records as JSON in a column. */
final class Bodies {
    private Bodies() {}

    static String of(Object value) {
        return of(value, value.getClass());
    }

    static String of(Object value, Class<?> type) {
        return new String(Wire.write(value, type), StandardCharsets.UTF_8);
    }

    /** Returns a short stand-in for a text of any length, in letters and digits. */
    static String digest(String text) {
        return HexFormat.of().formatHex(Ids.digest(text), 0, 12);
    }

    static <T> T read(ResultSet row, int column, Class<T> type) throws SQLException {
        return Wire.read(Session.text(row, column).getBytes(StandardCharsets.UTF_8), type);
    }
}
