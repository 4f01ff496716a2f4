package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.Screen;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TextTable;
import kontor.node.cli.terminal.TimeFormat;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows what happened to an entity. */
@Command(
        name = "history",
        description = "Show every change of an entity in order, with what caused it.",
        footer = {"", "Example: ./kontor history Account ada@example.com"})
final class HistoryCommand extends ListingCommand {
    @Parameters(index = "0", paramLabel = "NOUN", description = "The noun (entity type), such as Account.")
    private String noun = "";

    @Parameters(index = "1", paramLabel = "ID", description = "The entity's id.")
    private String id = "";

    @Override
    int run(NodeClient client) {
        return list(client, ApiPath.entity(noun, id, "history"), "nothing has happened to it");
    }

    @Override
    void printPage(List<JsonNode> items) {
        var table = table(items);
        int width = Screen.width();
        if (table.fits(width)) {
            table.print(out(), width);
        } else {
            items.forEach(item -> HistoryView.lines(item, width).forEach(out()::println));
        }
    }

    @Override
    TextTable table(List<JsonNode> items) {
        var table = new TextTable("VERSION", "TIME (UTC)", "EVENT", "CHANGE", "CAUSE");
        for (var item : items) {
            table.row(
                    Text.of(item, "version"),
                    TimeFormat.exact(item.get("time")),
                    Text.of(item, "event"),
                    Text.members(item.get("change")),
                    cause(item.path("cause")));
        }
        return table;
    }

    /** {@code Customer.signup > saas.signup, step 0}, or the caller who made the write over HTTP. */
    static String cause(JsonNode cause) {
        if (!cause.isObject()) {
            return Text.NOTHING;
        }
        var by = cause.path("by").isTextual() ? " by " + Text.of(cause, "by") : "";
        var rule = cause.path("rule").isTextual() ? " > " + Text.of(cause, "rule") : "";
        var step = cause.path("step").isNumber() && !rule.isEmpty() ? ", step " + Text.of(cause, "step") : "";
        var decider = cause.path("decidedBy").isTextual() ? ", decided by " + Text.of(cause, "decidedBy") : "";
        return Text.of(cause, "type") + by + rule + step + decider;
    }
}
