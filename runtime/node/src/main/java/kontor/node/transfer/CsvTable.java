package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import de.siegmar.fastcsv.reader.CsvParseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import kontor.node.text.TextInput;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** A CSV file with any separator. */
final class CsvTable implements Table {
    private static final int START = 256 * 1024;

    private final TextInput text;
    private final CsvFormat format;

    private CsvTable(TextInput text, CsvFormat format) {
        this.text = text;
        this.format = format;
    }

    static CsvTable of(TextInput text, @Nullable Character separator, Predicate<String> known) throws IOException {
        return new CsvTable(text, CsvFormat.of(start(text), separator, known));
    }

    private static String start(TextInput text) throws IOException {
        var buffer = new char[START];
        int count = 0;
        try (var reader = text.open()) {
            int more = reader.read(buffer, 0, START);
            while (more > 0) {
                count += more;
                more = reader.read(buffer, count, START - count);
            }
        }
        var start = new String(buffer, 0, count);
        // The last line may be incomplete.
        int end = count < START ? -1 : Math.max(start.lastIndexOf('\n'), start.lastIndexOf('\r'));
        return end < 0 ? start : start.substring(0, end + 1);
    }

    @Override
    public List<String> header() {
        return format.header();
    }

    @Override
    public void each(Consumer<Row> consumer) throws IOException {
        try (var reader = CsvFormat.reader(text.open(), format.separator(), format.quote(), false)) {
            int above = format.above() + 1;
            for (var record : reader) {
                if (above > 0) {
                    above--;
                } else if (!record.isEmpty()) {
                    consumer.accept(row(record));
                }
            }
        } catch (CsvParseException e) {
            throw new KontorException(
                    Code.UNREADABLE_IMPORT,
                    "the rest of the table cannot be read: " + reason(e)
                            + "; a quote is missing, or one too many, there or before",
                    e);
        }
    }

    private static String reason(Throwable failure) {
        var cause = failure.getCause() == null ? failure : failure.getCause();
        return String.valueOf(cause.getMessage());
    }

    private static Row row(CsvFormat.Record record) {
        var cells = new ArrayList<JsonNode>(record.cells().size());
        for (var cell : record.cells()) {
            cells.add(cell.isEmpty() ? NullNode.getInstance() : TextNode.valueOf(cell));
        }
        return new Row(record.line(), cells, null);
    }

    @Override
    public String description() {
        var separator = format.separator() == '\t' ? "tab" : "'" + format.separator() + "'";
        var above = format.above() == 0 ? "" : ", header after " + format.above() + " other lines";
        return text.encoding().name() + (text.encoding().assumed() ? " (assumed)" : "") + ", separator " + separator
                + above;
    }

    @Override
    public boolean isText() {
        return true;
    }

    @Override
    public RefusedRows.Sink sink(Path file) throws IOException {
        var encoding = text.encoding();
        var writer =
                new CsvOutput(Files.newOutputStream(file), encoding.charset(), encoding.mark() > 0, format.separator());
        // A file of refused rows that is imported again already has the reason column.
        var columns = IntStream.range(0, format.header().size())
                .filter(i -> !format.header().get(i).equals(RefusedRows.REASON))
                .toArray();
        writer.write(cells(columns, format.header()::get, RefusedRows.REASON));
        var encoder = encoding.charset().newEncoder();
        return new RefusedRows.Sink() {
            @Override
            public void add(Row row, String reason) {
                var encodable = encoder.canEncode(reason) ? reason : reason.replaceAll("[^\\x20-\\x7e]", "?");
                writer.write(cells(columns, i -> row.cell(i).asText(""), Cells.escaped(encodable)));
            }

            @Override
            public void close() {
                writer.close();
            }
        };
    }

    private static List<String> cells(int[] columns, IntFunction<String> cell, String last) {
        return IntStream.concat(IntStream.of(columns), IntStream.of(-1))
                .mapToObj(i -> i < 0 ? last : cell.apply(i))
                .toList();
    }
}
