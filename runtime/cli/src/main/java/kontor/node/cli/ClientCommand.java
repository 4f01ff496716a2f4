package kontor.node.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.model.Json;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.Text;
import kontor.node.typescript.ClientPackage;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes a client for the business of a node. */
@Command(
        name = "client",
        description = {
            "Write a typed TypeScript client for the node's business.",
            "",
            "It works in browsers and Node.js, and has no dependencies. Run the command again after the nouns, verbs or policies have changed."
        },
        footer = {
            "",
            "Examples:",
            "  ./kontor client --typescript src/kontor-client",
            "  ./kontor client --typescript src/kontor-client --role customer"
        })
final class ClientCommand extends NodeCommand {
    @Option(names = "--typescript", required = true, paramLabel = "FOLDER", description = "The folder of the package.")
    private Path folder = Path.of("");

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            split = ",",
            description =
                    "Only what this role may use; 'anyone' is a visitor without a token. By default, all that your key may use.")
    private List<String> roles = new ArrayList<>();

    @Override
    int run(NodeClient client) {
        if (roles.stream().anyMatch(String::isBlank) || folder.toString().isBlank()) {
            throw usage("the folder or a role is empty; is a variable unset?");
        }
        var layouts = client.get(ApiPath.of("layouts").with("role", String.join(",", roles)));
        int nouns = layouts.path("nouns").size();
        int verbs = layouts.path("verbs").size();
        if (nouns + verbs == 0) {
            throw new KontorException(
                    Code.CLIENT_NOT_WRITTEN,
                    "this role or key may use no noun and no verb; give it a policy or a permission");
        }
        try {
            ClientPackage.write(layouts, folder);
        } catch (IOException e) {
            throw new KontorException(
                    Code.CLIENT_NOT_WRITTEN,
                    "the client cannot be written to " + folder + " (" + e + "); name a writable folder",
                    e);
        }
        if (json()) {
            printJson(Json.object()
                    .put("folder", folder.toString())
                    .put("nouns", nouns)
                    .put("verbs", verbs));
        } else {
            out().println("wrote a client for " + Text.count(nouns, "noun") + " and " + Text.count(verbs, "verb")
                    + " to " + folder);
        }
        return ExitCode.OK;
    }
}
