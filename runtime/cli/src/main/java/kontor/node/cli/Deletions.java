package kontor.node.cli;

import java.util.LinkedHashMap;
import kontor.kernel.model.Json;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.client.Paging;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TextTable;

/** Shows what a purge or a retention period would delete. */
final class Deletions {
    private static final int SAMPLE = 10;
    private static final int SHOWN_RUNS = 100;

    private Deletions() {}

    /** Prints the count, followed by {@code what}, and says of the runs about them that they have this {@code fate}. */
    static void show(NodeCommand command, NodeClient client, ApiPath preview, String what, String fate) {
        var progress = new Progress(command.err());
        var all = Json.object().put("count", 0L);
        var sample = all.putArray("sample");
        var runs = all.putArray("runs");
        var warnings = new LinkedHashMap<String, String>();
        Paging.everyAnswer(client, preview, page -> {
            all.put("count", all.path("count").asLong() + page.path("count").asLong());
            page.path("sample").valueStream().limit(SAMPLE - sample.size()).forEach(sample::add);
            page.path("runs").forEach(runs::add);
            page.path("undecided")
                    .forEach(id -> all.withArrayProperty("undecided").add(id));
            if (page.has("withoutValue")) {
                all.put(
                        "withoutValue",
                        all.path("withoutValue").asLong()
                                + page.get("withoutValue").asLong());
            }
            if (page.has("warning")) {
                // Pages repeat some warnings, and only the last ones have those about deleted entities.
                for (var one : page.get("warning").asText().split("\\. (?=KON-\\d)", -1)) {
                    warnings.putIfAbsent(one.split(" ", 2)[0], one);
                }
                all.put("warning", String.join(". ", warnings.values()));
            }
            progress.update(all.path("count") + " so far");
        });
        progress.clear();
        if (command.json()) {
            command.printJson(all);
            return;
        }
        command.out()
                .println(all.path("count") + " " + what + (sample.isEmpty() ? "" : ", such as " + Json.text(sample)));
        if (all.has("undecided")) {
            command.out()
                    .println("deleted entities among them that are skipped: "
                            + all.get("undecided").size());
        }
        if (all.has("withoutValue")) {
            command.out().println("deleted entities that are left because of a null: " + all.get("withoutValue"));
        }
        if (all.has("warning")) {
            command.out().println("warning: " + Text.of(all, "warning"));
        }
        if (!runs.isEmpty()) {
            command.out()
                    .println(runs.size() + " open or failed runs are about them. " + fate
                            + (runs.size() > SHOWN_RUNS ? " --json lists them all." : ""));
            var table = new TextTable("RUN", "RULE", "STATE", "ENTITY").neverTruncate("RUN");
            runs.valueStream()
                    .limit(SHOWN_RUNS)
                    .forEach(run -> table.row(
                            Text.of(run, "id"), Text.of(run, "rule"), Text.of(run, "state"), Text.of(run, "entity")));
            command.print(table);
        }
    }
}
