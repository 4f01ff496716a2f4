package kontor.node.transfer;

import java.io.IOException;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import kontor.kernel.model.Shape;
import kontor.node.text.TextInput;
import kontor.node.transfer.DumpReader.Cell;
import kontor.node.transfer.DumpReader.Syntax;
import kontor.node.transfer.NounFields.Field;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** What a file shows of the program that has written it, if it is split by one syntax. */
final class DumpSigns {
    private static final Pattern LETTER_ESCAPE = Pattern.compile("(?<!\\\\)\\\\[a-z]");

    private final Map<Sign, Sighting> seen = new EnumMap<>(Sign.class);
    private final char separator;
    private final BitSet quoted = new BitSet();
    private final BitSet bare = new BitSet();
    private boolean isReadable = true;
    private boolean isEven = true;
    private boolean hasCrlf;
    private boolean hasBareWords;

    /** A cell that is typical of a database. A typed one is in a field where it cannot be anybody's text. */
    enum Sign {
        SLASH_N,
        TYPED_SLASH_N,
        NULL,
        TYPED_NULL,
        /** A backslash in any cell but {@code \N}. */
        BACKSLASH,
        LETTER_ESCAPE,
        QUOTED,
        QUOTED_EMPTY,
        /** An empty cell without quotes, which is null in PostgreSQL's CSV unless it was told another mark. */
        BARE_EMPTY,
        /** A text without quotes that begins or ends with whitespace. */
        SPACES,
        /** A boolean or an array as PostgreSQL writes it. */
        POSTGRES
    }

    private DumpSigns(char separator) {
        this.separator = separator;
    }

    /** Reads a whole file; {@code header} is empty if its first line names the columns. */
    static DumpSigns of(TextInput text, Syntax syntax, List<String> header, Function<String, @Nullable Field> fields)
            throws IOException {
        var signs = new DumpSigns(syntax.separator());
        try (var in = text.open()) {
            var reader = new DumpReader(in, syntax);
            var first = header.isEmpty() ? reader.next() : null;
            var shapes = (first == null ? header : first.names())
                    .stream()
                            .map(name -> fields.apply(name) instanceof Field field ? field.shape() : new Shape.Any())
                            .toList();
            for (var record = reader.next(); record != null; record = reader.next()) {
                signs.see(record, shapes);
            }
        } catch (KontorException e) {
            if (!Code.UNREADABLE_IMPORT.is(e.code())) {
                throw e;
            }
            signs.isReadable = false;
        }
        return signs;
    }

    private void see(DumpReader.Record record, List<Shape> shapes) {
        hasCrlf |= record.ending() == DumpReader.Ending.CRLF;
        if (record.cells().size() != shapes.size()) {
            isEven = false;
            // Its cells are not those of their columns, but may show why.
            record.cells().forEach(cell -> see(cell, new Shape.Any(), record.line()));
            return;
        }
        for (int i = 0; i < shapes.size(); i++) {
            var cell = record.cells().get(i);
            see(cell, shapes.get(i), record.line());
            if (!cell.isBare("\\N")) {
                (cell.isQuoted() ? quoted : bare).set(i);
                hasBareWords |= !cell.isQuoted() && separator == '\t' && hasLetters(cell.written());
            }
        }
    }

    private void see(Cell cell, Shape shape, long line) {
        var written = cell.written();
        if (cell.isBare("")) {
            add(Sign.BARE_EMPTY, cell, line);
        } else if (cell.isBare("\\N")) {
            add(isTyped(shape) ? Sign.TYPED_SLASH_N : Sign.SLASH_N, cell, line);
        } else if (cell.isBare("NULL")) {
            if (isTyped(shape) || shape instanceof Shape.Text || shape instanceof Shape.ListOf) {
                add(isTyped(shape) ? Sign.TYPED_NULL : Sign.NULL, cell, line);
            }
        } else if (written.indexOf('\\') >= 0) {
            add(Sign.BACKSLASH, cell, line);
            if (!has(Sign.LETTER_ESCAPE) && LETTER_ESCAPE.matcher(written).find()) {
                add(Sign.LETTER_ESCAPE, cell, line);
            }
        }
        if (cell.isQuoted()) {
            add(written.isEmpty() && shape instanceof Shape.Text ? Sign.QUOTED_EMPTY : Sign.QUOTED, cell, line);
        } else if (shape instanceof Shape.Text && !has(Sign.SPACES) && isPadded(written)) {
            add(Sign.SPACES, cell, line);
        }
        if ((shape instanceof Shape.Bool && (cell.isBare("t") || cell.isBare("f")))
                || (shape instanceof Shape.ListOf && !has(Sign.POSTGRES) && PostgresArray.parse(cell.text()) != null)) {
            add(Sign.POSTGRES, cell, line);
        }
    }

    // An ordinary table may have spaces around a quoted cell.
    private static boolean isPadded(String cell) {
        var text = Cells.trimmed(cell);
        return text.length() != cell.length() && !text.startsWith("\"");
    }

    private static boolean hasLetters(String cell) {
        return cell.chars().anyMatch(one -> Character.isLetter(one) && one != 'e');
    }

    private static boolean isTyped(Shape shape) {
        return switch (shape) {
            case Shape.Text _, Shape.Any _ -> false;
            case Shape.ListOf(var element) -> isTyped(element);
            case Shape.Choice choice -> choice.names().stream().noneMatch("null"::equalsIgnoreCase);
            default -> true;
        };
    }

    private void add(Sign sign, Cell cell, long line) {
        seen.computeIfAbsent(sign, _ -> new Sighting(cell.written(), line));
    }

    boolean has(Sign sign) {
        return seen.containsKey(sign);
    }

    /** Returns the first cell of the first of these signs that the file has, or null. */
    @Nullable
    Sighting first(Sign... signs) {
        for (var sign : signs) {
            if (has(sign)) {
                return seen.get(sign);
            }
        }
        return null;
    }

    /** Whether the whole file follows the syntax. */
    boolean isReadable() {
        return isReadable;
    }

    /** Whether it is readable, and each row has as many cells as the header. */
    boolean isRegular() {
        return isReadable && isEven;
    }

    /** Whether all values of some column are quoted, as MySQL's {@code ENCLOSED BY} does it. */
    boolean isEnclosed() {
        return isReadable && beginsEnclosed();
    }

    /** Whether the rows are enclosed as far as they could be read. Between tabs, quotes beside bare words are text. */
    boolean beginsEnclosed() {
        return !hasBareWords && quoted.stream().anyMatch(column -> !bare.get(column));
    }

    boolean hasCrlf() {
        return hasCrlf;
    }
}
