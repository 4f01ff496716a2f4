package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import kontor.sdk.MailAddress;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows of a file that repeat a value of a unique field. The node cannot: a dry run stores nothing to compare
 * with, and an import writes concurrently, so that either row might win.
 */
final class UniqueCells {
    private final Table table;
    private final List<ImportColumn> columns;
    private final RepeatedIds values = new RepeatedIds();

    UniqueCells(Table table, List<ImportColumn> columns) {
        this.table = table;
        this.columns = columns;
    }

    /** Returns whether a pass with {@link #inspect} is needed, after the columns are settled. */
    boolean any() {
        return !columns.isEmpty();
    }

    void inspect(Table.Row row) {
        for (var column : columns) {
            var key = row.flaw() == null ? key(row, column) : null;
            if (key != null) {
                values.see(key);
            }
        }
    }

    /** Returns why a row is refused in favour of an earlier one, or null. */
    @Nullable
    String whyRepeated(Table.Row row) {
        for (var column : columns) {
            var key = key(row, column);
            var before = key == null ? null : values.before(key, row.line());
            if (before != null) {
                return table.cellName(row.line(), column.index()) + ": this unique value is taken by "
                        + table.place(before) + "; keep one of the two";
            }
        }
        return null;
    }

    private @Nullable String key(Table.Row row, ImportColumn column) {
        JsonNode value;
        try {
            value = column.value(row.cell(column.index()), table.isText());
        } catch (CellFormatException _) {
            return null;
        }
        if (value.isNull() || value.isMissingNode()) {
            return null;
        }
        var text = value.isNumber() ? value.decimalValue().stripTrailingZeros().toString() : value.asText();
        return column.index() + ":" + (MailAddress.isOne(text) ? MailAddress.key(text) : text);
    }
}
