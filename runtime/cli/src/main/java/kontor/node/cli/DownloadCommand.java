package kontor.node.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import kontor.kernel.file.NewFile;
import kontor.kernel.model.Json;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.Text;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Saves a stored file. */
@Command(
        name = "download",
        description = "Download a stored file. The local file is created atomically and never overwrites another.",
        footer = {"", "Example: ./kontor download file_3f1c0d5e7a9b4c2d8e6f0a1b2c3d4e5f invoice.pdf"})
final class DownloadCommand extends NodeCommand {
    @Parameters(index = "0", paramLabel = "ID", description = "The file's id.")
    private String id = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description = "The file to create. The default is the stored name, in the current folder.")
    private @Nullable Path target;

    @Override
    int run(NodeClient client) {
        var about = client.get(ApiPath.of("files", id, "about"));
        // The name is somebody's text, and must not create a file that a shell or a tool reads by itself.
        var file = target == null
                ? Path.of(NewFile.saved(about.path("name").asText()).replaceAll("^[.-]|:", "_"))
                : target;
        if (Files.exists(file)) {
            throw usage(Text.plain(file.toString()) + " exists; name another file");
        }
        try {
            save(client, file);
        } catch (IOException e) {
            throw new KontorException(Code.FILE_CUT_OFF, Text.plain(file + " is not saved: " + e), e);
        }
        out().println(json() ? Json.text(about) : Text.plain(file.toString()));
        return ExitCode.OK;
    }

    private void save(NodeClient client, Path file) throws IOException {
        var part = file.resolveSibling("." + UUID.randomUUID() + ".part");
        try (var content = client.stream(ApiPath.of("files", id), Map.of())) {
            Files.copy(content, part);
            Files.move(part, file);
        } finally {
            Files.deleteIfExists(part);
        }
    }
}
