package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kontor.kernel.model.Json;
import kontor.kernel.model.Sizes;
import kontor.node.text.TextInput;
import kontor.node.transfer.NonData.Verdict;
import org.jspecify.annotations.Nullable;

/**
 * A file with rows of a noun. Opening it makes a first pass to infer the meaning of its columns and cells;
 * {@link #each} makes a second pass and yields the rows in the form that the node accepts. Memory use does not grow
 * with the file.
 */
public final class ImportFile {
    private static final Pattern TABLES = Pattern.compile(".*\\.(csv|tsv|txt|tab)");
    private static final Pattern OBJECTS = Pattern.compile(".*\\.(json|ndjson|jsonl)");

    private static final int MAX_ROW_NOTES = 20;

    private final Path file;
    private final Table table;
    private final ColumnMapper.Mapping columns;
    private final @Nullable NonData nonData;
    private final @Nullable NumberParser[] numbers;
    private final RepeatedIds ids = new RepeatedIds();
    private final UniqueCells uniqueCells;
    private final List<Note> notes = new ArrayList<>();
    private final List<Note> rowNotes = new ArrayList<>();
    private final boolean generatesIds;
    private final KeptSpaces spaces;
    private long rows;
    private long leftOut;
    private long noted;

    private ImportFile(Path file, Table table, ColumnMapper.Mapping columns, NounFields fields, ImportOptions options) {
        this.file = file;
        this.table = table;
        this.columns = columns;
        this.generatesIds = options.generateIds();
        this.spaces = new KeptSpaces(table, generatesIds ? null : columns.id());
        this.numbers = new NumberParser[table.header().size()];
        for (var column : columns.taken()) {
            numbers[column.index()] = column.parser() instanceof NumberParser parser ? parser : null;
        }
        this.nonData = !table.hasOnlyData() && !options.allRows()
                ? new NonData(table, columns.id().index(), this::number)
                : null;
        this.uniqueCells = new UniqueCells(
                table,
                columns.taken().stream()
                        .filter(one -> fields.isUnique(one.field()))
                        .toList());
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

        /** Returns about how many bytes the row holds in memory, for bounding a batch. */
        public long size() {
            return row.source() != null
                    ? Sizes.of(row.source()) + 8L * row.cells().size()
                    : row.cells().stream()
                            .mapToLong(cell -> 8 + cell.asText("").length())
                            .sum();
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
        return open(file, fields, options, DumpOptions.NONE, questions);
    }

    /** Opens a file that may be the export of a database. */
    public static ImportFile open(
            Path file, NounFields fields, ImportOptions options, DumpOptions dump, Questions questions)
            throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new Unclear(file + " is a folder, a pipe or a device; an import needs a file that it can read twice");
        }
        if (Files.size(file) == 0) {
            throw new Unclear(file + " is empty");
        }
        var columns = new ColumnMapper(fields, options);
        var workbook = Workbooks.table(file, options, columns::isKnown, questions);
        if (workbook != null && dump.format() != null) {
            throw new Unclear("--format applies only to text, and " + file + " is a workbook");
        }
        var table = workbook == null ? textTable(file, options, dump, columns, questions) : workbook;
        if (table.header().isEmpty()) {
            throw new Unclear(file + " is empty");
        }
        var idle = columns.idleOptions(table.header());
        if (!idle.isEmpty() && table.isGrid()) {
            throw new Unclear(idle.getFirst());
        }
        var opened = new ImportFile(file, table, columns.of(table.header()), fields, options);
        // The columns of JSON are only the members that happen to occur.
        idle.forEach(text -> opened.notes.add(new Note(Note.Kind.COLUMNS, null, text)));
        if (options.generateIds()) {
            opened.noteRenames(fields);
        }
        opened.survey(questions);
        return opened;
    }

    private void noteRenames(NounFields fields) {
        var renamed = columns.taken().stream()
                .filter(column -> fields.isRenamed(column.field()))
                .map(ImportColumn::name)
                .toList();
        if (!renamed.isEmpty()) {
            notes.add(new Note(
                    Note.Kind.COLUMNS,
                    null,
                    "there was a rename in " + SimpleParser.listed(renamed, Cells::brief)
                            + "; a row that was imported before it keeps its generated id only if the file or --map has the former names,"
                            + " and none is inside a list or JSON. Otherwise it is created again"));
        }
    }

    private static Table textTable(
            Path file, ImportOptions options, DumpOptions dump, ColumnMapper columns, Questions questions)
            throws IOException {
        var text = TextInput.of(
                file,
                options.encoding(),
                (question, answers, likely) ->
                        questions.choose(question, answers, "say which encoding it has, as in --encoding " + likely));
        if (dump.format() != null || isTable(file, text)) {
            return TextTables.open(text, options, dump, columns, questions);
        }
        if (options.separator() != null) {
            throw new Unclear("--separator applies only to CSV, and " + file + " is JSON");
        }
        return JsonTable.of(text, columns::isRecord);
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
            if (nonData != null) {
                nonData.inspect(row);
            }
            // The cells of a flawed row are in the wrong columns, or incomplete.
            if (row.flaw() == null) {
                if (!generatesIds) {
                    ids.see(id(row));
                    columns.id().inspect(row.cell(columns.id().index()), table.isText(), row.line());
                    spaces.inspect(row, columns.id());
                }
                for (var column : columns.taken()) {
                    spaces.inspect(row, column);
                    column.inspect(row.cell(column.index()), table.isText(), row.line());
                }
            }
        });
        settle(questions);
        if (uniqueCells.any()) {
            table.each(uniqueCells::inspect);
        }
    }

    private void settle(Questions questions) {
        Questions placed = (question, answers, option) -> questions.choose(table.withPlaces(question), answers, option);
        try {
            columns.taken().forEach(column -> column.parser().settle(placed));
        } catch (Unclear e) {
            throw new Unclear(table.withPlaces(String.valueOf(e.getMessage())));
        }
    }

    private String id(Table.Row row) {
        var cell = row.cell(columns.id().index());
        var text = cell.isNumber() ? Json.text(cell) : cell.asText("");
        return table.isText() ? Cells.plain(text) : table.isGrid() ? Cells.trimmed(text) : text;
    }

    private @Nullable BigDecimal number(int column, JsonNode cell) {
        var parser = numbers[column];
        if (parser == null && !mayBeNumber(cell.asText())) {
            return null;
        }
        var text = Cells.plain(cell.asText());
        return cell instanceof TypedCell
                ? NumberParser.parsed(text, '.')
                : parser == null ? NumberParser.either(text) : parser.value(text);
    }

    // Most cells of other columns are words or dates, and parsing them all would double the time of a pass.
    private static boolean mayBeNumber(String text) {
        int dots = 0;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            dots += next == '.' ? 1 : 0;
            if (Character.isLetter(next) || next == '/' || next == ':') {
                return false;
            }
        }
        return dots != 2 || text.indexOf(',') > 0;
    }

    // --- rows

    /** Passes every row to the consumer, except those that are certainly not data. */
    public void each(Consumer<Item> consumer) throws IOException {
        var judge = nonData == null ? null : nonData.pass();
        var generated = generatesIds ? new GeneratedIds() : null;
        rowNotes.clear();
        leftOut = 0;
        noted = 0;
        table.each(row -> {
            var verdict = judge == null ? Verdict.DATA : judge.judge(row);
            if (verdict.isLeftOut()) {
                leftOut++;
                note(row, verdict.text + ", and is left out");
                return;
            }
            var flaw = row.flaw() == null && verdict.isDoubt()
                    ? "it " + verdict.text + "; if it is data, say --all-rows"
                    : row.flaw();
            var item = flaw == null ? item(row, generated) : new Item(row, null, flaw);
            if (verdict.isNoted() && item.reason() == null) {
                note(row, verdict.text);
            }
            consumer.accept(item);
        });
    }

    private void note(Table.Row row, String what) {
        if (++noted <= MAX_ROW_NOTES) {
            var cells = row.cells().stream().map(cell -> cell.asText("")).filter(cell -> !cell.isEmpty());
            rowNotes.add(new Note(
                    Note.Kind.ROWS,
                    null,
                    table.place(row.line()) + " " + what + ": "
                            + Cells.quoted(cells.collect(Collectors.joining(" ")))));
        }
    }

    private Item item(Table.Row row, @Nullable GeneratedIds generated) {
        if (row.cells().stream().skip(table.header().size()).anyMatch(cell -> !cell.isNull())) {
            return new Item(row, null, "it has more cells than the header");
        }
        if (generated != null) {
            // The id comes from the file's own names, so that a rename does not change it.
            var written = Json.object();
            var item = withFields(
                    row,
                    Json.object(),
                    new LinkedHashSet<>(),
                    (column, value) -> put(
                            written, column, column.writtenPath(), column.asWritten(value, row.cell(column.index()))));
            if (item.entity() != null) {
                item.entity().put("id", generated.next(written));
            }
            return item;
        }
        var id = id(row);
        var idCell = row.cell(columns.id().index());
        if (idCell.isNull() || id.isEmpty()) {
            return new Item(row, null, "it has no id");
        }
        var problems = new LinkedHashSet<String>();
        var entity = Json.object().put("id", id);
        read(row, columns.id(), problems, _ -> {});
        var before = problems.isEmpty() ? ids.before(id, row.line()) : null;
        if (before != null) {
            return new Item(
                    row,
                    null,
                    "the id " + Cells.quoted(id) + " is in " + table.place(before) + " already; keep one of the two");
        }
        return withFields(row, entity, problems, (_, _) -> {});
    }

    private Item withFields(
            Table.Row row, ObjectNode entity, Set<String> problems, BiConsumer<ImportColumn, JsonNode> eachValue) {
        for (var column : columns.taken()) {
            if (!column.field().name().equals("id")) {
                read(row, column, problems, value -> {
                    put(entity, column, column.field().path(), value);
                    eachValue.accept(column, value);
                });
            }
        }
        var reason = problems.isEmpty() ? uniqueCells.whyRepeated(row) : String.join("; ", problems);
        return new Item(row, reason == null ? entity : null, reason);
    }

    private void read(Table.Row row, ImportColumn column, Set<String> problems, Consumer<JsonNode> consumer) {
        var cell = row.cell(column.index());
        try {
            if (!cell.isMissingNode()) {
                consumer.accept(column.value(cell, table.isText()));
            }
        } catch (CellFormatException e) {
            problems.add(table.cellName(row.line(), column.index()) + ": " + e.getMessage());
        }
    }

    private static void put(ObjectNode entity, ImportColumn column, List<String> path, JsonNode value) {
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

    /** Returns the number of rows that {@link #each} has left out, because they are not data. */
    public long leftOut() {
        return leftOut;
    }

    /** Whether a row may get the id of an equal row that an earlier import has taken from the same source. */
    public boolean mayRepeatIds() {
        return generatesIds && table.header().contains(RefusedRows.REASON);
    }

    /** Returns false if the file certainly has no row with this id. */
    public boolean mayHave(String id) {
        return !generatesIds && ids.mayHave(id);
    }

    /** Returns everything that was guessed or dropped. It is complete after {@link #each}. */
    public List<Note> notes() {
        var all = new LinkedHashSet<>(table.notes());
        all.addAll(notes);
        var left = new ArrayList<>(columns.left());
        left.remove(RefusedRows.REASON);
        left.remove(columns.id().name());
        if (!left.isEmpty()) {
            all.add(new Note(
                    Note.Kind.COLUMNS,
                    null,
                    "left out: " + SimpleParser.listed(left, Cells::brief)
                            + (left.size() == 1 ? " (a column)" : " (columns)")));
        }
        all.addAll(columns.id().notes());
        all.addAll(spaces.notes());
        columns.taken().stream()
                .flatMap(column -> column.notes().stream())
                .forEach(note -> all.add(new Note(note.kind(), note.column(), table.withPlaces(note.text()))));
        all.addAll(rowNotes);
        if (noted > MAX_ROW_NOTES) {
            all.add(new Note(
                    Note.Kind.ROWS,
                    null,
                    "there are " + (noted - MAX_ROW_NOTES) + " more such rows; in all " + leftOut + " are left out"));
        }
        return List.copyOf(all);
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
        var folder = target == null ? null : target.toAbsolutePath().getParent();
        if (target != null && (folder == null || !Files.isDirectory(folder) || Files.isDirectory(target))) {
            throw new Unclear("--refused is '" + target + "'; expected a file in a folder that exists");
        }
        return new RefusedRows(table, target == null ? RefusedRows.beside(file) : target);
    }
}
