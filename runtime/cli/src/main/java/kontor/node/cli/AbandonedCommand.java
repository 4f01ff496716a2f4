package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Collectors;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.TextTable;
import kontor.node.cli.terminal.TimeFormat;
import picocli.CommandLine.Command;

/** Lists the calls and withdrawals of the timeline that a restore has left. */
@Command(
        name = "abandoned",
        description = {
            "List the mails, charges, webhooks and other calls after the moment that the store was restored to, and what"
                    + " was withdrawn.",
            "",
            "REPEATS says why one may happen again: run (cancel the origin), message, schedule; back means that a"
                    + " withdrawal is undone. The last second before a disk died cannot be in the list."
        },
        footer = {"", "Example: ./kontor abandoned --all"})
final class AbandonedCommand extends ListingCommand {
    @Override
    int run(NodeClient client) {
        return list(client, ApiPath.of("abandoned"), "no restore has left anything to list");
    }

    @Override
    TextTable table(List<JsonNode> items) {
        var table = new TextTable("TIME", "KIND", "TARGET", "OUTCOME", "REPEATS", "ORIGIN", "RULE", "STATE", "DETAILS")
                .neverTruncate("ORIGIN");
        for (var item : items) {
            var origin = item.path("origin");
            table.row(
                    TimeFormat.exact(item.get("time")),
                    item.path("kind").asText(),
                    item.path("target").asText(),
                    item.path("outcome").asText(),
                    item.path("repeats").asText(),
                    origin.path("run").asText(""),
                    origin.path("rule").asText(""),
                    origin.path("state").asText(""),
                    item.path("details")
                            .propertyStream()
                            .map(member ->
                                    member.getKey() + "=" + member.getValue().asText())
                            .collect(Collectors.joining(" ")));
        }
        return table;
    }
}
