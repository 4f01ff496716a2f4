package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.Text;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Pauses a rule, or lists the pauses. */
@Command(
        name = "pause",
        description = {
            "Pause a rule on all nodes, or list the rules that are or have been paused.",
            "",
            "Its messages are still accepted, and its runs stop before their next steps."
        },
        footer = {"", "Example: ./kontor pause --rule Shop.fulfil, then ./kontor resume --rule Shop.fulfil"})
final class PauseCommand extends NodeCommand {
    @Option(names = "--rule", paramLabel = "RULE", description = "The rule's full name.")
    private @Nullable String rule;

    @Override
    int run(NodeClient client) {
        if (rule == null) {
            client.get(ApiPath.of("rules", "pauses")).path("items").forEach(pause -> report(this, pause));
            err().println("Nothing was changed. To pause a rule, name it with --rule.");
        } else {
            report(this, client.post(ApiPath.of("rules", rule, "pause")));
        }
        return ExitCode.OK;
    }

    static void report(NodeCommand command, JsonNode pause) {
        var last = pause.at("/operations/0");
        if (command.json()) {
            command.printJson(pause);
        } else if (last.isMissingNode()) {
            command.out().println(Text.of(pause, "rule") + ": it was not paused");
        } else {
            command.out()
                    .println(Text.of(pause, "rule") + ": " + Text.of(last, "operation") + "d at " + Text.of(last, "at")
                            + (last.hasNonNull("by") ? " by " + Text.of(last, "by") : "")
                            + (pause.hasNonNull("rate") ? ", with " + Text.of(pause, "rate") + " runs a second" : ""));
        }
    }
}
