package kontor.store.embedded;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.message.Wire;

/** The rows of flow control. They are in {@code k_delayed} under negative shard numbers, which no query for timers reads. */
final class FlowTable {
    private FlowTable() {}

    private static int place(int shard) {
        return -1 - shard;
    }

    static void put(Db db, int shard, FlowRow row) throws SQLException {
        db.update(
                "INSERT INTO k_delayed(shard, id, due, message) VALUES(?1, ?2, 0, ?3) ON CONFLICT(id, shard) DO UPDATE SET message = ?3",
                place(shard),
                row.name(),
                new String(Wire.write(row, FlowRow.class), StandardCharsets.UTF_8));
    }

    static void delete(Db db, int shard, String name) throws SQLException {
        db.update("DELETE FROM k_delayed WHERE id = ? AND shard = ?", name, place(shard));
    }

    static List<FlowRow> read(Db db, int shard) throws SQLException {
        return db.list(
                "SELECT message FROM k_delayed WHERE shard = ?",
                row -> Wire.read(row.getString(1).getBytes(StandardCharsets.UTF_8), FlowRow.class),
                place(shard));
    }
}
