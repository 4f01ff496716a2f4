package kontor.node.cli;

import java.nio.file.Path;
import java.time.Instant;
import kontor.kernel.model.Json;
import kontor.node.cli.terminal.MomentConverter;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TimeFormat;
import kontor.node.config.NodeConfig;
import kontor.node.restore.ArchiveRestoration;
import kontor.node.restore.BackupSource;
import kontor.node.restore.BackupSource.Destination;
import kontor.node.restore.BackupSource.Snapshot;
import kontor.node.restore.Restoration;
import kontor.node.restore.Restoration.OnDamage;
import kontor.node.restore.SnapshotRestoration;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Copies a node's or a cluster's store, or rehearses a restore. */
@Command(
        name = "backup",
        description = {
            "Write a consistent backup of the store, whether or not the node is running.",
            "",
            "For the embedded store, run this on the machine that has the data folder. The backup is a snapshot file,"
                    + " which is verified and created atomically, with the stored files in FILE.files and the embedded"
                    + " databases of api.sql in FILE.sql. Restore it with ./kontor restore --from FILE.",
            "",
            "A cluster is backed up while its nodes run, as an archive in a folder or at s3://BUCKET/PATH (backup.to"
                    + " by default). Requests are delayed briefly, but not refused.",
            "",
            "Exits with 1 if the backup is incomplete, for example because stored files were not found.",
            "",
            "With --verify, the command tests a backup of any kind: it restores the backup into the"
                    + " temporary folder and reads all of its older files. Exits with 1 if it finds a problem."
        },
        footer = {
            "",
            "Examples:",
            "  ./kontor backup /backups/kontor-$(date +%%F).db",
            "  ./kontor backup s3://backups/kontor --conf cluster.conf",
            "  ./kontor backup --verify --conf production.conf"
        })
final class BackupCommand extends BaseCommand {
    @Mixin
    private final FolderOptions folder = new FolderOptions();

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description =
                    "The file to create, which must not exist. For a cluster, this is the backup destination. With"
                            + " --verify, it means the same as --from.")
    private @Nullable String target;

    @Option(names = "--verify", description = "Verify a backup instead of writing one.")
    private boolean verify;

    @Option(
            names = "--from",
            paramLabel = "DESTINATION",
            description = "The backup destination or snapshot file to verify. The default is backup.to.")
    private @Nullable String from;

    @Option(
            names = "--newer-than",
            paramLabel = "TIME",
            converter = MomentConverter.class,
            description =
                    "With --verify, exit with 1 if the backup is older than this time, or than an age such as 1h.")
    private @Nullable Instant newerThan;

    @Option(
            names = "--accept-damage",
            description = "Exit with 0 and delete old archives even if the backup is incomplete. Use it only while the"
                    + " store has files whose content is lost for good.")
    private boolean acceptDamage;

    @Option(
            names = "--json",
            description =
                    "Print a JSON object with the fields file, bytes and problems. For a cluster, the fields are archive,"
                            + " moment, bytes, nodes, heldMillis, dropped and problems. With --verify, they are intact,"
                            + " moment, entities and problems.")
    private boolean json;

    @Override
    int execute() {
        if (verify) {
            if (acceptDamage) {
                throw usage("--accept-damage cannot be combined with --verify");
            }
            return rehearse(folder.config());
        }
        if (newerThan != null) {
            throw usage("--newer-than needs --verify");
        }
        if (from == null) {
            var config = folder.config();
            // A name that was meant for a file is refused, rather than taken for a folder.
            if (config.store().shared() && (target == null || !target.endsWith(".db"))) {
                return archive(config);
            }
        }
        if (target == null || from != null) {
            throw usage(from != null ? "--from needs --verify" : "Missing required parameter: 'FILE'; or --verify");
        }
        var snapshot = new Snapshot(Path.of(target).toAbsolutePath().normalize());
        return report(new SnapshotBackup(folder.config(), snapshot).make(json));
    }

    private int archive(NodeConfig config) {
        var place = Restoration.place(target, config)
                .orElseThrow(() -> usage("name a folder or s3://BUCKET/PATH for the backup, or set backup.to"));
        return report(new ArchiveBackup(config, place, acceptDamage, err()).make(json));
    }

    private int report(MadeBackup backup) {
        var parts = backup.parts();
        out().println(backup.line());
        parts.notes().forEach(note -> err().println(Text.plain(note)));
        parts.problems().forEach(problem -> err().println(Text.plain(problem)));
        if (parts.isComplete() || acceptDamage) {
            return ExitCode.OK;
        }
        err().println(Code.BACKUP_INCOMPLETE + " the backup lacks what is named above, and no older backup was deleted;"
                + " run the command with the nodes' configuration, on a machine that has their folders");
        return ExitCode.REFUSED;
    }

    private int rehearse(NodeConfig config) {
        var source =
                BackupSource.of(from == null ? target : from, config).orElseThrow(() -> usage(Restoration.NO_PLACE));
        var progress = new ShownRestore(err());
        var result = ScratchFolder.use(config, scratch -> switch (source) {
            case Snapshot snapshot ->
                new SnapshotRestoration(config, snapshot, scratch, OnDamage.REFUSE, progress).rehearse();
            case Destination(var place) ->
                ArchiveRestoration.applies(config, place, null)
                        ? new ArchiveRestoration(config, place, scratch, OnDamage.REFUSE, progress).rehearse()
                        : new Restoration(config, place, scratch, OnDamage.REFUSE, progress).rehearse();
        });
        var problems = result.problems();
        var moment = result.restored().moment();
        var isStale = newerThan != null && moment.isBefore(newerThan);
        if (json) {
            out().println(Json.text(Json.object()
                    .put("intact", problems.isEmpty())
                    .put("moment", moment.toString())
                    .put("entities", result.entities())
                    .set("problems", Json.of(problems))));
        } else if (problems.isEmpty()) {
            out().println("the backup restores to " + moment + " (" + TimeFormat.relative(moment, Instant.now()) + "); "
                    + result.verdict());
        } else {
            problems.forEach(problem -> out().println(Code.BACKUP_DAMAGED + " " + Text.plain(problem)));
            out().println("the last moment that can be reached is " + moment);
        }
        result.remarks().forEach(remark -> err().println(Text.plain(remark)));
        if (isStale) {
            err().println(Code.BACKUP_BEHIND + " the backup ends at " + moment + ", and should reach " + newerThan
                    + "; check that it is still being written");
        }
        return problems.isEmpty() && !isStale ? ExitCode.OK : ExitCode.REFUSED;
    }
}
