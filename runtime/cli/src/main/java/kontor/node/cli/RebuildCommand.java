package kontor.node.cli;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import kontor.connectors.ai.MiniLm;
import kontor.kernel.model.Json;
import kontor.kernel.port.Meters;
import kontor.node.Businesses;
import kontor.node.OpenStore;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Text;
import kontor.node.release.Candidate;
import kontor.store.personal.PersonalStore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Rebuilds the rows of a noun from its events. */
@Command(
        name = "rebuild",
        description = {
            "Rebuild the rows of a noun from its entities' events, using the current code.",
            "",
            "Also computes the embeddings that semantic search lacks. The node must be stopped; on PostgreSQL or"
                    + " Cassandra, nodes may keep running. Events are not changed, and the command is safe to repeat."
        },
        footer = {"", "Example: ./kontor rebuild Account"})
final class RebuildCommand extends BaseCommand {
    @Mixin
    private final FolderOptions folder = new FolderOptions();

    @Parameters(index = "0", paramLabel = "NOUN", description = "The noun (entity type), such as Account.")
    private String noun = "";

    @Option(names = "--json", description = "Print a JSON object with noun, rows and embedded.")
    private boolean json;

    @Override
    int execute() {
        var config = folder.config();
        var candidate = new Candidate(Businesses.load(config.businesses()));
        var progress = new Progress(err());
        try (var store = PersonalStore.ofCommand(OpenStore.withoutNouns(config, Meters.NONE), config.personalKeys())) {
            var model = candidate.modelIn(store);
            store.adopt(model);
            long rows = await(store.rebuild(noun, row -> progress.update(Text.count(row, "row"))));
            var known = model.noun(noun);
            long texts = known == null ? 0 : new EmbeddingBackfill(store, known, new MiniLm()).run(progress);
            progress.done(summary(rows, texts));
            if (json) {
                out().println(Json.text(report(rows, texts)));
            }
        }
        return ExitCode.OK;
    }

    private ObjectNode report(long rows, long texts) {
        return Json.object().put("noun", noun).put("rows", rows).put("embedded", texts);
    }

    private String summary(long rows, long texts) {
        return Text.count(rows, "row") + " of " + Text.plain(noun) + " rebuilt"
                + (texts == 0 ? "" : ", " + Text.count(texts, "text") + " embedded");
    }
}
