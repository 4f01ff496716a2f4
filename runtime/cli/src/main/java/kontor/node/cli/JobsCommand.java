package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import kontor.kernel.model.Json;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.client.NodeUnreachableException;
import kontor.node.cli.client.Paging;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TextTable;
import kontor.node.cli.terminal.TimeFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists, follows and stops the operations on selections of runs. */
@Command(
        name = "jobs",
        description = {
            "List the jobs that retry, cancel or wake many runs or purge entities, or show one with what it has skipped.",
            "",
            "With --follow, waits until the job ends, and exits with 1 if it was stopped or has skipped a run."
        },
        footer = {"", "Example: ./kontor jobs, then ./kontor jobs JOB --stop"})
final class JobsCommand extends NodeCommand {
    private static final Duration POLL = Duration.ofMillis(300);

    @Parameters(index = "0", arity = "0..1", paramLabel = "JOB", description = "A job's id.")
    private @Nullable String id;

    @Option(names = "--stop", description = "Stop the job. The runs that it has reached keep their operation.")
    private boolean stop;

    @Option(
            names = {"-f", "--follow"},
            description = "Wait until the job has ended, showing its progress.")
    private boolean follow;

    @Override
    int run(NodeClient client) {
        if (id != null) {
            return report(
                    this,
                    client,
                    stop ? client.post(ApiPath.of("jobs", id, "stop")) : client.get(ApiPath.of("jobs", id)),
                    follow);
        }
        if (stop || follow) {
            throw usage("which job? ./kontor jobs lists them");
        }
        var jobs = client.get(ApiPath.of("jobs")).path("items");
        if (json()) {
            jobs.forEach(this::printJson);
        } else {
            var table =
                    new TextTable("JOB", "OPERATION", "RULE OR NOUN", "STARTED", "BY", "PROGRESS").neverTruncate("JOB");
            jobs.forEach(job -> table.row(
                    Text.of(job, "id"),
                    Text.of(job, "operation"),
                    job.hasNonNull("purge")
                            ? Text.of(job.path("purge"), "noun")
                            : Text.of(job.path("selection"), "rule"),
                    TimeFormat.relative(job.get("startedAt"), Instant.now()),
                    Text.of(job, "by"),
                    progress(job)));
            print(table);
        }
        return ExitCode.OK;
    }

    private static String progress(JsonNode job) {
        return Text.of(job, "state") + ", " + Text.of(job, "done") + " of " + Text.of(job, "selected")
                + (Text.of(job, "operation").equals("purge") ? " entities" : " runs") + " done, "
                + Text.of(job, "skipped") + " skipped"
                + (job.hasNonNull("reason") ? "; " + Text.of(job, "reason") : "");
    }

    /** Prints a job with its skipped runs, and returns the exit code. */
    static int report(NodeCommand command, NodeClient client, JsonNode first, boolean waits) {
        var id = first.path("id").asText();
        var job = first;
        var progress = Progress.logged(command.err());
        while (waits && !job.hasNonNull("endedAt")) {
            progress.update(progress(job));
            NodeClient.pause(POLL);
            job = readAgain(client, id);
        }
        progress.clear();
        command.out().println(command.json() ? Json.text(job) : "job " + id + ": " + progress(job));
        Paging.everyAnswer(
                client,
                ApiPath.of("jobs", id, "skipped"),
                page -> page.path("items")
                        .forEach(item -> command.out()
                                .println(
                                        command.json()
                                                ? Json.text(item)
                                                : "  " + Text.of(item, "run") + ": " + Text.of(item, "reason"))));
        return waits && (job.hasNonNull("reason") || job.path("skipped").asLong() > 0) ? ExitCode.REFUSED : ExitCode.OK;
    }

    private static JsonNode readAgain(NodeClient client, String id) {
        try {
            return client.get(ApiPath.of("jobs", id));
        } catch (NodeUnreachableException e) {
            throw new NodeUnreachableException(
                    "the node has stopped answering, and the job continues on another node or after the restart; follow it there with ./kontor jobs "
                            + id + " --follow",
                    e);
        }
    }
}
