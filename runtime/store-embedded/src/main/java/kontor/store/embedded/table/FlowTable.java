package kontor.store.embedded.table;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.message.Wire;
import kontor.store.embedded.sqlite.SqlConnection;

/** Reads and writes the rows of flow control. */
public final class FlowTable {
    private FlowTable() {}

    static void put(SqlConnection db, int shard, FlowRow row) throws SQLException {
        db.update(
                "INSERT INTO k_flow(shard, name, row) VALUES(?1, ?2, ?3) ON CONFLICT(shard, name) DO UPDATE SET row = ?3",
                shard,
                row.name(),
                new String(Wire.write(row, FlowRow.class), StandardCharsets.UTF_8));
    }

    static void delete(SqlConnection db, int shard, String name) throws SQLException {
        db.update("DELETE FROM k_flow WHERE name = ? AND shard = ?", name, shard);
    }

    public static List<FlowRow> read(SqlConnection db, int shard) throws SQLException {
        return db.list(
                "SELECT row FROM k_flow WHERE shard = ?",
                row -> Wire.read(row.getString(1).getBytes(StandardCharsets.UTF_8), FlowRow.class),
                shard);
    }
}
