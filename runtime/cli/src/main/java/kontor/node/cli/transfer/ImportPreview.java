package kontor.node.cli.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import kontor.node.cli.terminal.Text;
import kontor.node.cli.terminal.TextTable;
import kontor.node.transfer.ImportFile;
import kontor.node.transfer.ImportFile.Item;

/** Shows the first rows of an import as they would be stored, one line per field. */
public record ImportPreview(ImportFile input, List<Item> first) {
    public TextTable table() {
        var heads = new ArrayList<>(List.of("FIELD", "COLUMN", "READ AS"));
        first.forEach(item -> heads.add("LINE " + item.line()));
        var table = new TextTable(heads).neverTruncate("FIELD");
        if (input.columns().stream().noneMatch(column -> column.field().equals("id"))) {
            table.row(line("id", "", "text"));
        }
        input.columns().forEach(column -> table.row(line(column.field(), Text.plain(column.name()), column.read())));
        return table;
    }

    private List<String> line(String field, String column, String read) {
        var cells = new ArrayList<>(List.of(field, column, read));
        first.forEach(item -> cells.add(Text.of(at(item, field))));
        return cells;
    }

    private static JsonNode at(Item item, String field) {
        JsonNode value =
                item.entity() == null ? com.fasterxml.jackson.databind.node.MissingNode.getInstance() : item.entity();
        for (var part : field.split("\\.", -1)) {
            value = value.path(part);
        }
        return value;
    }
}
