package kontor.node.cli;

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
        }
        return ExitCode.OK;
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
            description = "Cancel a run at its next step, or dismiss a failed one; completed steps stay in effect.",
            footer = {"", "Example: ./kontor runs --state sleeping, then ./kontor cancel RUN"})
    static final class Cancel extends RunOperation {
        Cancel() {
            super("cancel");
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
