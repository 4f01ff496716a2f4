package kontor.node.workbook;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.List;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.dhatim.fastexcel.RichText;
import org.dhatim.fastexcel.Worksheet;
import org.jspecify.annotations.Nullable;

/** Streams a workbook of one sheet with a header. The bytes are no workbook until {@link #finish} has returned. */
public final class SheetWriter {
    /** The most characters that a spreadsheet keeps in a cell. */
    public static final int LONGEST_TEXT = 32_767;

    private static final int FLUSHED_ROWS = 100;
    private static final int NARROWEST = 14;
    private static final int WIDEST = 40;

    private final org.dhatim.fastexcel.Workbook book;
    private final Worksheet sheet;
    private final int[] widths;
    private int rows;

    /** Begins a workbook; the caller closes {@code out}. */
    public SheetWriter(OutputStream out, String name, List<String> header) {
        book = new org.dhatim.fastexcel.Workbook(out, "Kontor", null);
        sheet = book.newWorksheet(name);
        sheet.freezePane(0, 1);
        widths = new int[header.size()];
        for (int column = 0; column < header.size(); column++) {
            text(column, header.get(column));
            sheet.style(0, column).bold().set();
        }
        rows = 1;
    }

    /** Adds a row, in which null is an empty cell. */
    public void add(List<? extends @Nullable Value> cells) throws IOException {
        if (rows == Worksheet.MAX_ROWS) {
            throw new KontorException(
                    Code.TOO_MUCH_FOR_WORKBOOK,
                    "there are more than the " + (rows - 1) + " rows that a sheet holds; export them as CSV");
        }
        for (int column = 0; column < cells.size(); column++) {
            var value = cells.get(column);
            if (value != null) {
                cell(column, value);
            }
        }
        rows++;
        if (rows % FLUSHED_ROWS == 0) {
            sheet.flush();
        }
    }

    private void cell(int column, Value value) {
        switch (value) {
            case Value.Text(var text) -> text(column, text);
            case Value.Truth(var truth) -> sheet.value(rows, column, truth);
            case Value.Amount(var number, var format) -> number(column, number, format, number.precision() + 3);
            case Value.Time time ->
                number(column, days(time), time.format(), time.format().code().length());
            // Still no value when the file is imported again.
            case Value.Unusable _ -> sheet.formula(rows, column, "NA()");
        }
    }

    // Shared strings would stay in memory until the end, and only a run keeps the whitespace around it.
    private void text(int column, String text) {
        sheet.inlineString(
                rows,
                column,
                RichText.builder().run(Escapes.encoded(text)).end().build());
        // In this format a text that begins with = stays text when somebody edits it.
        format(column, Formats.TEXT, text.length());
    }

    private void number(int column, BigDecimal number, NumberFormat format, int width) {
        sheet.value(rows, column, number);
        format(column, format.code(), width);
    }

    private static BigDecimal days(Value.Time time) {
        var date = time.date();
        var length = date == null || time.format().kind() != NumberFormat.Kind.DATE
                ? time.length()
                : Duration.between(Epoch.CONTINUOUS.start(), date);
        return BigDecimal.valueOf(length.toMillis()).divide(CellValues.DAY, new MathContext(17));
    }

    // Widths precede the rows in the file, so the first rows decide. A number that does not fit is shown as ###.
    private void format(int column, String code, int width) {
        sheet.style(rows, column).format(code).set();
        if (rows < FLUSHED_ROWS) {
            widths[column] = Math.max(widths[column], Math.clamp(width + 2L, NARROWEST, WIDEST));
            sheet.width(column, widths[column]);
        }
    }

    /** Writes the rest of the workbook. */
    public void finish() throws IOException {
        book.finish();
    }
}
