package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.client.RunFollower;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Screen;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TextTable;
import kontor.node.cli.terminal.TimeFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists runs, or shows one with its steps. */
@Command(
        name = "runs",
        description = {
            "List runs (workflow executions), newest first, or show one run with all its steps.",
            "",
            "With --follow, waits until the run ends, and exits with 1 unless it completed."
        },
        footer = {
            "",
            "Examples:",
            "  ./kontor runs --state failed",
            "  ./kontor runs --subject ada@example.com",
            "  ./kontor runs --rule SaaS.signup --limit 10",
            "  ./kontor runs rdtqx1e9sjec37fbqpv8r            (that run, with every step)",
            "  ./kontor runs rdtqx1e9sjec37fbqpv8r --follow   (wait for its end, showing the progress of its each)"
        })
final class RunsCommand extends ListingCommand {
    private static final int MIN_TABLE_WIDTH = 120;

    @Parameters(index = "0", arity = "0..1", paramLabel = "RUN", description = "A run's id.")
    private @Nullable String id;

    @Mixin
    private final SelectionOptions selection = new SelectionOptions();

    @Option(
            names = {"-f", "--follow"},
            description = "Wait until the run has ended, showing the progress of its each(...) loop.")
    private boolean follow;

    @Override
    int run(NodeClient client) {
        if (id == null && follow) {
            throw usage("which run? --follow takes one that ./kontor runs lists");
        }
        if (id == null) {
            return list(client, selection.addTo(ApiPath.of("runs")), "no run matches");
        }
        var run = follow ? new RunFollower(client, new Progress(err())).follow(id) : client.get(ApiPath.of("runs", id));
        if (json()) {
            printJson(run);
        } else {
            show(run, Instant.now());
        }
        return follow && !run.path("state").asText().equals("completed") ? ExitCode.REFUSED : ExitCode.OK;
    }

    @Override
    void printPage(List<JsonNode> items) {
        int width = Screen.width();
        var table = table(items);
        if (width >= MIN_TABLE_WIDTH || table.fits(width)) {
            table.print(out(), width);
        } else {
            items.forEach(run -> narrow(run, Instant.now(), width).forEach(out()::println));
        }
    }

    /** Formats a run in several lines, where a table would cut off its rule and its error. */
    static List<String> narrow(JsonNode run, Instant now, int width) {
        var title = Text.of(run, "id") + "  " + Text.of(run, "state") + ", started "
                + TimeFormat.relative(run.get("startedAt"), now);
        var lines = new ArrayList<>(Text.wrapped("", title, width));
        lines.addAll(Text.wrapped("    ", Text.of(run, "type") + " > " + Text.of(run, "rule"), width));
        var note = note(run, now);
        if (!note.equals(Text.NOTHING)) {
            lines.addAll(Text.wrapped("    ", Text.shortened(note, 2 * width), width));
        }
        return lines;
    }

    @Override
    TextTable table(List<JsonNode> items) {
        var now = Instant.now();
        var table = new TextTable("RUN", "RULE", "STATE", "STARTED", "TOOK", "ABOUT", "NOTE").neverTruncate("RUN");
        for (var run : items) {
            table.row(
                    Text.of(run, "id"),
                    Text.of(run, "rule"),
                    Text.of(run, "state"),
                    TimeFormat.relative(run.get("startedAt"), now),
                    TimeFormat.took(run.get("startedAt"), run.get("endedAt")),
                    Text.of(run, "type"),
                    note(run, now));
        }
        return table;
    }

    /** Formats runs one per line, with their states if these are known. */
    static TextTable brief(JsonNode runs) {
        var states = !runs.findValues("state").isEmpty();
        var table = states ? new TextTable("RUN", "RULE", "STATE") : new TextTable("RUN", "RULE");
        table.neverTruncate("RUN");
        for (var run : runs) {
            var cells = List.of(Text.of(run, "id"), Text.of(run, "rule"), Text.of(run, "state"));
            table.row(states ? cells : cells.subList(0, 2));
        }
        return table;
    }

    private static String note(JsonNode run, Instant now) {
        if (run.path("error").isObject()) {
            return error(run.get("error"));
        }
        if (Set.of("queued", "gated").contains(run.path("phase").asText())) {
            return "queued";
        }
        return run.path("wakeAt").isTextual() ? "wakes " + TimeFormat.relative(run.get("wakeAt"), now) : Text.NOTHING;
    }

    private static String error(JsonNode error) {
        return Text.of(error, "code") + " " + Text.of(error, "detail");
    }

    private static String by(JsonNode operation, Instant now) {
        var who = operation.path("by").isTextual() ? " by " + Text.of(operation, "by") : "";
        return TimeFormat.both(operation.get("at"), now) + who;
    }

    private void show(JsonNode run, Instant now) {
        var about = new TextTable("", "")
                .row("run", Text.of(run, "id"))
                .row("rule", Text.of(run, "rule"))
                .row("state", Text.of(run, "state"))
                .row("release", Text.of(run, "release"))
                .row("event", Text.of(run, "event") + " (" + Text.of(run, "type") + ")")
                .row("cause", HistoryCommand.cause(run.path("cause")))
                .row("started", TimeFormat.both(run.get("startedAt"), now))
                .row("ended", TimeFormat.both(run.get("endedAt"), now))
                .row("wakes", TimeFormat.both(run.get("wakeAt"), now))
                .row("attempts", Text.of(run, "attempts"))
                .row("result", Text.of(run, "result"));
        if (run.path("hold").isObject()) {
            about.row("queued", Text.of(run.path("hold"), "description"));
        }
        if (run.at("/hold/behind").isTextual()) {
            about.row("behind", Text.of(run.path("hold"), "behind"));
        }
        if (run.at("/hold/job").isTextual()) {
            about.row("job", Text.of(run.path("hold"), "job"));
        }
        onRetry(run).forEach(about::row);
        if (run.path("branches").isObject()) {
            about.row("so far", RunFollower.branches(run.path("branches")));
        }
        if (run.path("each").isObject()) {
            about.row("so far", RunFollower.done(run.path("each"), null));
        }
        if (run.path("error").isObject()) {
            about.row("error", error(run.get("error")));
        }
        run.path("operations").forEach(one -> about.row(Text.of(one, "operation"), by(one, now)));
        run.path("moves")
                .forEach(move -> about.row(
                        "moved",
                        "from " + Text.of(move, "from") + " to " + Text.of(move, "to") + ", "
                                + TimeFormat.both(move.get("at"), now)));
        if (run.path("stays").isTextual()) {
            about.row("stays", Text.of(run, "stays"));
        }
        print(about);
        if (!run.path("steps").isEmpty()) {
            out().println();
            print(steps(run));
        }
        if (run.path("stackTrace").isTextual()) {
            out().println();
            run.get("stackTrace").asText().lines().forEach(line -> out().println(frame(line)));
        }
    }

    private static String frame(String line) {
        return line.startsWith("\t") ? "\t" + Text.plain(line.substring(1)) : Text.plain(line);
    }

    private static TextTable steps(JsonNode run) {
        var table = new TextTable("STEP", "KIND", "TARGET", "TOOK", "ATTEMPTS", "REQUEST", "RESULT");
        for (var step : run.path("steps")) {
            var error = step.path("error");
            table.row(
                    Text.of(step, "index"),
                    Text.of(step, "kind"),
                    Text.of(step, "target"),
                    TimeFormat.took(step.get("startedAt"), step.get("endedAt")),
                    Text.of(step, "attempts"),
                    Text.of(step, "request"),
                    error.isObject() ? error(error) : Text.of(step, "result"));
        }
        return table;
    }

    /** Returns what the retry of a compensated run would do about its earlier effects, each list under a title. */
    static Map<String, String> onRetry(JsonNode run) {
        var lines = new LinkedHashMap<String, String>();
        lines.put("a retry repeats", joined(run.at("/onRetry/repeated")));
        lines.put("a retry keeps", joined(run.at("/onRetry/kept")));
        lines.put("a retry needs --effects for", joined(run.at("/onRetry/unsure")));
        lines.values().removeIf(String::isEmpty);
        return lines;
    }

    private static String joined(JsonNode texts) {
        return String.join(", ", texts.valueStream().map(JsonNode::asText).toList());
    }
}
