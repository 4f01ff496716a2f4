package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.kernel.model.Shape;
import kontor.node.text.TextInput;
import kontor.node.transfer.DumpDetector.Finding;
import kontor.node.transfer.DumpReader.Cell;
import kontor.node.transfer.DumpReader.Syntax;
import kontor.node.transfer.NounFields.Field;
import org.jspecify.annotations.Nullable;

/** A table as PostgreSQL or MySQL writes it. Every text is exact, so nothing is done to it that spreadsheets need. */
final class DumpTable implements Table {
    private final TextInput text;
    private final Finding finding;
    private final Syntax syntax;
    private final List<String> header;
    private final Shape[] shapes;
    private final char decimal;
    /** The columns with numbers and no comma, in which 1.234 is not ambiguous. */
    private final BitSet exact = new BitSet();

    private final Map<Integer, Note> nullWords = new LinkedHashMap<>();
    /** Whether a carriage return before a line feed belongs to the last cell. */
    private final boolean keepsReturns;

    private @Nullable Note emptyCell;
    private @Nullable Note droppedReturn;

    /** Opens a file; {@code columns} is empty if its first line names them. */
    DumpTable(
            TextInput text,
            Finding finding,
            char separator,
            List<String> columns,
            Function<String, @Nullable Field> fields,
            @Nullable Character decimal)
            throws IOException {
        this.text = text;
        this.finding = finding;
        this.decimal = decimal == null ? '.' : decimal;
        var format = finding.format();
        var quotes = format == TextFormat.MYSQL_OUTFILE ? isEnclosed(text, separator, columns) : !format.hasEscapes();
        this.syntax = new Syntax(separator, quotes, format.hasEscapes());
        this.header = columns.isEmpty() ? firstLine(text, syntax) : columns;
        this.shapes = header.stream()
                .map(name -> fields.apply(name) instanceof Field field ? field.shape() : new Shape.Any())
                .toArray(Shape[]::new);
        this.keepsReturns = mayEndWithReturn() && hasPlainLineEnd();
        // A spreadsheet with decimal commas may have got the word NULL from a database.
        if (this.decimal == '.' && (finding.proof() == null || separator != ';')) {
            findExactColumns();
        }
    }

    // A file whose quotes break off is still enclosed: read without them, it would store them.
    private static boolean isEnclosed(TextInput text, char separator, List<String> columns) throws IOException {
        return DumpSigns.of(text, new Syntax(separator, true, true), columns, _ -> null)
                .beginsEnclosed();
    }

    private static List<String> firstLine(TextInput text, Syntax syntax) throws IOException {
        try (var in = text.open()) {
            var first = new DumpReader(in, syntax).next();
            return first == null ? List.of() : first.names();
        }
    }

    // MySQL does not escape a carriage return. PostgreSQL does, but a detected format does not tell the two apart.
    private boolean mayEndWithReturn() {
        return syntax.escapes()
                && (finding.format() != TextFormat.POSTGRES_TEXT || finding.proof() != null)
                && shapes.length > 0
                && shapes[shapes.length - 1] instanceof Shape.Text;
    }

    /** Whether a row ends with a line feed alone. One that a fragment follows may be a text of several lines. */
    private boolean hasPlainLineEnd() throws IOException {
        try (var in = text.open()) {
            var reader = new DumpReader(in, syntax);
            var record = reader.next();
            // Only the batch mode writes a header; any other was added later, with its own line end.
            if (record != null
                    && finding.format() != TextFormat.MYSQL_BATCH
                    && record.names().equals(header)) {
                record = reader.next();
            }
            while (record != null) {
                var next = reader.next();
                if (record.ending() == DumpReader.Ending.LF && isWhole(record) && (next == null || isWhole(next))) {
                    return true;
                }
                record = next;
            }
            return false;
        }
    }

    private boolean isWhole(DumpReader.Record record) {
        return record.cells().size() == header.size();
    }

    private void findExactColumns() throws IOException {
        var found = new BitSet();
        for (int i = 0; i < shapes.length; i++) {
            var shape = shapes[i];
            found.set(
                    i,
                    shape instanceof Shape.Whole || shape instanceof Shape.Decimal || shape instanceof Shape.Floating);
        }
        if (!found.isEmpty()) {
            each(row -> {
                for (int i = found.nextSetBit(0); i >= 0 && row.flaw() == null; i = found.nextSetBit(i + 1)) {
                    found.set(i, row.cell(i).asText("").indexOf(',') < 0);
                }
            });
        }
        exact.or(found);
    }

    @Override
    public List<String> header() {
        return header;
    }

    @Override
    public void each(Consumer<Row> consumer) throws IOException {
        try (var in = text.open()) {
            var reader = new DumpReader(in, syntax);
            var record = reader.next();
            if (record != null && record.names().equals(header)) {
                record = reader.next();
            }
            for (; record != null; record = reader.next()) {
                consumer.accept(row(record));
            }
        }
    }

    private Row row(DumpReader.Record record) {
        var cells = new ArrayList<JsonNode>(record.cells().size());
        for (var cell : cells(record)) {
            int column = cells.size();
            cells.add(column < shapes.length ? value(cell, column, record.line()) : TextNode.valueOf(cell.text()));
        }
        return new Row(record.line(), cells, null, flaw(record));
    }

    private List<Cell> cells(DumpReader.Record record) {
        var last = record.cells().getLast();
        if (record.ending() != DumpReader.Ending.CRLF || last.isQuoted() || last.isBare("\\N") || !mayEndWithReturn()) {
            return record.cells();
        }
        if (!keepsReturns) {
            droppedReturn = droppedReturn != null
                    ? droppedReturn
                    : new Note(
                            Note.Kind.FORMAT,
                            header.getLast(),
                            "every row ends with a carriage return, which is read as part of the line end and not of the text");
            return record.cells();
        }
        var cells = new ArrayList<>(record.cells());
        cells.set(cells.size() - 1, new Cell(last.text() + '\r', last.written() + '\r', false));
        return cells;
    }

    private @Nullable String flaw(DumpReader.Record record) {
        int count = record.cells().size();
        if (count != header.size()) {
            return count > header.size()
                    ? CsvTable.SURPLUS
                    : CsvTable.INCOMPLETE + "it has " + count + " of " + header.size() + " cells";
        }
        // Where rows end with CR LF, MySQL does not escape a line feed. The rest of this text follows as a fragment.
        if (record.ending() == DumpReader.Ending.LF
                && !keepsReturns
                && mayEndWithReturn()
                && !record.cells().getLast().isQuoted()) {
            return CsvTable.INCOMPLETE
                    + "its last text seems to go on in the next line; export it with ENCLOSED BY '\"'";
        }
        return record.ending() == DumpReader.Ending.NONE
                        && !record.cells().getLast().isQuoted()
                ? CsvTable.INCOMPLETE
                        + "a database ends each row with a line end, and this has none; was the file cut off?"
                : null;
    }

    private JsonNode value(Cell cell, int column, long line) {
        var shape = shapes[column];
        if (cell.isBare(finding.nullText())) {
            if (shape instanceof Shape.Text && cell.written().equals("NULL")) {
                nullWords.computeIfAbsent(column, _ -> nullWord(column, line));
            }
            return NullNode.getInstance();
        }
        if (emptyCell == null && cell.isBare("") && !finding.hasUsualNull()) {
            emptyCell = emptyCell(line);
        }
        var value = cell.text();
        if (exact.get(column) && NumberParser.exact(value) instanceof JsonNode number) {
            return number;
        }
        // MySQL writes an empty SET as an empty text.
        return TextNode.valueOf(shape instanceof Shape.ListOf && value.isEmpty() ? "[]" : value);
    }

    private Note emptyCell(long line) {
        var format = finding.format();
        return new Note(
                Note.Kind.FORMAT,
                null,
                "null is '" + finding.nullText() + "', so an empty cell without quotes, as in line " + line
                        + ", is read as an empty text or list"
                        + (format.nullText().isEmpty()
                                ? "; if such cells are null, say --format " + format.word() + " without --null"
                                : ""));
    }

    private Note nullWord(int column, long line) {
        return new Note(
                Note.Kind.FORMAT,
                header.get(column),
                "NULL is read as no value, as in line " + line + "; this format writes the text 'NULL' alike");
    }

    @Override
    public List<Note> notes() {
        var notes = new ArrayList<>(Note.of(text));
        if (finding.proof() != null) {
            notes.add(new Note(
                    Note.Kind.FORMAT,
                    null,
                    "the file is read as with " + finding.option() + ", because of " + finding.proof()
                            + "; if no database has written it, say --format csv"));
        }
        notes.addAll(nullWords.values());
        Stream.ofNullable(emptyCell).forEach(notes::add);
        Stream.ofNullable(droppedReturn).forEach(notes::add);
        return notes;
    }

    @Override
    public String description() {
        return text.encoding().name() + (text.encoding().assumed() ? " (assumed)" : "") + ", "
                + finding.format().description() + ", separator " + CsvTable.name(syntax.separator());
    }

    @Override
    public boolean isText() {
        return false;
    }

    @Override
    public boolean isGrid() {
        return true;
    }

    // CSV that only looks like a database's may have been through a spreadsheet.
    @Override
    public boolean hasOnlyData() {
        return finding.proof() == null || syntax.escapes();
    }

    // The cells that show the format may not be among the refused ones, so these are written as an ordinary table.
    @Override
    public RefusedRows.Sink sink(Path file) throws IOException {
        return CsvTable.sink(file, text.encoding(), syntax.separator(), header, this::ordinary);
    }

    private String ordinary(JsonNode cell) {
        if (cell.isNumber()) {
            return NumberParser.written(cell.decimalValue(), decimal);
        }
        return cell.isNull() ? "" : Cells.escaped(cell.asText());
    }
}
