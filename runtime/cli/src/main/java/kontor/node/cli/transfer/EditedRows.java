package kontor.node.cli.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kontor.kernel.model.Json;
import kontor.node.cli.terminal.Text;
import kontor.sdk.spi.Code;

/** Names the rows of an import whose entities were created, changed or deleted in Kontor. */
final class EditedRows {
    private static final int MAX_IN_SUMMARY = 10;
    private static final int MAX_IN_JSON = 10_000;

    private final boolean dryRun;
    private final ArrayNode listed = Json.list();
    private final Map<Fate, Group> groups = new LinkedHashMap<>();

    private enum Fate {
        OVERWRITTEN("overwritten", "; --keep-edits keeps such rows"),
        KEPT("kept", ""),
        REFUSED("refused", "; say --keep-edits or --overwrite-edits");

        final String word;
        final String advice;

        Fate(String word, String advice) {
            this.word = word;
            this.advice = advice;
        }

        static Fate of(JsonNode outcome) {
            return switch (outcome.path("outcome").asText()) {
                case "kept" -> KEPT;
                case "refused" -> REFUSED;
                default -> OVERWRITTEN;
            };
        }
    }

    private static final class Group {
        final List<String> firstIds = new ArrayList<>();
        long rows;
    }

    EditedRows(boolean dryRun) {
        this.dryRun = dryRun;
    }

    /** Takes note of an outcome that has an edit, and returns the sentence about it. */
    String add(long line, JsonNode outcome) {
        var id = outcome.path("id").asText();
        var edit = outcome.path("edit");
        var fate = Fate.of(outcome);
        var group = groups.computeIfAbsent(fate, _ -> new Group());
        if (++group.rows <= MAX_IN_SUMMARY) {
            group.firstIds.add("'" + id + "'");
        }
        if (listed.size() < MAX_IN_JSON) {
            listed.addObject()
                    .put("line", line)
                    .put("id", id)
                    .put("outcome", fate.word)
                    .setAll((ObjectNode) edit);
        }
        var fields = edit.path("fields").valueStream().map(JsonNode::asText).collect(Collectors.joining(", "));
        var when = " at " + edit.path("time").asText();
        var what = switch (edit.path("kind").asText()) {
            case "deleted" -> "was deleted in Kontor" + when;
            case "created" -> "was created in Kontor, and got its " + fields + when;
            default -> "was changed in Kontor since it was created or imported (" + fields + when + ")";
        };
        return "'" + id + "' " + what + "; it " + (dryRun ? "would be " : "is ")
                + (fate == Fate.OVERWRITTEN && fields.isEmpty() ? "created again" : fate.word)
                + (edit.path("kind").asText().equals("created") ? "" : " (" + Code.IMPORT_UNDOES_EDIT.id() + ")");
    }

    /** Returns a line for each fate of such rows, each after a line break. */
    String summary() {
        var text = new StringBuilder();
        groups.forEach((fate, group) -> text.append("\nrows with edits made in Kontor that ")
                .append(dryRun ? "would be " : "were ")
                .append(fate.word + ": " + Text.number(group.rows))
                .append(" (" + Text.plain(String.join(", ", group.firstIds)))
                .append(group.rows > MAX_IN_SUMMARY ? ", …)" : ")")
                .append(fate.advice));
        return text.toString();
    }

    void addTo(ObjectNode result) {
        result.put("edited", groups.values().stream().mapToLong(one -> one.rows).sum())
                .set("edits", listed);
    }
}
