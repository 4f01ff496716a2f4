package kontor.node.cli;

import java.util.Map;
import java.util.TreeMap;
import kontor.kernel.model.Json;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Text;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Applies an operation to a selection of runs, as a job in the node. */
final class JobOptions {
    private static final int SAMPLE = 10;

    @Mixin
    private final SelectionOptions selection = new SelectionOptions();

    @Option(names = "--yes", description = "Start a job for all selected runs, and wait for its end.")
    private boolean yes;

    @Option(names = "--dry-run", description = "Only count the selected runs, and show a sample.")
    private boolean dryRun;

    @Option(names = "--rate", paramLabel = "N", description = "The most runs a second; 500 by default.")
    private @Nullable Integer rate;

    @Option(names = "--detach", description = "Do not wait for the job; ./kontor jobs shows its progress.")
    private boolean detach;

    boolean isGiven() {
        return !selection.isEmpty() || dryRun || detach || rate != null;
    }

    int run(NodeCommand command, NodeClient client, String operation) {
        if (selection.isEmpty()) {
            throw command.usage("which runs? Give a RUN, or select runs with options such as --rule and --state");
        }
        if (dryRun || !yes) {
            preview(command, client, operation);
            command.err()
                    .println("Nothing was changed. To start the job, repeat this with --yes"
                            + (dryRun ? " and without --dry-run." : "."));
            return dryRun ? ExitCode.OK : ExitCode.USAGE;
        }
        var job = client.post(
                selection.addTo(ApiPath.of("jobs")).with("operation", operation).with("rate", rate));
        command.err()
                .println("The job continues in the node if you leave. To stop it: ./kontor jobs " + Text.of(job, "id")
                        + " --stop");
        return JobsCommand.report(command, client, job, !detach);
    }

    private void preview(NodeCommand command, NodeClient client, String operation) {
        var progress = new Progress(command.err());
        var byRule = new TreeMap<String, Long>();
        var sample = Json.list();
        long count = 0;
        String cursor = null;
        do {
            var page = client.get(selection
                    .addTo(ApiPath.of("jobs", "preview"))
                    .with("operation", operation)
                    .with("cursor", cursor));
            for (var group : page.path("items")) {
                count += group.path("count").asLong();
                byRule.merge(Text.of(group, "rule"), group.path("count").asLong(), Long::sum);
                group.path("sample").valueStream().limit(SAMPLE - sample.size()).forEach(sample::add);
            }
            progress.update(count + " runs so far");
            cursor = page.path("cursor").textValue();
        } while (cursor != null);
        progress.clear();
        if (command.json()) {
            command.printJson(Json.of(Map.of("count", count, "rules", byRule, "sample", sample)));
            return;
        }
        command.out().println(count + (count == 1 ? " run is" : " runs are") + " selected");
        byRule.forEach((rule, runs) -> command.out().println("  " + runs + " of " + rule));
        if (count > 0) {
            command.print(RunsCommand.brief(sample));
        }
    }
}
