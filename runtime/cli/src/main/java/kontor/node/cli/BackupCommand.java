package kontor.node.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import kontor.kernel.model.Json;
import kontor.node.cli.Restoration.OnDamage;
import kontor.node.cli.terminal.MomentConverter;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TimeFormat;
import kontor.node.config.NodeConfig;
import kontor.node.move.CarriedFiles;
import kontor.sdk.spi.Code;
import kontor.store.content.FileCopies;
import kontor.store.place.Places;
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
            "For the embedded store, run this on the machine that has the data folder. The backup is a single file,"
                    + " which is verified and created atomically. To restore it, copy it into an empty folder as"
                    + " kontor.db and start a node there.",
            "",
            "A cluster is backed up while its nodes run, as an archive in a folder or at s3://BUCKET/PATH (backup.to"
                    + " by default). Requests are delayed briefly, but not refused.",
            "",
            "With --verify, the command tests a continuous or cluster backup: it restores the backup into the"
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
    private static final int KIB = 1024;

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

    @Option(names = "--verify", description = "Verify a continuous or cluster backup instead of writing a backup.")
    private boolean verify;

    @Option(
            names = "--from",
            paramLabel = "DESTINATION",
            description = "The backup destination to verify. The default is backup.to.")
    private @Nullable String from;

    @Option(
            names = "--newer-than",
            paramLabel = "TIME",
            converter = MomentConverter.class,
            description =
                    "With --verify, exit with 1 if the backup is older than this time, or than an age such as 1h.")
    private @Nullable Instant newerThan;

    @Option(
            names = "--json",
            description = "Print a JSON object with the fields file and bytes. For a cluster, the fields are archive,"
                    + " moment, bytes, nodes, heldMillis and dropped. With --verify, they are intact,"
                    + " moment, entities and problems.")
    private boolean json;

    @Override
    int execute() {
        if (verify) {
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
        return copy(folder.config(), Path.of(target));
    }

    private int archive(NodeConfig config) {
        var place = Restoration.place(target, config)
                .orElseThrow(() -> usage("name a folder or s3://BUCKET/PATH for the backup, or set backup.to"));
        out().println(new ArchiveBackup(config, place, err()).make(json));
        return ExitCode.OK;
    }

    private int rehearse(NodeConfig config) {
        var place =
                Restoration.place(from == null ? target : from, config).orElseThrow(() -> usage(Restoration.NO_PLACE));
        var result = ScratchFolder.use(
                config,
                scratch -> ArchiveRestoration.applies(config, place, null)
                        ? new ArchiveRestoration(config, place, scratch, OnDamage.REFUSE, err()).rehearse()
                        : new Restoration(config, place, scratch, OnDamage.REFUSE, err()).rehearse());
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

    private int copy(NodeConfig config, Path file) {
        long bytes = config.store().backup(config.site(), file);
        var made = file.toAbsolutePath().normalize().toString();
        copyFiles(config, Path.of(made + ".files"));
        out().println(
                        json
                                ? Json.text(Json.object().put("file", made).put("bytes", bytes))
                                : made + ": " + Math.ceilDiv(bytes, KIB) + " KiB");
        var settings = config.personalKeys();
        var keys = settings.storage().orElse(null);
        if (keys != null && (settings.keys() == null || Files.isDirectory(settings.keys()))) {
            err().println("personal data in it can be read only with the keys in " + keys.address()
                    + ", which are not in the backup; see docs/personal-data.md");
        }
        return ExitCode.OK;
    }

    // After the snapshot, so that every file to which it refers is there.
    private void copyFiles(NodeConfig config, Path beside) {
        new FileCopies(CarriedFiles.placeOf(config), Places.folder(beside), beside.resolveSibling(".")).copyMissing();
        if (Files.exists(beside)) {
            err().println("the stored files are in " + beside + "; restore that folder as " + FileCopies.FOLDER
                    + ", beside kontor.db");
        }
    }
}
