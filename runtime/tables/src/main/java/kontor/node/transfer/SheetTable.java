package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kontor.node.workbook.SheetReader;
import kontor.node.workbook.SheetReader.Merged;
import kontor.node.workbook.Value;
import kontor.node.workbook.Workbook;
import kontor.node.workbook.Workbook.Sheet;
import org.jspecify.annotations.Nullable;

/** A sheet of a workbook. Its columns are those with a name or a value; empty ones are only layout. */
final class SheetTable implements Table {
    /** The number of rows among which the header is looked for. */
    private static final int SAMPLE_ROWS = 100;

    /** The line of a {@link Sighting}. */
    private static final Pattern LINE = Pattern.compile("(?:^|(?<=' in ))line (\\d{1,10})");

    private final Workbook workbook;
    private final Sheet sheet;
    private final ImportOptions options;
    private final int headerRow;
    private final List<String> header = new ArrayList<>();
    private final List<Integer> columns = new ArrayList<>();
    private final List<Note> notes = new ArrayList<>();
    private final List<Merged> merged = new ArrayList<>();
    private int above;
    private int hiddenRows;

    private SheetTable(Workbook workbook, Sheet sheet, ImportOptions options, int headerRow) {
        this.workbook = workbook;
        this.sheet = sheet;
        this.options = options;
        this.headerRow = headerRow;
    }

    /**
     * Finds the header and the layout of a sheet.
     *
     * @param others the sheets with values that the user has not ruled out by naming this one
     * @param known tests whether a column name is recognized
     */
    static SheetTable of(
            Workbook workbook, Sheet sheet, List<Sheet> others, ImportOptions options, Predicate<String> known)
            throws IOException {
        var table = new SheetTable(workbook, sheet, options, headerRow(workbook, sheet, known));
        if (!others.isEmpty()) {
            table.note(Note.Kind.ROWS, "sheet '" + sheet.name() + "' is read; left out: " + Workbooks.listed(others));
        }
        table.survey();
        return table;
    }

    // A title may precede the header, which is the first row with more than half of the best row's matches.
    private static int headerRow(Workbook workbook, Sheet sheet, Predicate<String> known) throws IOException {
        var matches = new TreeMap<Integer, Long>();
        var _ = workbook.read(sheet, row -> {
            if (!isBlank(row)) {
                var names = row.cells().values().stream().map(SheetTable::name);
                matches.put(row.number(), names.filter(known).count());
            }
            return matches.size() < SAMPLE_ROWS;
        });
        long most = matches.values().stream().max(Long::compare).orElse(0L);
        return matches.entrySet().stream()
                .filter(row -> most == 0 || row.getValue() * 2 > most)
                .findFirst()
                .orElseThrow(() -> new Unclear("sheet '" + sheet.name() + "' is empty"))
                .getKey();
    }

    private static String name(Value cell) {
        return Cells.trimmed(SheetCell.of(cell).asText());
    }

    private static boolean isBlank(SheetReader.Row row) {
        return row.cells().values().stream().allMatch(SheetTable::isBlank);
    }

    private static boolean isBlank(Value cell) {
        return cell instanceof Value.Text(var text) && Cells.trimmed(text).isEmpty();
    }

    private void survey() throws IOException {
        var names = new TreeMap<Integer, String>();
        var percentages = new BitSet();
        var layout = workbook.read(sheet, row -> {
            if (row.number() < headerRow) {
                above += isBlank(row) ? 0 : 1;
                return true;
            }
            hiddenRows += row.hidden() && row.number() > headerRow && !isBlank(row) ? 1 : 0;
            row.cells().forEach((column, cell) -> {
                if (cell instanceof Value.Amount amount && amount.format().isPercentage()) {
                    percentages.set(column);
                }
                if (!names.containsKey(column) && !isBlank(cell)) {
                    names.put(column, row.number() == headerRow ? name(cell) : "column " + SheetReader.letters(column));
                }
            });
            return true;
        });
        columns.addAll(names.keySet());
        header.addAll(names.values());
        layout.merged().stream().sorted(Comparator.comparingInt(Merged::top)).forEach(merged::add);
        percentages.stream()
                .mapToObj(column -> new Note(
                        Note.Kind.NUMBERS, names.get(column), "a percentage counts as a fraction, 19% as 0.19"))
                .forEach(notes::add);
        noteLayout(columns.stream()
                .filter(layout.hiddenColumns()::get)
                .map(names::get)
                .toList());
    }

    private void note(Note.Kind kind, String text) {
        notes.add(new Note(kind, null, text));
    }

    private void noteLayout(List<String> hiddenColumns) {
        if (above > 0) {
            note(
                    Note.Kind.ROWS,
                    "the header is in row " + headerRow + ", and the rows above it are left out: " + above);
        }
        if (hiddenRows > 0) {
            note(Note.Kind.ROWS, "rows that are hidden or filtered out are read too: " + hiddenRows);
        }
        if (!hiddenColumns.isEmpty()) {
            note(Note.Kind.COLUMNS, "hidden columns are read too: " + SimpleParser.listed(hiddenColumns));
        }
    }

    @Override
    public List<String> header() {
        return header;
    }

    @Override
    public void each(Consumer<Row> consumer) throws IOException {
        var ranges = new OpenRanges();
        var _ = workbook.read(sheet, row -> {
            if (row.number() > headerRow && !isBlank(row)) {
                ranges.advanceTo(row.number());
                var cells = new ArrayList<JsonNode>(columns.size());
                for (int column : columns) {
                    var covered = ranges.covered(row.number(), column);
                    cells.add(SheetCell.of(covered == null ? row.cells().get(column) : covered));
                }
                // A filter or an error in the column makes a total differ from the sum of the rows.
                var flaw = row.sums() && !options.allRows()
                        ? "its formula adds up other rows; if it is data, say --all-rows"
                        : null;
                consumer.accept(new Row(row.number(), cells, null, flaw));
            }
            return true;
        });
    }

    /** The merged ranges that reach into the current row. */
    private final class OpenRanges {
        private final List<Merged> open = new ArrayList<>();
        private int next;

        void advanceTo(int row) {
            while (next < merged.size() && merged.get(next).top() <= row) {
                open.add(merged.get(next++));
            }
            open.removeIf(range -> range.bottom() < row);
        }

        // A merged name may hold for each of its rows, and a merged amount for all together.
        @Nullable
        Value covered(int row, int column) {
            for (var range : open) {
                if (range.left() <= column && column <= range.right() && (row > range.top() || column > range.left())) {
                    return new Value.Unusable(
                            "", "it is part of the merged cells " + range.name() + "; unmerge them, and fill in each");
                }
            }
            return null;
        }
    }

    @Override
    public String description() {
        return "workbook, sheet '" + sheet.name() + "'";
    }

    @Override
    public List<Note> notes() {
        return notes;
    }

    @Override
    public boolean isText() {
        return false;
    }

    @Override
    public boolean isGrid() {
        return true;
    }

    @Override
    public String place(long line) {
        return "sheet '" + sheet.name() + "', row " + line;
    }

    @Override
    public String withPlaces(String sentence) {
        return LINE.matcher(sentence)
                .replaceAll(line -> Matcher.quoteReplacement(place(Long.parseLong(line.group(1)))));
    }

    @Override
    public String cellName(long line, int column) {
        return header.get(column) + " (" + SheetReader.letters(columns.get(column)) + line + ")";
    }

    @Override
    public RefusedRows.Sink sink(Path file) throws IOException {
        return RefusedCells.sink(file, sheet.name(), header, options);
    }
}
