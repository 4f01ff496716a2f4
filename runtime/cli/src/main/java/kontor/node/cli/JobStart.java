package kontor.node.cli;

import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.Text;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options with which a job is started and followed. */
final class JobStart {
    @Mixin
    final Consent consent = new Consent();

    @Option(names = "--rate", paramLabel = "N", description = "The most runs or entities a second; 500 by default.")
    private @Nullable Integer rate;

    @Option(names = "--detach", description = "Do not wait for the job; ./kontor jobs shows its progress.")
    private boolean detach;

    boolean isGiven() {
        return consent.isDryRun() || detach || rate != null;
    }

    /** Returns the exit code. */
    int run(NodeCommand command, NodeClient client, ApiPath request) {
        command.out().flush();
        if (!consent.isGiven()) {
            return consent.withheld(command);
        }
        var job = client.post(request.with("rate", rate));
        command.err()
                .println("The job continues in the node if you leave. To stop it: ./kontor jobs " + Text.of(job, "id")
                        + " --stop");
        return JobsCommand.report(command, client, job, !detach);
    }
}
