package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import kontor.node.workbook.SheetWriter;
import kontor.node.workbook.Value;
import org.jspecify.annotations.Nullable;

/** Writes the refused rows of a sheet: as a workbook with the same types, or as CSV if the file's name says so. */
final class RefusedCells {
    /** An import refuses this in any column, so the row must be corrected first. */
    private static final String NO_VALUE = "########";

    private final List<String> header;

    private RefusedCells(List<String> header) {
        this.header = header;
    }

    static RefusedRows.Sink sink(Path file, String sheet, List<String> header, ImportOptions options)
            throws IOException {
        var cells = new RefusedCells(header);
        var decimal = options.decimal();
        return file.toString().toLowerCase(Locale.ROOT).matches(".*\\.(csv|tsv|txt)")
                ? cells.text(file, decimal == null ? '.' : decimal)
                : cells.workbook(file, sheet);
    }

    // A file of refused rows that is imported again already has the reason column.
    private <T extends @Nullable Object> List<T> row(IntFunction<T> cell, T reason) {
        var row = new ArrayList<T>();
        for (int i = 0; i < header.size(); i++) {
            if (!header.get(i).equals(RefusedRows.REASON)) {
                row.add(cell.apply(i));
            }
        }
        row.add(reason);
        return row;
    }

    private RefusedRows.Sink workbook(Path file, String name) throws IOException {
        var out = new BufferedOutputStream(Files.newOutputStream(file));
        var sheet = new SheetWriter(out, name, row(header::get, RefusedRows.REASON));
        return new RefusedRows.Sink() {
            @Override
            public void add(Table.Row row, String reason) throws IOException {
                sheet.add(RefusedCells.this.<@Nullable Value>row(
                        i -> SheetCell.valueOf(row.cell(i)), new Value.Text(reason)));
            }

            @Override
            public void close() throws IOException {
                try (out) {
                    sheet.finish();
                }
            }
        };
    }

    private RefusedRows.Sink text(Path file, char decimal) throws IOException {
        char separator = file.toString().toLowerCase(Locale.ROOT).endsWith(".tsv") ? '\t' : ',';
        var out = new CsvOutput(Files.newOutputStream(file), StandardCharsets.UTF_8, true, separator);
        out.write(row(i -> Cells.escaped(header.get(i)), RefusedRows.REASON));
        return new RefusedRows.Sink() {
            @Override
            public void add(Table.Row row, String reason) {
                out.write(row(i -> text(row.cell(i), decimal), Cells.escaped(reason)));
            }

            @Override
            public void close() {
                out.close();
            }
        };
    }

    private static String text(JsonNode cell, char decimal) {
        var value = SheetCell.valueOf(cell);
        if (value instanceof Value.Unusable) {
            return NO_VALUE;
        }
        if (value instanceof Value.Amount amount) {
            var number = amount.exact();
            if (number == null) {
                return NO_VALUE;
            }
            var unit = amount.format().unit();
            if (amount.format().isPercentage() || number.toPlainString().equals(cell.asText())) {
                return NumberParser.written(number, decimal) + (unit == null ? "" : " " + unit);
            }
        }
        return cell.isNull() || cell.asText().isEmpty() ? "" : Cells.escaped(cell.asText());
    }
}
