package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Locale;
import kontor.kernel.schedule.Cron;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.client.RunFollower;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TextTable;
import kontor.node.cli.terminal.TimeFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the scheduled rules, and runs, pauses or resumes one. */
@Command(
        name = "schedules",
        description = {
            "List the scheduled rules with their next execution time and last outcome.",
            "",
            "'next' lists a rule's next five execution times. 'run' runs the rule now, in addition to its schedule, or for past times that have had no run."
                    + " 'pause' skips its executions until you use 'resume'."
        },
        footer = {
            "",
            "Examples:",
            "  ./kontor schedules",
            "  ./kontor schedules next SaaS.weekly",
            "  ./kontor schedules run SaaS.weekly",
            "  ./kontor schedules run SaaS.weekly --since 2026-09-01 --until 2026-11-01",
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

    @Option(
            names = "--at",
            paramLabel = "TIME",
            converter = BacktestCommand.DayOrMoment.class,
            description = "With 'run': run the rule for this past time of its schedule.")
    private @Nullable Instant at;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = BacktestCommand.DayOrMoment.class,
            description =
                    "With 'run': run the rule for each of its times from this day in UTC, time or age on, one after another.")
    private @Nullable Instant since;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            converter = BacktestCommand.DayOrMoment.class,
            description = "The end of that period (exclusive). The default is now.")
    private @Nullable Instant until;

    @Option(names = "--repeat", description = "Also run it for a time whose earlier run retention may have deleted.")
    private boolean repeats;

    @Override
    int run(NodeClient client) {
        if (action != Action.RUN && (at != null || since != null || until != null || repeats)) {
            throw usage("--at, --since, --until and --repeat belong to 'run'");
        }
        if (since == null ? until != null : at != null) {
            throw usage("give either --at, or --since with an optional --until");
        }
        if (action == null) {
            return list(client);
        }
        if (rule == null) {
            throw usage("which rule? Name one that ./kontor schedules lists");
        }
        if (action == Action.NEXT) {
            return next(client.get(ApiPath.of("schedules", rule)));
        }
        if (since != null) {
            return backfill(client, rule, since);
        }
        var answer = action == Action.RUN
                ? start(client, rule, at)
                : client.post(ApiPath.of("schedules", rule, action.toString()));
        if (json()) {
            printJson(answer);
        } else if (action == Action.RUN) {
            answer.path("runs")
                    .forEach(run -> out().println(Text.of(run, "rule")
                            + (answer.path("duplicate").asBoolean() ? " has already run as " : " runs as ")
                            + Text.of(run, "id")));
        } else {
            var next = action == Action.PAUSE
                    ? "paused"
                    : "runs next " + TimeFormat.both(answer.get("next"), Instant.now());
            out().println(Text.of(answer, "rule") + ": " + next);
        }
        return ExitCode.OK;
    }

    private JsonNode start(NodeClient client, String name, @Nullable Instant tick) {
        return client.post(ApiPath.of("schedules", name, "run").with("at", tick).with("repeat", repeats ? true : null));
    }

    /** Stops at the first run that fails, because a later period may build on it. */
    private int backfill(NodeClient client, String name, Instant from) {
        var schedule = client.get(ApiPath.of("schedules", name));
        var cron = Cron.of(Text.of(schedule, "cron"), ZoneId.of(Text.of(schedule, "zone")));
        var end = until == null ? Instant.now() : until;
        var follower = new RunFollower(client, new Progress(err()));
        var tick = cron.next(from.minusNanos(1)).filter(end::isAfter);
        if (tick.isEmpty()) {
            err().println(name + " has no time in this period");
        }
        for (; tick.isPresent(); tick = cron.next(tick.get()).filter(end::isAfter)) {
            var answer = start(client, name, tick.get());
            var run = follower.follow(Text.of(answer.path("runs").path(0), "id"));
            if (json()) {
                printJson(run);
            } else {
                out().println(tick.get() + "  " + Text.of(run, "id") + "  " + Text.of(run, "state")
                        + (answer.path("duplicate").asBoolean() ? ", had already run" : ""));
            }
            if (Text.of(run, "state").equals("failed")) {
                err().println("stopped at a run that has failed; retry or cancel it, and repeat this command");
                return ExitCode.REFUSED;
            }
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
