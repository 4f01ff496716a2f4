package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.client.Paging;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TextTable;
import picocli.CommandLine.Mixin;

/** A command that prints a list, as JSON lines or as a table. */
abstract class ListingCommand extends NodeCommand {
    @Mixin
    private final Paging paging = new Paging();

    final Paging paging() {
        return paging;
    }

    /** Prints the items at the address, or the given message if there are none. */
    final int list(NodeClient client, ApiPath address, String nothing) {
        var seen = new long[1];
        String more;
        try {
            more = paging.each(client, address, items -> {
                seen[0] += items.size();
                show(items);
            });
        } catch (IllegalArgumentException e) {
            throw usage(String.valueOf(e.getMessage()));
        }
        out().flush();
        if (seen[0] == 0 && !json()) {
            err().println(nothing);
        } else if (more != null) {
            err().println("more: --all, or --cursor '" + Text.plain(more) + "'");
        }
        return ExitCode.OK;
    }

    private void show(List<JsonNode> items) {
        if (json()) {
            items.forEach(this::printJson);
        } else if (!items.isEmpty()) {
            printPage(items);
        }
    }

    void printPage(List<JsonNode> items) {
        print(table(items));
    }

    /** Formats one page of items. */
    abstract TextTable table(List<JsonNode> items);
}
