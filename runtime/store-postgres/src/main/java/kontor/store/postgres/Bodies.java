package kontor.store.postgres;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunRecord;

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

    /** Returns a run without its result, which has a column of its own: JSON does not tell a missing result from a null one. */
    static String ofRun(RunRecord run) {
        return of(run.with(run.state(), run.endedAt(), run.wakeAt(), run.error(), null));
    }

    /** Reads a run from its body and, in the next column, its result. */
    static RunRecord run(ResultSet row, int column) throws SQLException {
        var run = read(row, column, RunRecord.class);
        var result = row.getString(column + 1);
        return run.with(
                run.state(),
                run.endedAt(),
                run.wakeAt(),
                run.error(),
                result == null ? null : Json.parseOwn(Texts.unescape(result)));
    }
}
