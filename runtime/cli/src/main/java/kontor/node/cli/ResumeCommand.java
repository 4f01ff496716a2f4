package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import kontor.kernel.model.Json;
import kontor.kernel.port.Meters;
import kontor.node.OpenStore;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.restore.StoredPause;
import kontor.pekko.PekkoNode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Ends the pause of a node. */
@Command(
        name = "resume",
        description = {
            "Resume rules, schedules and deliveries on a paused node and on all other nodes of its cluster. With --rule, resume that rule.",
            "",
            "After a restore, review ./kontor abandoned first. With --data or --conf, the command works directly on"
                    + " the store of a stopped node or of a cluster. It is safe to repeat."
        },
        footer = {"", "Example: ./kontor resume"})
final class ResumeCommand extends NodeCommand {
    @Mixin
    private final FolderOptions folder = new FolderOptions();

    @Option(names = "--rule", paramLabel = "RULE", description = "Resume this rule, and not the node.")
    private @Nullable String rule;

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "With --rule: the most held runs that continue in a second.")
    private @Nullable Integer rate;

    @Override
    int run(NodeClient client) {
        if (rule == null ? rate != null : usesStore(folder)) {
            throw usage("--rate needs --rule, and --rule needs a running node instead of --data or --conf");
        }
        if (rule != null) {
            PauseCommand.report(
                    this, client.post(ApiPath.of("rules", rule, "resume").with("rate", rate)));
            return ExitCode.OK;
        }
        var state = usesStore(folder) ? inStore() : client.post(ApiPath.of("resume"));
        if (json()) {
            printJson(state);
        } else {
            out().println(
                            state.hasNonNull("since")
                                    ? "resumed at " + state.get("since").asText()
                                    : "it was not paused");
        }
        return ExitCode.OK;
    }

    private JsonNode inStore() {
        var config = folder.config();
        if (!config.store().exists(config.site())) {
            throw usage("there is no store in " + config.data().toAbsolutePath() + "; name its folder with --data");
        }
        try (var store = OpenStore.withoutNouns(config, Meters.NONE)) {
            return Json.of(new StoredPause(store, PekkoNode.CLOCK).resume(null));
        }
    }
}
