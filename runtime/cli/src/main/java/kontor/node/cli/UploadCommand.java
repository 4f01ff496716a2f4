package kontor.node.cli;

import java.io.FileNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import kontor.kernel.model.Json;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.Text;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Stores a file. */
@Command(
        name = "upload",
        description = "Upload a file and print its id, which messages and entities can then refer to.",
        footer = {"", "Example: ./kontor upload roof.jpg"})
final class UploadCommand extends NodeCommand {
    @Parameters(index = "0", paramLabel = "FILE", description = "The file to store.")
    private Path file = Path.of("");

    @Option(names = "--name", paramLabel = "NAME", description = "The name to store. The default is the name of FILE.")
    private @Nullable String name;

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            description = "The media type. By default, the node detects it from the content and the name.")
    private String type = "application/octet-stream";

    @Override
    int run(NodeClient client) {
        if (!type.matches("[ -~]+")) {
            throw usage("--type is not a media type; expected one such as application/pdf");
        }
        if (!Files.isRegularFile(file)) {
            throw usage("there is no file " + Text.plain(file.toString()));
        }
        try {
            var stored = client.upload(
                    ApiPath.of("files").with("name", name == null ? file.getFileName() : name), file, type);
            out().println(
                            json()
                                    ? Json.text(stored)
                                    : Text.plain(stored.path("id").asText()));
            return ExitCode.OK;
        } catch (FileNotFoundException e) {
            throw usage(Text.plain(file.toString()) + " cannot be read");
        }
    }
}
