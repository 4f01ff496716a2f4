package kontor.node.cli.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kontor.kernel.model.Json;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Text;
import kontor.node.transfer.ImportFile;
import kontor.node.transfer.ImportFile.Item;
import kontor.node.transfer.RefusedRows;
import org.jspecify.annotations.Nullable;

/** Counts the outcomes of an import, records the refused rows, and shows progress. */
public final class ImportTally {
    private static final List<String> OUTCOMES = List.of("created", "changed", "unchanged", "kept", "refused");
    private static final int MAX_PRINTED_REFUSALS = 5;
    private static final int MAX_LISTED_REFUSALS = 100;
    private static final int BAR = 20;
    private static final int SHOWN_EACH = 500;

    private final ImportFile input;
    private final @Nullable RefusedRows refusals;
    private final PrintWriter err;
    private final Progress progress;
    private final ArrayNode firstRefusals = Json.list();
    private final long began = System.nanoTime();
    private final long[] counts = new long[OUTCOMES.size()];
    private final Map<String, Long> rules = new TreeMap<>();
    private final boolean dryRun;
    private final EditedRows edited;
    private final ReturningRows returning = new ReturningRows();
    private boolean rulesUntold;
    private long erased;
    private long printed;

    /** Creates a tally. Refused rows are not written if {@code refusals} is null. */
    public ImportTally(ImportFile input, @Nullable RefusedRows refusals, boolean dryRun, PrintWriter err) {
        this.dryRun = dryRun;
        this.edited = new EditedRows(dryRun);
        this.input = input;
        this.refusals = refusals;
        this.err = err;
        this.progress = new Progress(err);
    }

    public void add(Item item, JsonNode outcome) {
        int which = OUTCOMES.indexOf(outcome.path("outcome").asText());
        counts[which]++;
        returning.add(outcome);
        erased += outcome.path("erased").asBoolean() ? 1 : 0;
        outcome.path("rules").forEach(rule -> rules.merge(rule.asText(), 1L, Long::sum));
        rulesUntold |= which < OUTCOMES.indexOf("unchanged") && !outcome.has("rules");
        if (outcome.has("edit")) {
            progress.clear();
            err.println(Text.plain(input.place(item) + ": " + edited.add(item.line(), outcome)));
        } else if (which == OUTCOMES.size() - 1) {
            print(item, reason(outcome));
        }
        if (which == OUTCOMES.size() - 1) {
            refuse(item, reason(outcome));
        }
        // Outcomes arrive in batches, and a rate measured within a batch is meaningless.
        if (rows() % SHOWN_EACH == 0) {
            progress.update(bar(System.nanoTime() - began));
        }
    }

    private void print(Item item, String reason) {
        if (++printed <= MAX_PRINTED_REFUSALS) {
            progress.clear();
            err.println(Text.plain(input.place(item) + ": " + reason));
        } else if (printed == MAX_PRINTED_REFUSALS + 1) {
            progress.clear();
            err.println("…");
        }
    }

    private void refuse(Item item, String reason) {
        if (refused() <= MAX_LISTED_REFUSALS) {
            firstRefusals.addObject().put("line", item.line()).put("reason", reason);
        }
        if (refusals != null) {
            refusals.add(item, reason);
        }
    }

    /** Returns the node's reasons for a refusal, with the file's column names in place of field names. */
    private String reason(JsonNode outcome) {
        var reasons = new ArrayList<String>();
        for (var error : outcome.path("errors")) {
            var field = error.path("pointer").asText().replaceFirst("^/", "").replace('/', '.');
            reasons.add((field.isEmpty() ? "" : input.columnOf(field) + ": ")
                    + error.path("detail").asText());
        }
        return reasons.isEmpty() ? outcome.path("detail").asText() : String.join("; ", reasons);
    }

    // --- progress

    public long rows() {
        long rows = 0;
        for (var count : counts) {
            rows += count;
        }
        return rows;
    }

    public long refused() {
        return counts[OUTCOMES.size() - 1];
    }

    private String bar(long nanos) {
        long done = rows();
        long all = Math.max(done, input.rows());
        int filled = (int) (BAR * done / all);
        double perSecond = done * 1e9 / Math.max(1, nanos);
        return "[" + "#".repeat(filled) + " ".repeat(BAR - filled) + "] " + Text.number(done) + " of "
                + Text.count(all, "row") + ", " + Text.number(Math.round(perSecond)) + " a second, "
                + left(Math.round((all - done) / perSecond)) + " left";
    }

    private static String left(long seconds) {
        return seconds < 120 ? seconds + " s" : seconds / 60 + " min";
    }

    public void clear() {
        progress.clear();
    }

    // --- summary

    public String summary() {
        var parts = new ArrayList<String>();
        for (int i = 0; i < counts.length; i++) {
            if (counts[i] > 0 || !OUTCOMES.get(i).equals("kept")) {
                parts.add(Text.number(counts[i]) + (dryRun ? " would be " : " ") + OUTCOMES.get(i));
            }
        }
        var file = refusals == null ? null : refusals.file();
        return Text.count(rows(), "row") + ": " + String.join(", ", parts)
                + edited.summary() + returning.summary()
                + (erased == 0
                        ? ""
                        : "\nrows without any personal value, which are taken as erased persons and start no rules: "
                                + Text.number(erased))
                + (input.mayRepeatIds() && counts[OUTCOMES.indexOf("unchanged")] > 0
                        ? "\nthe unchanged rows equal rows that are already imported, and were not added; if they are separate"
                                + " entities, correct them in the original file, and import that again"
                        : "")
                + (file == null ? "" : "\nrefused rows, with the reasons: " + file);
    }

    /** Says which rules the import would start, after a dry run. */
    public String rules() {
        if (rulesUntold || rules.isEmpty()) {
            return rulesUntold ? "the node is too old to say which rules would start" : "no rule would start";
        }
        var lines = new ArrayList<>(List.of("rules that would start (--no-rules starts none):"));
        rules.forEach((rule, runs) -> lines.add("  " + Text.plain(rule) + ": " + Text.count(runs, "run")));
        return String.join("\n", lines);
    }

    /** Returns the runs that the import would start, by rule; JSON null if the node does not say. */
    public JsonNode rulesJson() {
        return Json.of(rulesUntold ? null : rules);
    }

    public ObjectNode json() {
        var json = Json.object();
        for (int i = 0; i < counts.length; i++) {
            json.put(OUTCOMES.get(i), counts[i]);
        }
        var file = refusals == null ? null : refusals.file();
        edited.addTo(json);
        returning.addTo(json);
        json.put("erased", erased).put("leftOut", input.leftOut()).set("refusals", firstRefusals);
        return json.put("refusedFile", file == null ? null : file.toString());
    }
}
