package kontor.node.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import kontor.kernel.model.Json;
import kontor.node.cli.terminal.MomentConverter;
import kontor.node.cli.terminal.Text;
import kontor.node.config.NodeConfig;
import kontor.node.ownership.EmptyStorage;
import kontor.node.restore.ArchiveRestoration;
import kontor.node.restore.BackupSource;
import kontor.node.restore.BackupSource.Destination;
import kontor.node.restore.BackupSource.Snapshot;
import kontor.node.restore.Restoration;
import kontor.node.restore.Restoration.OnDamage;
import kontor.node.restore.RestoreFolder;
import kontor.node.restore.RestoreProgress;
import kontor.node.restore.RestoredParts;
import kontor.node.restore.SnapshotRestoration;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.place.Place;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Restores a backup of any kind. */
@Command(
        name = "restore",
        description = {
            "Restore a continuous backup into an empty data folder, at its latest state or at an earlier time"
                    + " (point-in-time recovery).",
            "A snapshot file is also restored into an empty data folder, with FILE.files and FILE.sql.",
            "A cluster backup can be restored into any empty store, which you select with --data or --conf.",
            "",
            "The restored store is verified, and the backup is never modified. If a backup file is missing, truncated"
                    + " or altered, the command reports it together with the latest time that can still be restored."
        },
        footer = {
            "",
            "Examples:",
            "  ./kontor restore --from /backups/kontor --data data",
            "  ./kontor restore --from /backups/kontor-2026-11-29.db --data data",
            "  ./kontor restore --conf production.conf --at '2026-11-29 14:01 Europe/Berlin'"
        })
final class RestoreCommand extends BaseCommand {
    private static final String SNAPSHOT = "a snapshot";

    @Mixin
    private final FolderOptions folder = new FolderOptions();

    @Option(
            names = "--from",
            paramLabel = "DESTINATION",
            description =
                    "The backup to restore from: a folder, s3://BUCKET/PATH or a snapshot file. The default is backup.to.")
    private @Nullable String from;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            converter = MomentConverter.class,
            description =
                    "The time to restore to: 2026-11-29T14:01:00Z, '2026-11-29 14:01 Europe/Berlin', '14:01 UTC', or"
                            + " an age such as 15m. The default is the latest state.")
    private @Nullable Instant at;

    @Option(
            names = "--accept-damage",
            description =
                    "Keep the restored store even if it fails verification, for example because a history is damaged"
                            + " or a person's encryption key is missing.")
    private boolean acceptDamage;

    @Option(names = "--json", description = "Print a JSON object with data, moment, timeline, entities and problems.")
    private boolean json;

    @Override
    int execute() {
        var config = folder.config();
        var source = BackupSource.of(from, config).orElseThrow(() -> usage(Restoration.NO_PLACE));
        var empty = new EmptyStorage(config);
        try {
            int exit = switch (source) {
                case Destination(var place) -> restore(config, place);
                case Snapshot snapshot -> restore(config, snapshot);
            };
            empty.claim(line -> err().println(Text.plain(line)));
            return exit;
        } catch (IOException e) {
            throw new KontorException(
                    Code.FOLDER_UNUSABLE,
                    config.data().toAbsolutePath() + " cannot be used: " + e + "; check the disk and its free space",
                    e);
        }
    }

    private int restore(NodeConfig config, Place place) throws IOException {
        boolean archived = ArchiveRestoration.applies(config, place, at);
        if (archived && config.store().shared()) {
            return restoreShared(config, place);
        }
        var _ = Restoration.backupOf(config);
        return restoreFolder(
                config,
                Set.of(),
                "an archive",
                work -> archived
                        ? new ArchiveRestoration(config, place, work, onDamage(), progress()).restore(at)
                        : new Restoration(config, place, work, onDamage(), progress()).restore(at));
    }

    // A snapshot has no keys, so their folder may be in the data folder already.
    private int restore(NodeConfig config, Snapshot snapshot) throws IOException {
        var _ = Snapshot.readerOf(config);
        var keys = Optional.ofNullable(config.personalKeys().keys())
                .filter(Files::isDirectory)
                .flatMap(path -> RestoredParts.withinData(config, path))
                .map(path -> Set.of(path.getName(0).toString()));
        return restoreFolder(
                config,
                keys.orElse(Set.of()),
                SNAPSHOT,
                work -> new SnapshotRestoration(config, snapshot, work, onDamage(), progress()).restore(at));
    }

    private int restoreFolder(
            NodeConfig config, Set<String> kept, String origin, ScratchFolder.Work<Restoration.Result> restoration)
            throws IOException {
        var data = config.data().toAbsolutePath().normalize();
        try (var target = new RestoreFolder(data, kept)) {
            var result = restoration.in(target.work());
            requireAccepted(result, data + " is left empty; put back what is named above, or");
            target.complete(RestoredParts.folderIn(target.work()));
            print(data.toString(), result, origin);
            return ExitCode.OK;
        }
    }

    private RestoreProgress progress() {
        return new ShownRestore(err());
    }

    private int restoreShared(NodeConfig config, Place place) {
        var result = ScratchFolder.use(
                config, work -> new ArchiveRestoration(config, place, work, onDamage(), progress()).restore(at));
        requireAccepted(result, "no node starts on " + config.store().place() + "; drop it, and");
        print(config.store().place(), result, "an archive");
        return ExitCode.OK;
    }

    private OnDamage onDamage() {
        return acceptDamage ? OnDamage.ACCEPT : OnDamage.REFUSE;
    }

    private void requireAccepted(Restoration.Result result, String otherwise) {
        result.problems().forEach(problem -> err().println(Text.plain(problem)));
        if (!onDamage().accepts(result)) {
            throw new KontorException(
                    Code.BACKUP_DAMAGED,
                    "the store of " + result.restored().moment() + " fails its verification, and " + otherwise
                            + " restore an earlier moment with --at, or this one as it is with --accept-damage");
        }
    }

    private void print(String data, Restoration.Result result, String origin) {
        var restored = result.restored();
        out().println(
                        json
                                ? Json.text(Json.object()
                                        .put("data", data)
                                        .put("moment", restored.moment().toString())
                                        .put("timeline", restored.timeline())
                                        .put("entities", result.entities())
                                        .set("problems", Json.of(result.problems())))
                                : Text.plain(data) + " is restored to " + restored.moment() + " ("
                                        + (restored.timeline() == 0 ? origin : "timeline " + restored.timeline())
                                        + (restored.isNewest() && !origin.equals(SNAPSHOT) ? ", the newest state" : "")
                                        + "); " + result.verdict());
        result.remarks().forEach(remark -> (json ? err() : out()).println(Text.plain(remark)));
    }
}
