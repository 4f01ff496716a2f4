package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import kontor.kernel.model.Json;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.Screen;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TextTable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command that calls a running node. */
abstract class NodeCommand extends BaseCommand {
    private static final String URL = "http://127.0.0.1:8080";

    @Option(
            names = "--url",
            order = 90,
            paramLabel = "URL",
            description = "The node's URL; by default KONTOR_URL, or else " + URL + ".")
    private @Nullable String url;

    @Option(
            names = "--key",
            order = 91,
            paramLabel = "KEY",
            description = "The API key, if the node requires one. Prefer KONTOR_KEY, because other users of this"
                    + " machine can see command-line arguments.")
    private @Nullable String key;

    @Option(
            names = "--json",
            order = 92,
            description = "Print the node's JSON instead of a table; lists have one item per line.")
    private boolean json;

    final boolean hasUrl() {
        return url != null;
    }

    /** Returns whether the options select the store itself instead of a node. Naming both is wrong usage. */
    final boolean usesStore(FolderOptions folder) {
        if (hasUrl() && folder.hasData()) {
            throw usage("--url and --data name two stores; give one of them");
        }
        return !hasUrl() && (folder.hasData() || folder.hasConf());
    }

    final boolean json() {
        return json;
    }

    @Override
    final int execute() {
        try (var client = new NodeClient(url(), key())) {
            return run(client);
        }
    }

    /** Runs the command against a node and returns its exit code. */
    abstract int run(NodeClient client);

    private String url() {
        var environment = System.getenv("KONTOR_URL");
        var given = url != null ? url : environment == null || environment.isBlank() ? URL : environment.strip();
        var full = given.contains("://") ? given : "http://" + given;
        try {
            var uri = new URI(full);
            var scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
            var plain = (scheme.equals("http") || scheme.equals("https"))
                    && uri.getHost() != null
                    && uri.getRawUserInfo() == null
                    && uri.getRawQuery() == null
                    && uri.getRawFragment() == null;
            if (plain) {
                return full.replaceFirst("/+$", "");
            }
        } catch (URISyntaxException e) {
            // Reported below.
        }
        throw usage("the URL of the node is '" + Text.plain(given) + "'; expected one such as " + URL);
    }

    // The error message must not contain the key.
    private @Nullable String key() {
        var given = key != null ? key : System.getenv("KONTOR_KEY");
        if (given == null || given.isBlank()) {
            return null;
        }
        var stripped = given.strip();
        if (!stripped.chars().allMatch(character -> character > ' ' && character < 127)) {
            throw usage("the key contains invalid characters; is it quoted as a whole?");
        }
        return stripped;
    }

    /** Prints JSON on one line. */
    final void printJson(JsonNode json) {
        out().println(Json.text(json));
    }

    final void print(TextTable table) {
        table.print(out(), Screen.width());
    }
}
