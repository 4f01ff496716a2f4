package kontor.node.cli;

import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes entities with their histories. */
@Command(
        name = "purge",
        description = {
            "Delete entities with their histories, unique values, vectors and files. This cannot be undone.",
            "",
            "It includes the entities that were deleted before, and starts no rule."
        },
        footer = {"", "Example: ./kontor purge Loan --where '{\"merchant\":\"bikes\"}' --dry-run"})
final class PurgeCommand extends NodeCommand {
    @Parameters(index = "0", paramLabel = "NOUN", description = "The noun.")
    private String noun = "";

    @Option(names = "--where", paramLabel = "JSON", description = "The condition, as for ./kontor list.")
    private @Nullable String where;

    @Option(names = "--all", description = "Purge every entity of the noun.")
    private boolean all;

    @Option(names = "--cancel-runs", description = "Cancel the open and failed runs about each entity first.")
    private boolean cancelsRuns;

    @Mixin
    private final JobStart start = new JobStart();

    @Override
    int run(NodeClient client) {
        var rows = ApiPath.of("purge", noun).with("where", where).with("all", all);
        Deletions.show(
                this,
                client,
                rows,
                "entities of " + noun + " are selected",
                cancelsRuns
                        ? "The purge cancels them."
                        : "They will not find their entities; --cancel-runs cancels them.");
        return start.run(this, client, rows.with("cancelRuns", cancelsRuns));
    }
}
