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
            "List the emails, charges, webhooks, other external calls and revocations that happened after the restore point.",
            "",
            "The REPEATS column says why a call may be made again: because of an open run (cancel the run in ORIGIN"
                    + " to prevent it), a pending message or a schedule. The value 'back' marks a revocation that"
                    + " the restore has undone. Calls from the last second before a disk failure are not listed,"
                    + " because they never reached the backup."
        },
        footer = {"", "Example: ./kontor abandoned --all"})
final class AbandonedCommand extends ListingCommand {
    @Override
    int run(NodeClient client) {
        return list(
                client,
                ApiPath.of("abandoned"),
                "nothing to list: no external call or revocation is known after a restored time");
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
