package kontor.store.embedded.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.UUID;
import kontor.store.embedded.log.ChangeListener;
import kontor.store.embedded.log.LogFile;
import kontor.store.embedded.log.LogReplay;
import kontor.store.embedded.schema.BackupMark;
import kontor.store.embedded.sqlite.LoggedStatements;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.sqlite.WalMarker;
import kontor.store.spi.BackupTarget;

/** Puts every change of an open store into the {@link Spool}. A start creates it, and then calls {@link #recovered} and {@link #begin}. */
public final class Recorder implements ChangeListener, AutoCloseable {
    final Path database;
    final SpoolFolder folder;
    final Spool spool;
    final InstantSource clock;
    final BackupTarget target;
    final BackupPlan plan;

    final SentSizes sizes = new SentSizes();
    private final boolean wasUnbroken;
    private BackupMark mark;

    /** Reads how the last session ended, before the start changes anything. */
    public Recorder(SqlConnection db, Path database, BackupPlan plan) throws SQLException, IOException {
        var isNew = db.number("SELECT count(*) FROM sqlite_schema WHERE name = 'k_meta'") == 0;
        this.mark = isNew ? new BackupMark("", 0, 0) : BackupMark.read(db, LogReplay.id(db));
        this.wasUnbroken = mark.session() != 0;
        this.database = database;
        this.plan = plan;
        this.target = plan.target();
        this.clock = plan.clock();
        this.folder = SpoolFolder.in(database.toAbsolutePath().resolveSibling(""));
        folder.prepare();
        this.spool = new Spool(folder, database, target.spoolBytes(), clock);
    }

    /** Brings the spool to where the tables are, once the last session's log is replayed and before it is emptied. */
    public void recovered(SqlConnection db) throws SQLException, IOException {
        long sequence = LogReplay.sequence(db);
        long position = mark.offset() + sequence;
        var tip = spool.tip();
        // A process that is killed during an entry's fsync leaves it in the log alone.
        if (wasUnbroken && tip.session() == mark.session() && tip.position() == position - 1) {
            var entry = new LogReplay(database).entry(mark.session(), sequence);
            if (entry != null) {
                var written = Files.getLastModifiedTime(LogFile.of(database)).toInstant();
                spool.append(position, Micros.of(written), mark.session(), entry.statements());
            }
        }
        spool.continueAfter(position, mark.session());
    }

    /** Begins the session of the new log. Its first change is what the start has migrated. */
    public void begin(SqlConnection db, LoggedStatements migrated) throws SQLException {
        mark = new BackupMark(
                mark.store().isEmpty() ? UUID.randomUUID().toString() : mark.store(),
                spool.tip().position() + 1,
                Long.parseLong(LogReplay.id(db)));
        db.exec("BEGIN IMMEDIATE");
        WalMarker.writeNext(db);
        mark.write(db);
        committing(db);
        db.exec("COMMIT");
        durable(0, migrated.bytes());
    }

    public boolean ships() {
        return plan.ships();
    }

    BackupMark mark() {
        return mark;
    }

    /** Returns whether the last session was recorded too, and nothing has opened the store since. */
    boolean wasUnbroken() {
        return wasUnbroken;
    }

    @Override
    public void durable(long sequence, ByteBuffer statements) {
        spool.append(mark.offset() + sequence, mark.session(), statements);
    }

    @Override
    public void committing(SqlConnection db) throws SQLException {
        BackupMark.putTime(db, Micros.now(clock));
    }

    @Override
    public void closing(SqlConnection db) throws SQLException {
        BackupMark.close(db);
    }

    /** Deletes a closed store that was created only to be refused. */
    public void deleteStore() throws IOException {
        Files.deleteIfExists(database);
        for (var file : folder.files("")) {
            Files.deleteIfExists(file);
        }
        Files.deleteIfExists(folder.path());
    }

    @Override
    public void close() {
        spool.close();
    }
}
