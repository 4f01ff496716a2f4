package kontor.harness.report;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import kontor.harness.system.Time;
import kontor.kernel.model.Json;

/** Prints results, as Markdown or as one JSON object a line, and progress to another stream. */
public final class Report {
    private final PrintWriter out;
    private final PrintWriter progress;
    private final boolean json;
    private final long began = System.nanoTime();
    private final Map<String, Set<String>> settings = new LinkedHashMap<>();
    private final Map<String, Set<String>> busiestThreads = new LinkedHashMap<>();
    private final List<Check> checks = new ArrayList<>();
    private boolean passed = true;

    private record Check(String contender, boolean passed, String detail) {}

    /** Results go to {@code out}. */
    public Report(PrintWriter out, PrintWriter progress, boolean json) {
        this.out = out;
        this.progress = progress;
        this.json = json;
    }

    /** Says what is going on. */
    public void progress(String text) {
        long seconds = (long) Time.secondsSince(began);
        progress.printf(Locale.ROOT, "[%d:%02d] %s%n", seconds / 60, seconds % 60, text);
        progress.flush();
    }

    /** Notes the version and settings of a contender, or of the machine, for the last table. */
    public void settings(String name, String description) {
        var known = settings.computeIfAbsent(name, _ -> new LinkedHashSet<>());
        known.add(description);
    }

    /** Notes the thread of a contender that was the busiest in one round, for the last table. */
    public void busiestThread(String contender, String thread) {
        busiestThreads.computeIfAbsent(contender, _ -> new LinkedHashSet<>()).add(thread);
    }

    /** Notes the result of a check, for the next table. */
    public void check(String contender, boolean holds, String detail) {
        checks.add(new Check(contender, holds, detail));
        passed &= holds;
        if (!holds) {
            progress("FAILED, " + contender + ": " + detail);
        }
    }

    /** Whether every check so far has passed. */
    public boolean passed() {
        return passed;
    }

    /** Prints the figures of a workload, and its checks. */
    public void print(Table table) {
        if (json) {
            table.json().forEach(row -> out.println(Json.text(row)));
        } else if (!table.isEmpty()) {
            out.println("\n" + table.markdown());
        }
        for (var check : checks) {
            var object = Json.object().put("kind", "check").put("workload", table.workload());
            object.put("contender", check.contender).put("passed", check.passed).put("detail", check.detail);
            var line = "- " + (check.passed ? "ok" : "FAILED") + ", " + check.contender + ": " + check.detail;
            out.println(json ? Json.text(object) : line);
        }
        checks.clear();
        out.flush();
    }

    /** Names a plot that was written. */
    public void plot(Path file) {
        var object = Json.object().put("kind", "plot").put("file", file.toString());
        out.println(json ? Json.text(object) : "- plot: " + file);
        out.flush();
    }

    /** Prints the versions and settings. */
    public void printSettings() {
        var lines = new ArrayList<List<String>>();
        lines.add(List.of("part", "version and settings"));
        settings.forEach((name, all) -> all.forEach(description -> lines.add(List.of(name, description))));
        busiestThreads.forEach((name, threads) ->
                lines.add(List.of(name, "busiest thread of a round: " + String.join(" or ", threads))));
        if (json) {
            for (var line : lines.subList(1, lines.size())) {
                var object = Json.object().put("kind", "settings").put("name", line.getFirst());
                out.println(Json.text(object.put("settings", line.getLast())));
            }
        } else {
            out.print("\n" + Text.table(lines, 2));
        }
        out.flush();
    }
}
