package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TextTable;
import kontor.node.cli.terminal.TimeFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows one entity. */
@Command(
        name = "get",
        description = "Show the current or an earlier state of an entity.",
        footer = {
            "",
            "Examples:",
            "  ./kontor get Account ada@example.com",
            "  ./kontor get Account ada@example.com --version 1",
            "  ./kontor get Account ada@example.com --at 2026-11-01T00:00:00Z"
        })
final class GetCommand extends NodeCommand {
    @Parameters(index = "0", paramLabel = "NOUN", description = "The noun (entity type), such as Account.")
    private String noun = "";

    @Parameters(index = "1", paramLabel = "ID", description = "The entity's id.")
    private String id = "";

    @Option(names = "--version", paramLabel = "N", description = "Show the state at this version.")
    private @Nullable Long version;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            converter = TimeFormat.Converter.class,
            description = "Show the state at this time: 2026-11-01T00:00:00Z, 2026-11-01, or an age such as 2h.")
    private @Nullable Instant at;

    @Override
    int run(NodeClient client) {
        if (version != null && at != null) {
            throw usage("--version and --at are both given; give one of the two");
        }
        var row = client.get(ApiPath.entity(noun, id).with("version", version).with("at", at));
        if (json()) {
            printJson(row);
        } else {
            show(row, Instant.now());
        }
        return ExitCode.OK;
    }

    private void show(JsonNode row, Instant now) {
        out().println(Text.plain(noun) + " " + Text.of(row, "id"));
        print(new TextTable("", "")
                .row("version", Text.of(row, "version"))
                .row("created", TimeFormat.both(row.get("createdAt"), now))
                .row("updated", TimeFormat.both(row.get("updatedAt"), now)));
        out().println();
        print(fields("VALUE", row.path("state"), now));
        if (row.has("asWritten")) {
            out().println();
            print(fields("AS IT WAS WRITTEN", row.get("asWritten"), now));
        }
    }

    private static TextTable fields(String heading, JsonNode values, Instant now) {
        var table = new TextTable("FIELD", heading);
        values.properties()
                .forEach(field -> table.row(Text.plain(field.getKey()), TimeFormat.both(field.getValue(), now)));
        return table;
    }
}
