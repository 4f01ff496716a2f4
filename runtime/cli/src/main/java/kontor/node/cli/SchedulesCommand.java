package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Locale;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TextTable;
import kontor.node.cli.terminal.TimeFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists the scheduled rules, and runs, pauses or resumes one. */
@Command(
        name = "schedules",
        description = {
            "List the scheduled rules with their next execution time and last outcome.",
            "",
            "'next' lists a rule's next five execution times. 'run' runs the rule now, in addition to its schedule."
                    + " 'pause' skips its executions until you use 'resume'."
        },
        footer = {
            "",
            "Examples:",
            "  ./kontor schedules",
            "  ./kontor schedules next SaaS.weekly",
            "  ./kontor schedules run SaaS.weekly",
            "  ./kontor schedules pause SaaS.weekly"
        })
final class SchedulesCommand extends NodeCommand {
    /** The operations on a schedule, named as in the API. */
    enum Action {
        NEXT,
        RUN,
        PAUSE,
        RESUME;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "next|run|pause|resume",
            description = "The action to apply to a schedule.")
    private @Nullable Action action;

    @Parameters(index = "1", arity = "0..1", paramLabel = "RULE", description = "The scheduled rule.")
    private @Nullable String rule;

    @Override
    int run(NodeClient client) {
        if (action == null) {
            return list(client);
        }
        if (rule == null) {
            throw usage("which rule? Name one that ./kontor schedules lists");
        }
        if (action == Action.NEXT) {
            return next(client.get(ApiPath.of("schedules", rule)));
        }
        var answer = client.post(ApiPath.of("schedules", rule, action.toString()));
        if (json()) {
            printJson(answer);
        } else if (action == Action.RUN) {
            answer.path("runs").forEach(run -> out().println(Text.of(run, "rule") + " runs as " + Text.of(run, "id")));
        } else {
            var next = action == Action.PAUSE
                    ? "paused"
                    : "runs next " + TimeFormat.both(answer.get("next"), Instant.now());
            out().println(Text.of(answer, "rule") + ": " + next);
        }
        return ExitCode.OK;
    }

    private int next(JsonNode schedule) {
        if (json()) {
            printJson(schedule);
        } else if (schedule.path("paused").asBoolean()) {
            err().println(Text.of(schedule, "rule") + " is paused");
        } else {
            var zone = ZoneId.of(Text.of(schedule, "zone"));
            schedule.path("upcoming").forEach(tick -> out().println(TimeFormat.local(tick, zone)));
        }
        return ExitCode.OK;
    }

    private int list(NodeClient client) {
        var items = client.get(ApiPath.of("schedules")).path("items");
        if (json()) {
            items.forEach(this::printJson);
        } else if (items.isEmpty()) {
            err().println("no rule has a schedule");
        } else {
            print(table(items, Instant.now()));
        }
        return ExitCode.OK;
    }

    private static TextTable table(JsonNode items, Instant now) {
        var table = new TextTable("RULE", "CRON", "ZONE", "NEXT", "LAST", "CAME TO", "SKIPPED");
        for (var item : items) {
            var last = last(item.path("ticks"));
            table.row(
                    Text.of(item, "rule"),
                    Text.of(item, "cron"),
                    Text.of(item, "zone"),
                    next(item, now),
                    TimeFormat.relative(last.get("tick"), now),
                    Text.of(last, "state"),
                    Text.of(item, "skipped"));
        }
        return table;
    }

    private static String next(JsonNode schedule, Instant now) {
        return schedule.path("paused").asBoolean() ? "paused" : TimeFormat.relative(schedule.get("next"), now);
    }

    private static JsonNode last(JsonNode ticks) {
        JsonNode last = ticks.path(0);
        for (var tick : ticks) {
            var time = TimeFormat.instant(tick.get("tick"));
            var latest = TimeFormat.instant(last.get("tick"));
            if (time != null && latest != null && time.isAfter(latest)) {
                last = tick;
            }
        }
        return last;
    }
}
