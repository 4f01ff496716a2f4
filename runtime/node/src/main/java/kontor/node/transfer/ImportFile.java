package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import kontor.kernel.model.Json;
import kontor.node.text.TextInput;
import org.jspecify.annotations.Nullable;

/**
 * A file with rows of a noun. Opening it makes a first pass to infer the meaning of its columns and cells;
 * {@link #each} makes a second pass and yields the rows in the form that the node accepts. Memory use does not grow
 * with the file.
 */
public final class ImportFile {
    private static final Pattern TABLES = Pattern.compile(".*\\.(csv|tsv|txt|tab)");
    private static final Pattern OBJECTS = Pattern.compile(".*\\.(json|ndjson|jsonl)");

    private static final Set<String> TOTALS =
            Set.of("total", "totals", "grandtotal", "sum", "summe", "gesamt", "gesamtsumme", "insgesamt");

    private final Path file;
    private final Table table;
    private final ColumnMapper.Mapping columns;
    private final RepeatedIds ids = new RepeatedIds();
    private long rows;

    private ImportFile(Path file, Table table, ColumnMapper.Mapping columns) {
        this.file = file;
        this.table = table;
        this.columns = columns;
    }

    /**
     * A parsed row.
     *
     * @param row the row as it is in the file
     * @param entity its id and fields, or null if it cannot be parsed
     * @param reason why it cannot be parsed
     */
    public record Item(
            Table.Row row,
            @Nullable ObjectNode entity,
            @Nullable String reason) {
        /** Returns the number of the row's first line. */
        public long line() {
            return row.line();
        }
    }

    /**
     * Describes a column to the user.
     *
     * @param name the column's name in the file
     * @param field the field that it maps to
     * @param read how its cells are interpreted
     */
    public record Told(String name, String field, String read) {}

    /** Opens a file. Throws {@link Unclear} if an ambiguity is resolved neither by the options nor by asking. */
    public static ImportFile open(Path file, NounFields fields, ImportOptions options, Questions questions)
            throws IOException {
        if (Files.size(file) == 0) {
            throw new Unclear(file + " is empty");
        }
        var columns = new ColumnMapper(fields, options);
        var workbook = Workbooks.table(file, options, columns::isKnown, questions);
        var table = workbook == null ? textTable(file, options, columns) : workbook;
        if (table.header().isEmpty()) {
            throw new Unclear(file + " is empty");
        }
        var opened = new ImportFile(file, table, columns.of(table.header()));
        opened.survey(questions);
        return opened;
    }

    private static Table textTable(Path file, ImportOptions options, ColumnMapper columns) throws IOException {
        var text = TextInput.of(file, options.encoding());
        return isTable(file, text)
                ? CsvTable.of(text, options.separator(), columns::isKnown)
                : JsonTable.of(text, columns::isRecord);
    }

    private static boolean isTable(Path file, TextInput text) throws IOException {
        var name = file.toString().toLowerCase(Locale.ROOT);
        if (TABLES.matcher(name).matches() || OBJECTS.matcher(name).matches()) {
            return TABLES.matcher(name).matches();
        }
        try (var reader = text.open()) {
            int first = reader.read();
            while (first >= 0 && Character.isWhitespace(first)) {
                first = reader.read();
            }
            return first != '{' && first != '[';
        }
    }

    private void survey(Questions questions) throws IOException {
        table.each(row -> {
            rows++;
            ids.see(id(row));
            for (var column : columns.taken()) {
                column.inspect(row.cell(column.index()), table.isText());
            }
        });
        columns.taken().forEach(column -> column.parser().settle(questions));
    }

    private String id(Table.Row row) {
        var cell = row.cell(columns.id());
        var text = cell.isNumber() ? Json.text(cell) : cell.asText("");
        return table.isText() ? Cells.plain(text) : text;
    }

    // --- rows

    /** Passes every row to the consumer. */
    public void each(Consumer<Item> consumer) throws IOException {
        table.each(row -> consumer.accept(item(row)));
    }

    private Item item(Table.Row row) {
        var id = id(row);
        if (row.cell(columns.id()).isNull() || id.isEmpty()) {
            return new Item(row, null, "it has no id");
        }
        var strange = table.isGrid() ? whyNotData(row, id) : null;
        if (strange != null) {
            return new Item(row, null, strange);
        }
        if (row.cell(columns.id()) instanceof TypedCell typed && typed.whyNoText() != null) {
            return new Item(row, null, table.cellName(row.line(), columns.id()) + ": " + typed.whyNoText());
        }
        var before = ids.before(id, row.line());
        if (before != null) {
            return new Item(
                    row, null, "the id '" + id + "' is in " + table.place(before) + " already; keep one of the two");
        }
        var entity = Json.object().put("id", id);
        var problems = new ArrayList<String>();
        for (var column : columns.taken()) {
            try {
                put(entity, column, row.cell(column.index()));
            } catch (CellFormatException e) {
                problems.add(table.cellName(row.line(), column.index()) + ": " + e.getMessage());
            }
        }
        return problems.isEmpty() ? new Item(row, entity, null) : new Item(row, null, String.join("; ", problems));
    }

    /**
     * Returns why a line is not a data row, or null if it is one. Otherwise notes below a table would become entities.
     */
    private @Nullable String whyNotData(Table.Row row, String id) {
        int columns = table.header().size();
        if (row.cells().stream().skip(columns).anyMatch(cell -> !cell.isNull())) {
            return "it has more cells than the header; is one with a separator in it not quoted?";
        }
        if (row.cells().size() == 1 && columns > 2) {
            return "it has one cell, and the header " + columns;
        }
        return TOTALS.contains(FuzzyNames.plain(id)) ? "it looks like the sum of the others, not like a row" : null;
    }

    private void put(ObjectNode entity, ImportColumn column, JsonNode cell) {
        if (cell.isMissingNode() || column.field().name().equals("id")) {
            return;
        }
        var value = column.value(cell, table.isText());
        var path = column.field().path();
        var parent = entity;
        for (var name : path.subList(0, path.size() - 1)) {
            parent = parent.get(name) instanceof ObjectNode there ? there : parent.putObject(name);
        }
        parent.set(path.getLast(), value.isNull() && column.isListWhereEmpty() ? Json.list() : value);
    }

    // --- description

    /** Returns the number of rows. */
    public long rows() {
        return rows;
    }

    /** Describes the detected format: encoding and separator. */
    public String told() {
        return table.description();
    }

    /** Names a row for a message, such as {@code line 7}. */
    public String place(Item item) {
        return table.place(item.line());
    }

    /** Describes how each mapped column is interpreted. */
    public List<Told> columns() {
        return columns.taken().stream()
                .map(column -> new Told(
                        column.name(), column.field().name(), column.parser().description()))
                .toList();
    }

    /** Returns the names of the skipped columns. */
    public List<String> left() {
        return columns.left();
    }

    /**
     * Returns the name of a field's column, or the field's own name if it has none, for reporting the node's errors.
     */
    public String columnOf(String field) {
        return columns.taken().stream()
                .filter(column -> column.field().name().equals(field))
                .map(ImportColumn::name)
                .findFirst()
                .orElse(field);
    }

    /** Returns a writer of refused rows; a null {@code target} selects a file next to this one. */
    public RefusedRows refused(@Nullable Path target) {
        if (target != null
                && target.toAbsolutePath()
                        .normalize()
                        .equals(file.toAbsolutePath().normalize())) {
            throw new Unclear("--refused is the file that is imported; name another");
        }
        return new RefusedRows(table, target == null ? RefusedRows.beside(file) : target);
    }
}
