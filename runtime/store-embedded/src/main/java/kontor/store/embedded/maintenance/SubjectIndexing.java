package kontor.store.embedded.maintenance;

import java.io.IOException;
import java.sql.ResultSet;
import java.sql.SQLException;
import kontor.kernel.message.SubjectKeys;
import kontor.store.embedded.query.SqliteLists;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.sqlite.WalGuard;
import kontor.store.embedded.sqlite.WalMarker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Indexes the messages of earlier formats by subject, at a start. An interrupted start keeps what it has done. The changes are not sent to
 * a backup, because a restored store repeats them.
 */
final class SubjectIndexing {
    private static final Logger LOG = LoggerFactory.getLogger(SubjectIndexing.class);
    private static final String LACKING = "m.about = " + SubjectKeys.UNKNOWN;
    private static final int PER_TRANSACTION = 50_000;

    private record Keys(long position, @Nullable Long about, String holders) {}

    private SubjectIndexing() {}

    static void complete(SqlConnection db, WalGuard wal) throws SQLException, IOException {
        long total = db.number("SELECT count(*) FROM k_message m WHERE " + LACKING);
        for (long done = 0; done < total; done += PER_TRANSACTION) {
            wal.truncate(db);
            db.exec("BEGIN IMMEDIATE");
            WalMarker.writeNext(db);
            var batch = db.list(SqliteLists.MESSAGES + LACKING + " LIMIT " + PER_TRANSACTION, row -> keys(db, row));
            for (var keys : batch) {
                db.update(
                        "UPDATE k_message SET about = ?, holders = ? WHERE position = ?",
                        keys.about(),
                        keys.holders(),
                        keys.position());
            }
            db.exec("COMMIT");
            LOG.info("{} of {} messages are indexed by subject", done + batch.size(), total);
        }
    }

    private static Keys keys(SqlConnection db, ResultSet row) throws SQLException {
        long position = row.getLong("position");
        try {
            var message = SqliteLists.message(db, row);
            return new Keys(position, SubjectKeys.of(message), SubjectKeys.holders(message));
        } catch (RuntimeException e) {
            LOG.warn("the message {} cannot be read; run ./kontor verify", row.getString("id"), e);
            return new Keys(position, SubjectKeys.of(row.getString("subject"), row.getString("type")), "");
        }
    }
}
