package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.node.transfer.NounFields.Field;

/**
 * Writes the rows of a noun as CSV that {@link ImportFile} reads back to the same values, and that spreadsheets open
 * without evaluating formulas. The components of records get columns with dotted names; lists and maps are JSON.
 */
public final class CsvExport implements TableExport, AutoCloseable {
    private final List<Field> fields;
    private final CsvOutput out;
    private final char decimal;

    private CsvExport(NounFields fields, CsvOutput out, char decimal) {
        this.fields = fields.leaves();
        this.out = out;
        this.decimal = decimal;
        out.write(this.fields.stream().map(Field::name).toList());
    }

    /**
     * The format of the output.
     *
     * @param charset the encoding
     * @param mark whether to begin with a byte-order mark, by which spreadsheets recognize UTF-8
     * @param separator the cell separator
     * @param decimal the decimal mark
     */
    public record Form(Charset charset, boolean mark, char separator, char decimal) {
        /** UTF-8, commas and decimal points. */
        public static final Form USUAL = new Form(StandardCharsets.UTF_8, false, ',', '.');
    }

    /** Starts an export to a byte stream. */
    public static CsvExport to(OutputStream target, NounFields fields, Form form) throws IOException {
        var out = new CsvOutput(target, form.charset, form.mark, form.separator);
        return new CsvExport(fields, out, form.decimal);
    }

    /** Starts an export to a writer, which must use the form's encoding. */
    public static CsvExport to(Writer target, NounFields fields, Form form) throws IOException {
        var out = new CsvOutput(target, form.charset, form.mark, form.separator);
        return new CsvExport(fields, out, form.decimal);
    }

    @Override
    public void write(JsonNode state) {
        out.write(fields.stream().map(field -> cell(field, state)).toList());
    }

    private String cell(Field field, JsonNode state) {
        var value = field.in(state);
        if (value.isNull() || value.isMissingNode()) {
            return "";
        }
        return switch (field.shape()) {
            case Shape.Whole _, Shape.Decimal _, Shape.Floating _ ->
                NumberParser.written(value.decimalValue(), decimal);
            default -> value.isNumber() ? Json.text(value) : Cells.escaped(text(field.shape(), value));
        };
    }

    /** Returns a value as text. In a field of any type, text that is valid JSON is quoted, so that it stays text. */
    static String text(Shape shape, JsonNode value) {
        return value.isTextual() && !(shape instanceof Shape.Any && SimpleParser.parsed(value.textValue()) != null)
                ? value.textValue()
                : Json.text(value);
    }

    @Override
    public void flush() {
        out.flush();
    }

    @Override
    public void close() {
        out.close();
    }
}
