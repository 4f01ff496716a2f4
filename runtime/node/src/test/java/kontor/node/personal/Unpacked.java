package kontor.node.personal;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import kontor.store.embedded.schema.PackedColumns;
import kontor.store.embedded.schema.RowMappers;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.table.RunSteps;
import kontor.store.packed.Deflation;

/** The values that an embedded store compresses, which a search of its file would miss. Nothing is decrypted. */
final class Unpacked {
    private Unpacked() {}

    static String of(Path database) {
        var text = new StringBuilder();
        try (var db = new SqlConnection(DriverManager.getConnection("jdbc:sqlite:file:" + database + "?mode=ro"))) {
            db.forEachRow(
                    "SELECT data FROM k_message UNION ALL SELECT change FROM k_event",
                    row -> text.append(new String(
                            PackedColumns.utf8(row.getObject(1), Deflation.NO_BASE), StandardCharsets.UTF_8)),
                    List.of());
            db.forEachRow(
                    "SELECT r.run, " + RowMappers.RESULT + " FROM k_run r JOIN k_message m ON m.position = r.message",
                    row -> text.append(RunSteps.read(db, row.getLong(1), Integer.MAX_VALUE))
                            .append(PackedColumns.result(row, 2)),
                    List.of());
        } catch (SQLException e) {
            throw new IllegalStateException(database + " cannot be read", e);
        }
        return text.toString();
    }
}
