package kontor.node.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import kontor.kernel.model.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Copies the data folder's store. */
@Command(
        name = "backup",
        description = {
            "Write a consistent snapshot of the store to a new file, whether or not the node is running.",
            "",
            "Run it on the machine that has the data folder. The copy is verified, and appears complete or not at all. To"
                    + " restore, put it into an empty folder as kontor.db and start a node there."
        },
        footer = {"", "Example: ./kontor backup /backups/kontor-$(date +%%F).db"})
final class BackupCommand extends BaseCommand {
    private static final int KIB = 1024;

    @Mixin
    private final FolderOptions folder = new FolderOptions();

    @Parameters(index = "0", paramLabel = "FILE", description = "The file to create; it must not exist.")
    private Path file = Path.of("");

    @Option(names = "--json", description = "Print a JSON object with file and bytes.")
    private boolean json;

    @Override
    int execute() {
        var config = folder.config();
        long bytes = config.store().backup(config.site(), file);
        var made = file.toAbsolutePath().normalize().toString();
        out().println(
                        json
                                ? Json.text(Json.object().put("file", made).put("bytes", bytes))
                                : made + ": " + Math.ceilDiv(bytes, KIB) + " KiB");
        var keys = config.personalKeys().keys();
        if (keys != null && Files.isDirectory(keys)) {
            err().println("personal data in it can be read only with the keys in " + keys.toAbsolutePath()
                    + ", which are not in the backup; see docs/personal-data.md");
        }
        return ExitCode.OK;
    }
}
