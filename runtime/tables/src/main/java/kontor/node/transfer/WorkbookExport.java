package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.node.transfer.NounFields.Field;
import kontor.node.workbook.SheetWriter;
import kontor.node.workbook.Value;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * Streams the rows of a noun as a workbook, with the columns of {@link CsvExport}. Numbers, booleans, dates and times
 * get cells of their type; a value that such a cell would change is written as text.
 */
public final class WorkbookExport implements TableExport {
    /** The most rows that a sheet holds below its header. */
    public static final int MAX_ROWS = 1_048_575;

    private final List<Field> fields;
    private final SheetWriter sheet;

    /** Streams one sheet, with a column for each field of the shape; the caller closes {@code out}. */
    @ApiStatus.Internal
    public static void writeAll(String name, Shape.Struct shape, Iterator<JsonNode> rows, OutputStream out) {
        var workbook = new WorkbookExport(out, new NounFields(name, shape));
        rows.forEachRemaining(workbook::write);
        workbook.finish();
    }

    /** Begins a workbook whose sheet is named after the noun; the caller closes {@code target}. */
    public WorkbookExport(OutputStream target, NounFields fields) {
        this.fields = fields.leaves();
        this.sheet = new SheetWriter(
                target, fields.noun(), this.fields.stream().map(Field::name).toList());
    }

    @Override
    public void write(JsonNode state) {
        var cells = new ArrayList<@Nullable Value>(fields.size());
        for (var field : fields) {
            var cell = cell(field.shape(), field.in(state));
            if (cell instanceof Value.Text(var text) && text.length() > SheetWriter.LONGEST_TEXT) {
                throw new KontorException(
                        Code.TOO_MUCH_FOR_WORKBOOK,
                        field.name() + " of '" + state.path("id").asText() + "' has " + text.length()
                                + " characters, and a cell holds " + SheetWriter.LONGEST_TEXT
                                + "; export the rows as CSV");
            }
            cells.add(cell);
        }
        try {
            sheet.add(cells);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static @Nullable Value cell(Shape shape, JsonNode value) {
        if (value.isNull() || value.isMissingNode()) {
            return null;
        }
        if (value.isBoolean()) {
            return new Value.Truth(value.booleanValue());
        }
        if (value.isNumber()) {
            var amount = Value.Amount.of(value.decimalValue());
            var exact = shape instanceof Shape.Any ? Json.text(value) : NumberParser.written(value.decimalValue(), '.');
            return amount == null ? new Value.Text(exact) : amount;
        }
        var time = shape instanceof Shape.Time field ? time(field.type(), value.asText()) : null;
        return time == null ? new Value.Text(CsvExport.text(shape, value)) : time;
    }

    // A cell has no zone. An instant is marked as UTC by its format; any other offset is kept as text.
    private static @Nullable Value time(Class<?> type, String text) {
        try {
            if (type == LocalDate.class) {
                return Value.Time.of(LocalDate.parse(text));
            }
            if (type == LocalDateTime.class) {
                return Value.Time.of(LocalDateTime.parse(text), false);
            }
            if (type == LocalTime.class) {
                return Value.Time.of(LocalTime.parse(text));
            }
            if (type == Duration.class) {
                return Value.Time.of(Duration.parse(text));
            }
            return text.endsWith("Z")
                    ? Value.Time.of(LocalDateTime.ofInstant(Instant.parse(text), ZoneOffset.UTC), true)
                    : null;
        } catch (DateTimeException e) {
            // The row is older than the field's type.
            return null;
        }
    }

    @Override
    public void finish() {
        try {
            sheet.finish();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
