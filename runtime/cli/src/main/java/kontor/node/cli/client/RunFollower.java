package kontor.node.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Text;
import org.jspecify.annotations.Nullable;

/** Polls a run until it ends, and shows the progress of its {@code each}. */
public final class RunFollower {
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final NodeClient client;
    private final Progress progress;
    private @Nullable Long rows;

    public RunFollower(NodeClient client, Progress progress) {
        this.client = client;
        this.progress = progress;
    }

    /** Waits for the run to end and returns it. */
    public JsonNode follow(String id) {
        while (true) {
            var run = client.get(ApiPath.of("runs", id));
            if (run.path("endedAt").isTextual()) {
                progress.clear();
                return run;
            }
            progress.update(status(run));
            NodeClient.pause(PAUSE);
        }
    }

    private String status(JsonNode run) {
        if (run.path("branches").isObject()) {
            return branches(run.path("branches"));
        }
        var each = run.path("each");
        if (!each.isObject()) {
            rows = null;
            return "run " + Text.of(run, "id") + " is " + Text.of(run, "state");
        }
        return done(each, rows(run, each));
    }

    /** {@code 1,200 of about 5,000 rows of Account done, 3 of them failed}. */
    public static String done(JsonNode each, @Nullable Long rows) {
        long failed = each.path("failed").asLong();
        long done = each.path("completed").asLong() + failed;
        var of = rows == null ? "" : Text.number(done) + " of about ";
        var all = rows == null ? done : Math.max(rows, done);
        return of + Text.count(all, "row") + " of " + Text.of(each, "noun") + " done"
                + (failed == 0 ? "" : ", " + Text.number(failed) + " of them failed");
    }

    /** {@code 2 of 3 branches done, 1 of them failed}. */
    public static String branches(JsonNode progress) {
        long failed = progress.path("failed").asLong();
        return Text.number(progress.path("completed").asLong() + failed) + " of "
                + Text.number(progress.path("count").asLong()) + " branches done"
                + (failed == 0 ? "" : ", " + Text.number(failed) + " of them failed");
    }

    // Counted only once, because processed rows may no longer match.
    private @Nullable Long rows(JsonNode run, JsonNode each) {
        if (rows == null) {
            var steps = run.path("steps");
            var where = steps.path(steps.size() - 1).path("request");
            try {
                var count = client.get(ApiPath.of("db", each.path("noun").asText(), "count")
                        .with("where", where.isObject() && !where.isEmpty() ? where : null));
                rows = count.path("count").asLong()
                        + each.path("completed").asLong()
                        + each.path("failed").asLong();
            } catch (ProblemException e) {
                return null;
            }
        }
        return rows;
    }
}
