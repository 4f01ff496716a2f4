package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.Text;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that applies an operation to one run. */
abstract class RunOperation extends NodeCommand {
    private final String word;

    @Parameters(index = "0", paramLabel = "RUN", description = "The run's id; ./kontor runs lists them.")
    private String id = "";

    private RunOperation(String word) {
        this.word = word;
    }

    @Override
    final int run(NodeClient client) {
        var answer = client.post(with(ApiPath.of("runs", id, word)));
        if (json()) {
            printJson(answer);
        } else {
            out().println("run " + Text.of(answer, "id") + " is now " + Text.of(answer, "state"));
            printEffects(answer.path("inEffect"));
        }
        return ExitCode.OK;
    }

    private void printEffects(JsonNode left) {
        if (left.isMissingNode()) {
            return;
        }
        out().println("These steps stay in effect:");
        for (var step : left.path("steps")) {
            out().println("  " + Text.of(step, "index") + " " + Text.of(step, "kind") + " " + Text.of(step, "target"));
        }
        int more = left.path("count").asInt() - left.path("steps").size();
        if (more > 0) {
            out().println("  and " + more + " more");
        }
        if (left.path("undos").asInt() > 0) {
            out().println("Its undo blocks have not been executed. To execute them: ./kontor cancel " + id + " --undo");
        }
    }

    /** Adds the operation's options. */
    ApiPath with(ApiPath address) {
        return address;
    }

    /** Retries a failed run. */
    @Command(
            name = "retry",
            description = "Retry a failed run from the step that failed; completed steps are not repeated.",
            footer = {"", "Example: ./kontor runs --state failed, then ./kontor retry RUN"})
    static final class Retry extends RunOperation {
        @Option(
                names = "--newest",
                description =
                        "Move the run to the newest code even if its recorded steps had other values; a sleeping run keeps sleeping.")
        private boolean newest;

        Retry() {
            super("retry");
        }

        @Override
        ApiPath with(ApiPath address) {
            return newest ? address.with("newest", "true") : address;
        }
    }

    /** Cancels a run. */
    @Command(
            name = "cancel",
            description =
                    "Cancel a run at its next step, or dismiss a failed one; completed steps stay in effect unless you pass --undo.",
            footer = {"", "Example: ./kontor runs --state sleeping, then ./kontor cancel RUN"})
    static final class Cancel extends RunOperation {
        @Option(
                names = "--undo",
                description = "Also execute the run's undo blocks (compensations), even after an earlier cancel.")
        private boolean undo;

        Cancel() {
            super("cancel");
        }

        @Override
        ApiPath with(ApiPath address) {
            return undo ? address.with("undo", "true") : address;
        }
    }

    /** Wakes a run. */
    @Command(
            name = "wake",
            description = "Wake a sleeping or retrying run immediately.",
            footer = {"", "Example: ./kontor runs --state sleeping, then ./kontor wake RUN"})
    static final class Wake extends RunOperation {
        Wake() {
            super("wake");
        }
    }
}
