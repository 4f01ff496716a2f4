package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TextTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Compares an entity with its history. */
@Command(
        name = "replay",
        description = {
            "Replay an entity's history with the current code, and compare the result with its stored and live state.",
            "",
            "Nothing is changed. Exits with 1 if something differs."
        },
        footer = {"", "Example: ./kontor replay Account ada@example.com"})
final class ReplayCommand extends NodeCommand {
    @Parameters(index = "0", paramLabel = "NOUN", description = "The noun (entity type), such as Account.")
    private String noun = "";

    @Parameters(index = "1", paramLabel = "ID", description = "The entity's id.")
    private String id = "";

    @Override
    int run(NodeClient client) {
        var report = client.post(ApiPath.entity(noun, id, "replay"));
        var matches = report.path("matches").asBoolean();
        if (json()) {
            printJson(report);
        } else {
            show(report, matches);
        }
        return matches ? ExitCode.OK : ExitCode.REFUSED;
    }

    private void show(JsonNode report, boolean matches) {
        var events = Text.count(report.path("events").asLong(), "event");
        out().println(Text.plain(noun) + " " + Text.plain(id) + ": " + events + " folded to version "
                + Text.of(report, "version") + ", " + (matches ? "the same as what is stored" : "not what is stored:"));
        if (!matches) {
            var table = new TextTable("FIELD", "STORED", "REPLAYED");
            report.path("diff")
                    .forEach(entry ->
                            table.row(Text.of(entry, "field"), Text.of(entry, "stored"), Text.of(entry, "replayed")));
            print(table);
            out().flush();
            err().println("./kontor rebuild " + Text.plain(noun) + " rebuilds the rows; stop the node first");
        }
    }
}
