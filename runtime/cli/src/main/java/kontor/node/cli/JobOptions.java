package kontor.node.cli;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import kontor.kernel.model.Json;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.client.Paging;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Text;
import picocli.CommandLine.Mixin;

/** Applies an operation to a selection of runs, as a job in the node. */
final class JobOptions {
    private static final int SAMPLE = 10;

    @Mixin
    private final SelectionOptions selection = new SelectionOptions();

    @Mixin
    private final JobStart start = new JobStart();

    boolean isGiven() {
        return !selection.isEmpty() || start.isGiven();
    }

    int run(NodeCommand command, NodeClient client, String operation, UnaryOperator<ApiPath> confirmed) {
        var request = confirmed.apply(selection.addTo(ApiPath.of("jobs")).with("operation", operation));
        if (selection.isEmpty()) {
            throw command.usage("which runs? Give a RUN, or select runs with options such as --rule and --state");
        }
        if (!start.consent.isGiven()) {
            preview(command, client, operation);
        }
        return start.run(command, client, request);
    }

    private void preview(NodeCommand command, NodeClient client, String operation) {
        var progress = new Progress(command.err());
        var byRule = new TreeMap<String, Long>();
        var sample = Json.list();
        var counted = new AtomicLong();
        Paging.everyAnswer(
                client, selection.addTo(ApiPath.of("jobs", "preview")).with("operation", operation), page -> {
                    for (var group : page.path("items")) {
                        counted.addAndGet(group.path("count").asLong());
                        byRule.merge(Text.of(group, "rule"), group.path("count").asLong(), Long::sum);
                        group.path("sample")
                                .valueStream()
                                .limit(SAMPLE - sample.size())
                                .forEach(sample::add);
                    }
                    progress.update(counted + " runs so far");
                });
        long count = counted.get();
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
        if (operation.equals("retry") || operation.equals("newest")) {
            sample.forEach(run -> printEarlierEffects(command, client, Text.of(run, "id")));
        }
    }

    private static void printEarlierEffects(NodeCommand command, NodeClient client, String run) {
        var lines = RunsCommand.onRetry(client.get(ApiPath.of("runs", run)));
        if (!lines.isEmpty()) {
            command.out().println("Run " + run + " was compensated, so its retry starts again from the top.");
            lines.forEach((title, effects) -> command.out().println("  " + title + ": " + effects));
        }
    }
}
