package kontor.node.cli;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TimeFormat;

/** Shows each change of an entity as a paragraph with one line for each field, where a table would be too wide. Nothing is cut off. */
final class HistoryView {
    private static final String INDENT = "    ";

    private HistoryView() {}

    static List<String> lines(JsonNode item, int width) {
        var lines = new ArrayList<String>();
        var title = "Version " + Text.of(item, "version") + ": " + Text.of(item, "event") + " at "
                + TimeFormat.exact(item.get("time")) + " UTC";
        lines.addAll(Text.wrapped("", title, width));
        if (item.path("cause").isObject()) {
            lines.addAll(Text.wrapped("  from ", HistoryCommand.cause(item.path("cause")), width));
        }
        // In a creation, a null says nothing. In an update, it clears the field.
        boolean isCreation = item.path("event").asText().endsWith(".created");
        var fields = item.path("change").properties().stream()
                .filter(field -> !(isCreation && field.getValue().isNull()))
                .toList();
        int longest = fields.stream()
                .mapToInt(field -> Text.length(Text.plain(field.getKey())))
                .max()
                .orElse(0);
        for (var field : fields) {
            var name = Text.plain(field.getKey());
            lines.addAll(Text.wrapped(
                    INDENT + name + " ".repeat(longest - Text.length(name) + 2), Text.of(field.getValue()), width));
        }
        lines.add("");
        return lines;
    }
}
