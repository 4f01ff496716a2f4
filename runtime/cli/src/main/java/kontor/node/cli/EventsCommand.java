package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import kontor.kernel.model.Json;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.EventFollower;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.Screen;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TextTable;
import kontor.node.cli.terminal.TimeFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the message log, or follows it. */
@Command(
        name = "events",
        description = {
            "List messages (newest first), show one message by its id, or follow messages as they arrive.",
            "",
            "If the connection breaks, --follow resumes after the last message, without gaps or duplicates, until it is"
                    + " stopped with Ctrl-C or --limit is reached."
        },
        footer = {
            "",
            "Examples:",
            "  ./kontor events --type Customer.signup --since 2h",
            "  ./kontor events --follow --since 15m",
            "  ./kontor events --follow --json | jq .data"
        })
final class EventsCommand extends ListingCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "ID", description = "A message's id.")
    private @Nullable String id;

    @Option(names = "--type", paramLabel = "TYPE", description = "Only messages of this type.")
    private @Nullable String type;

    @Option(names = "--subject", paramLabel = "ID", description = "Only messages about this id.")
    private @Nullable String subject;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = TimeFormat.Converter.class,
            description =
                    "Only messages after this time: 2026-11-01T00:00:00Z, 2026-11-01, or an age such as 15m, 2h, 7d.")
    private @Nullable Instant since;

    @Option(
            names = {"-f", "--follow"},
            description = "Show messages as they arrive; with --since, begin at that time.")
    private boolean follow;

    @Override
    int run(NodeClient client) {
        if (id != null) {
            return one(client, id);
        }
        if (follow) {
            return follow(client);
        }
        return list(
                client,
                ApiPath.of("events").with("type", type).with("subject", subject).with("since", since),
                "no message matches");
    }

    private int one(NodeClient client, String id) {
        var message = client.get(ApiPath.of("events", id));
        if (json()) {
            printJson(message);
            return ExitCode.OK;
        }
        var now = Instant.now();
        print(new TextTable("", "")
                .row("id", Text.of(message, "id"))
                .row("type", Text.of(message, "type"))
                .row("source", Text.of(message, "source"))
                .row("subject", Text.of(message, "subject"))
                .row("time", TimeFormat.both(message.get("time"), now))
                .row("cause", HistoryCommand.cause(message.path("cause")))
                .row("data", Text.of(message, "data")));
        out().println();
        print(RunsCommand.brief(message.path("runs")));
        return ExitCode.OK;
    }

    @Override
    TextTable table(List<JsonNode> items) {
        var now = Instant.now();
        var table = new TextTable("TIME", "TYPE", "ID", "RUNS", "DATA").neverTruncate("ID");
        for (var message : items) {
            table.row(
                    TimeFormat.relative(message.get("time"), now),
                    Text.of(message, "type"),
                    Text.of(message, "id"),
                    runs(message),
                    Text.of(message, "data"));
        }
        return table;
    }

    private static String runs(JsonNode message) {
        var runs = message.path("runs");
        var failed = 0;
        for (var run : runs) {
            failed += run.path("state").asText().equals("failed") ? 1 : 0;
        }
        return failed == 0 ? Integer.toString(runs.size()) : runs.size() + " (" + failed + " failed)";
    }

    // --- following

    private int follow(NodeClient client) {
        var limit = paging().limit();
        if (limit != null && limit < 1) {
            throw usage("--limit is " + limit + "; expected at least 1");
        }
        long max = limit == null ? Long.MAX_VALUE : limit;
        var width = Screen.width();
        var shown = new long[1];
        new EventFollower(client, type, err()).follow(since, message -> {
            if (subject != null && !subject.equals(message.path("subject").asText())) {
                return true;
            }
            out().println(json() ? Json.text(message) : followed(message, width));
            // A closed pipe, as after head, shows only in checkError.
            return !out().checkError() && ++shown[0] < max;
        });
        return ExitCode.OK;
    }

    private static String followed(JsonNode message, int width) {
        var line = TimeFormat.exact(message.get("time")) + "  " + Text.of(message, "type") + "  "
                + Text.of(message, "data");
        return Text.shortened(line, width);
    }
}
