package kontor.store.embedded.query;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.where.WaitAddress;
import kontor.store.embedded.schema.JsonColumns;
import kontor.store.embedded.schema.TimeColumns;
import kontor.store.embedded.sqlite.SqlConnection;

/** Reads the waits for messages. */
public final class WaitReads {
    private static final String WAITS = "SELECT r.id, w.step, w.shard, w.equals, w.since, w.type, w.form, w.digest"
            + " FROM k_wait w JOIN k_run r ON r.run = w.run ";
    private static final String ORDER = " ORDER BY w.run, w.step";

    private WaitReads() {}

    static List<Waiting> ofShard(SqlConnection db, int shard) throws SQLException {
        return db.list(WAITS + "WHERE w.shard = ?", WaitReads::waiting, shard);
    }

    public static List<Waiting> ofType(SqlConnection db, String type) throws SQLException {
        return db.list(WAITS + "WHERE w.type = ?" + ORDER, WaitReads::waiting, type);
    }

    /** Jumps from each form to the next in the index, where DISTINCT would read all waits. */
    public static List<String> forms(SqlConnection db, String type) throws SQLException {
        var forms = new ArrayList<String>();
        for (var form = formAfter(db, type, ""); form.isPresent(); form = formAfter(db, type, form.get())) {
            forms.add(form.get());
        }
        return forms;
    }

    private static Optional<String> formAfter(SqlConnection db, String type, String form) throws SQLException {
        return db.first(
                "SELECT form FROM k_wait WHERE type = ? AND form > ? ORDER BY form LIMIT 1",
                row -> row.getString(1),
                type,
                form);
    }

    public static List<Waiting> at(SqlConnection db, String type, Collection<WaitAddress> addresses)
            throws SQLException {
        var waits = new ArrayList<Waiting>();
        for (var address : addresses) {
            waits.addAll(db.list(
                    WAITS + "WHERE w.type = ? AND w.form = ? AND w.digest = ?" + ORDER,
                    WaitReads::waiting,
                    type,
                    address.form(),
                    address.digest()));
        }
        return waits;
    }

    private static Waiting waiting(ResultSet row) throws SQLException {
        var form = row.getString(7);
        return new Waiting(
                row.getString(1),
                row.getInt(2),
                row.getInt(3),
                JsonColumns.equalities(row.getString(4)),
                TimeColumns.readRequired(row, 5),
                row.getString(6),
                form == null ? null : new WaitAddress(form, row.getLong(8)));
    }
}
