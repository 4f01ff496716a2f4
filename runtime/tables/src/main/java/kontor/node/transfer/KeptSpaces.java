package kontor.node.transfer;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import kontor.kernel.model.Shape;
import org.jspecify.annotations.Nullable;

/** Notes the text cells of a workbook with whitespace around their values, which a spreadsheet does not show. */
final class KeptSpaces {
    private final Table table;
    private final @Nullable ImportColumn id;
    private final Map<String, Note> notes = new LinkedHashMap<>();

    KeptSpaces(Table table, @Nullable ImportColumn id) {
        this.table = table;
        this.id = id;
    }

    void inspect(Table.Row row, ImportColumn column) {
        var cell = row.cell(column.index());
        boolean isId = id != null && column.index() == id.index();
        if (table.isGrid()
                && !table.isText()
                && column.field().shape() instanceof Shape.Text
                && cell.isTextual()
                && Cells.trimmed(cell.asText()).length() != cell.asText().length()) {
            notes.computeIfAbsent(
                    column.name(),
                    name -> new Note(
                            Note.Kind.MARKS,
                            name,
                            "the spaces around " + (isId ? "an id are removed" : "a text are kept") + ", as in "
                                    + Cells.quoted(cell.asText()) + " in " + table.place(row.line())));
        }
    }

    Collection<Note> notes() {
        return notes.values();
    }
}
