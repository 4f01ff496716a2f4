package kontor.store.embedded.backup;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import kontor.files.PrivateFiles;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.log.LogReplay;
import kontor.store.embedded.schema.BackupMark;
import kontor.store.embedded.schema.SqliteSchema;
import kontor.store.embedded.sqlite.DiskErrors;
import kontor.store.embedded.sqlite.LoggedStatements;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.sqlite.Sqlite;
import kontor.store.spi.ContinuousBackup.Restored;
import org.jspecify.annotations.Nullable;

/**
 * Builds a database file from a backup: the last base before a moment, and the changes up to it. A moment belongs to the timeline that the
 * node was on at that time.
 */
final class Restorer {
    /** The moment of a restore to the newest state. */
    static final long NEWEST = Long.MAX_VALUE;

    private final Catalog catalog;
    private final Path file;
    private final long at;
    private final Consumer<String> progress;
    private final List<String> bypassed = new ArrayList<>();
    /** The file holds the store as it was at this time. */
    private long reached;

    private long applied;

    Restorer(Catalog catalog, Path file, long at, Consumer<String> progress) {
        this.catalog = catalog;
        this.file = file;
        this.at = at;
        this.progress = progress;
    }

    /** Restores exactly the moment, or is refused. */
    Restored restore() throws IOException, SQLException {
        var all = Recording.all(catalog);
        int index = 0;
        while (index < all.size() - 1 && all.get(index).timeline().begun() > at) {
            index++;
        }
        var recording = all.get(index);
        var later = index == 0 ? null : all.get(index - 1);
        var base = download(recording, all.subList(index + 1, all.size()), later);
        try (var db = Sqlite.builder(file)) {
            var isAtEnd = false;
            try {
                isAtEnd = replay(recording, base, db);
            } catch (Damage e) {
                if (at > reached) {
                    throw damaged(e, reached);
                }
            }
            if (isAtEnd && later != null && at > reached && !later.timeline().restored()) {
                throw gap(reached, later);
            }
            return finish(db, recording, isAtEnd && later == null);
        }
    }

    /** Restores the newest timeline that has a base, as far as it is intact. */
    Restored salvage() throws IOException, SQLException {
        var all = Recording.all(catalog);
        var recording =
                all.stream().filter(one -> one.head().hasBase()).findFirst().orElse(all.getFirst());
        var base = download(recording, List.of(), null);
        try (var db = Sqlite.builder(file)) {
            try {
                replay(recording, base, db);
            } catch (Damage e) {
                bypassed.add(e.text());
            }
            return finish(db, recording, bypassed.isEmpty());
        }
    }

    /** Writes the last intact base before the moment into the file. */
    private Head.Base download(Recording recording, List<Recording> earlier, @Nullable Recording later)
            throws IOException {
        Damage damage = null;
        for (var base : recording.bases().reversed()) {
            if (base.time() <= at) {
                try {
                    download(recording, base);
                    return base;
                } catch (Damage e) {
                    damage = e;
                    bypassed.add(e.text());
                }
            }
        }
        long before = lastMoment(earlier, recording);
        if (damage != null) {
            throw damaged(damage, before);
        }
        if (recording.head().hasBase() || later != null) {
            throw gap(before, recording.head().hasBase() || later == null ? recording : later);
        }
        if (recording.headless() != null) {
            throw damaged(recording.headless(), before);
        }
        throw new KontorException(
                Code.MOMENT_NOT_IN_BACKUP,
                "the backup's timeline " + recording.timeline().number() + " began at "
                        + Micros.instant(recording.timeline().begun()) + ", and its base has not arrived. "
                        + reachable(before));
    }

    private void download(Recording recording, Head.Base base) throws IOException {
        var name = Catalog.baseName(recording.timeline().number(), base);
        try (var out = Channels.newChannel(Files.newOutputStream(file))) {
            new Pieces(catalog, recording.timeline()).ofBase(base, piece -> {
                out.write(piece.content(name));
                progress.accept("reading the base: " + (piece.first() + 1) * 100 / (piece.last() + 1) + "%");
                return true;
            });
        }
    }

    /** Returns the end of the last of the timelines that has a base, or 0. */
    private static long lastMoment(List<Recording> earlier, Recording next) {
        long limit = next.timeline().begun();
        for (var one : earlier) {
            if (one.head().hasBase()) {
                return Math.min(one.head().end().complete(), limit - 1);
            }
            limit = one.timeline().begun();
        }
        return 0;
    }

    /** Returns whether the timeline's end was reached. */
    private boolean replay(Recording recording, Head.Base base, SqlConnection db) throws IOException, SQLException {
        reached = base.time();
        long total = recording.head().end().position() - base.position();
        db.exec("BEGIN");
        var isAtEnd = new LogWalk(catalog, recording, base.position()).run((change, item) -> {
            if (change.time() > at) {
                return false;
            }
            apply(change, item, db);
            reached = Math.max(reached, change.time());
            if (++applied % 64 == 0) {
                progress.accept(
                        String.format(Locale.ROOT, "applying changes: %,d of %,d", applied, Math.max(applied, total)));
            }
            return true;
        });
        reached =
                isAtEnd ? Math.min(at, Math.max(reached, recording.head().end().complete())) : at;
        return isAtEnd;
    }

    // Only statements that changed rows are recorded, so one that changes none shows that the tables differ from the
    // node's.
    private void apply(Change change, String item, SqlConnection db) {
        String problem;
        try {
            if (LoggedStatements.replay(change.statements(), db)) {
                return;
            }
            problem = "a statement finds no row";
        } catch (SQLException e) {
            if (DiskErrors.isOfDisk(e)) {
                throw EmbeddedBackup.unwritable(file, e);
            }
            problem = String.valueOf(e.getMessage());
        }
        throw damaged(
                new Damage(item, "does not fit the tables at change " + change.position() + ": " + problem), reached);
    }

    private Restored finish(SqlConnection db, Recording recording, boolean isNewest) throws SQLException, IOException {
        var moment = Micros.instant(Math.min(at, reached));
        LogReplay.detach(db);
        BackupMark.breakOff(db);
        SqliteSchema.putMeta(db, SqliteSchema.COPIED, moment.toString());
        db.exec("COMMIT");
        progress.accept("checking the file");
        var found = db.first("PRAGMA quick_check(1)", row -> row.getString(1)).orElse("no answer");
        if (!found.equals("ok")) {
            throw new KontorException(
                    Code.STORE_DAMAGED, "the restored store is damaged (" + found + "); restore an earlier moment");
        }
        SqliteSchema.putClean(db, true);
        int shards = Integer.parseInt(SqliteSchema.getMeta(db, "shards"));
        PrivateFiles.sync(file);
        return new Restored(moment, recording.timeline().number(), isNewest, shards, List.copyOf(bypassed));
    }

    private KontorException damaged(Damage damage, long last) {
        return new KontorException(
                Code.BACKUP_DAMAGED,
                "in " + catalog.place().address() + ", " + damage.text() + ". " + reachable(last),
                damage);
    }

    private static String reachable(long last) {
        return last == 0
                ? "No moment can be reached"
                : "The last moment that can be reached is " + Micros.instant(last) + "; restore it with --at "
                        + Micros.instant(last);
    }

    private KontorException gap(long before, Recording next) {
        var after = next.head().hasBase()
                ? "the first moment after it is "
                        + Micros.instant(next.bases().getFirst().time())
                : "a timeline without a base follows";
        return new KontorException(
                Code.MOMENT_NOT_IN_BACKUP,
                "the backup in " + catalog.place().address() + " does not cover " + Micros.instant(at) + ": "
                        + (before == 0 ? "" : "the last moment before it is " + Micros.instant(before) + ", and ")
                        + after + ". Choose another with --at");
    }
}
