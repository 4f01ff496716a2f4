package kontor.node.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.model.Json;
import kontor.node.config.NodeConfig;
import kontor.node.move.CarriedFiles;
import kontor.node.move.CopiedParts;
import kontor.node.move.CopiedParts.Copied;
import kontor.node.move.CopiedParts.Incomplete;
import kontor.node.move.CopiedParts.LeftOut;
import kontor.node.move.CopiedParts.Outcome;
import kontor.node.move.EmbeddedDatabases;
import kontor.node.move.SqlFiles;
import kontor.node.move.StorePart;
import kontor.node.restore.BackupSource.Snapshot;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.content.FileCopies;
import kontor.store.personal.MessageKeys;

/** The backup of an embedded store into a file, for {@code ./kontor backup FILE}. */
record SnapshotBackup(NodeConfig config, Snapshot snapshot) {
    private static final int KIB = 1024;

    MadeBackup make(boolean json) {
        var file = snapshot.file();
        try {
            var parts = new CopiedParts().copy(this::copy);
            long bytes = Files.size(file);
            return new MadeBackup(
                    json
                            ? Json.text(Json.object()
                                    .put("file", file.toString())
                                    .put("bytes", bytes)
                                    .set("problems", Json.of(parts.problems())))
                            : file + ": " + Math.ceilDiv(bytes, KIB) + " KiB",
                    parts);
        } catch (IOException e) {
            throw new KontorException(
                    Code.BACKUP_FAILED,
                    "the backup " + file + " cannot be completed: " + e + "; does its folder have space?",
                    e);
        }
    }

    // The rows come first, so the other parts have all to which they refer.
    private Outcome copy(StorePart part) throws IOException {
        return switch (part) {
            case ROWS -> rows();
            case KEYS -> keys();
            case FILES -> files();
            case DATABASES -> databases();
        };
    }

    private Outcome rows() throws IOException {
        var outcome = keepKeys();
        config.store().backup(config.site(), snapshot.file());
        snapshot.databases().clear();
        return outcome;
    }

    // Before the rows are read, since the node may be deleting some of them. A full disk must not prevent a backup.
    private Outcome keepKeys() {
        try {
            MessageKeys.keepForSnapshots(config.personalKeys());
            return Outcome.COPIED;
        } catch (IOException e) {
            return new Copied(List.of("the key folder cannot be written (" + e
                    + "), so it may not keep the keys of deleted messages for this backup; copy it now"));
        }
    }

    // Erasure never reaches a snapshot, so a key in it would keep its person readable.
    private Outcome keys() {
        var settings = config.personalKeys();
        var keys = settings.storage().orElse(null);
        return keys != null && (settings.keys() == null || Files.isDirectory(settings.keys()))
                ? new LeftOut("personal data in it can be read only with the keys in " + keys.address()
                        + ", which are not in the backup; see docs/backup.md#backups-without-keys")
                : Outcome.COPIED;
    }

    private Outcome files() {
        var beside = snapshot.filesFolder();
        var source = CarriedFiles.placeOf(config);
        new FileCopies(source, snapshot.files(), beside.resolveSibling(".")).copyMissing();
        var missing = Snapshot.readerOf(config)
                .readJournal(
                        snapshot.file(),
                        journal -> CarriedFiles.check(journal, config.personalKeys(), snapshot.files()));
        if (missing.isPresent()) {
            return new Incomplete(List.of(missing.get() + "; they are not in " + source.address()));
        }
        return Files.exists(beside) ? new Copied(List.of("the stored files are in " + beside)) : Outcome.COPIED;
    }

    // A transaction that commits after the rows were copied has its key in the database, and is not repeated.
    private Outcome databases() throws IOException {
        var source = SqlFiles.folderIn(config.data());
        var copies = snapshot.databases();
        var problems = new ArrayList<>(copies.takeFrom(source));
        var missing = Snapshot.readerOf(config)
                .readJournal(snapshot.file(), journal -> new EmbeddedDatabases(config, journal).missingIn(source));
        if (!missing.isEmpty()) {
            problems.add(
                    Code.EMBEDDED_DATABASE_MISSING + " " + source + " lacks " + EmbeddedDatabases.describe(missing));
        }
        var names = SqlFiles.namesIn(copies.folder());
        return problems.isEmpty() && !names.isEmpty()
                ? new Copied(List.of(copies.folder() + " has " + EmbeddedDatabases.describe(names)))
                : Outcome.unless(problems);
    }
}
