package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import kontor.kernel.Limits;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.node.transfer.DateTimeParser.Kind;
import kontor.node.transfer.NounFields.Field;
import org.jspecify.annotations.Nullable;

/**
 * A column of an imported file that maps to a field.
 */
final class ImportColumn {
    /** A column that names its zone, as Stripe's do, is not in that of {@code --zone}. */
    private static final Pattern IN_UTC = Pattern.compile("(?i)(\\(UTC\\)|[ _]UTC)$");

    private final int index;
    private final String name;
    private final Field field;
    private final List<String> writtenPath;
    private final CellParser parser;
    private final LostDigits lostDigits;
    private @Nullable Sighting marked;
    private @Nullable Sighting wholeAmount;

    private ImportColumn(int index, String name, Field field, List<String> writtenPath, CellParser parser) {
        this.writtenPath = writtenPath;
        this.index = index;
        this.name = name;
        this.field = field;
        this.parser = parser;
        this.lostDigits = new LostDigits(name);
    }

    static ImportColumn of(int index, String name, Field field, ImportOptions options) {
        return of(index, name, field, field.path(), options);
    }

    static ImportColumn of(int index, String name, Field field, List<String> writtenPath, ImportOptions options) {
        return new ImportColumn(index, name, field, writtenPath, parser(name, field.shape(), options));
    }

    /** Returns the path of its field in the present or former names by which the column was matched. */
    List<String> writtenPath() {
        return writtenPath;
    }

    /** Returns the value of a cell, or the former name of an enum constant if the cell has that. */
    JsonNode asWritten(JsonNode value, JsonNode cell) {
        if (!(field.shape() instanceof Shape.Choice choice) || FuzzyNames.match(value.asText(), cell.asText())) {
            return value;
        }
        return choice.aliases().keySet().stream()
                .filter(former -> FuzzyNames.match(former, cell.asText()))
                .findFirst()
                .map(Json::of)
                .orElse(value);
    }

    /** Returns the column's index in a row. */
    int index() {
        return index;
    }

    /** Returns the column's name in the file. */
    String name() {
        return name;
    }

    Field field() {
        return field;
    }

    CellParser parser() {
        return parser;
    }

    private static CellParser parser(String column, Shape shape, ImportOptions options) {
        return switch (shape) {
            case Shape.Text _ -> SimpleParser.text();
            case Shape.Choice choice when choice.equals(NounFields.CURRENCY) -> SimpleParser.currency();
            case Shape.Bool _ -> SimpleParser.truth();
            case Shape.Choice choice -> SimpleParser.choice(choice);
            case Shape.Whole _, Shape.Decimal _, Shape.Floating _ -> new NumberParser(column, options.decimal());
            case Shape.Time time -> time(column, time.type(), options);
            case Shape.ListOf(var element)
            when element instanceof Shape.Struct || element instanceof Shape.ListOf || element instanceof Shape.MapOf ->
                ListParser.ofStructures(column, parser(column, element, options));
            case Shape.ListOf(var element) -> new ListParser(column, parser(column, element, options), options.lists());
            case Shape.MapOf _, Shape.Struct _ -> SimpleParser.json();
            case Shape.Any _ -> SimpleParser.any();
        };
    }

    private static CellParser time(String column, Class<?> type, ImportOptions options) {
        if (type == Duration.class) {
            return new DateTimeParser.OfDuration();
        }
        if (type == LocalTime.class) {
            return new DateTimeParser.OfDay();
        }
        var kind = type == LocalDate.class ? Kind.DATE : type == LocalDateTime.class ? Kind.LOCAL : Kind.MOMENT;
        var given = options.times();
        var hints = IN_UTC.matcher(column).find()
                ? new DateTimeParser.Hints(given.order(), given.firstYear(), ZoneOffset.UTC)
                : given;
        return new DateTimeParser(column, kind, hints);
    }

    private boolean isText() {
        return field.shape() instanceof Shape.Text || field.shape() instanceof Shape.Any;
    }

    // --- cells

    /** Inspects a cell in the first pass, before any is parsed. */
    void inspect(JsonNode cell, boolean escaped, long line) {
        if (cell instanceof TypedCell typed) {
            inspect(typed, line);
        } else if (isRead(cell)) {
            var text = text(cell, escaped);
            if (escaped && Cells.plain(cell.asText()).length() != cell.asText().length()) {
                marked = marked == null ? new Sighting(cell.asText(), line) : marked;
            } else if (escaped) {
                lostDigits.inspect(text, line);
            }
            if (wholeAmount == null && field.shape() instanceof Shape.Whole && text.endsWith(".00")) {
                wholeAmount = new Sighting(text, line);
            }
            if (!text.isEmpty() && text.length() <= longest()) {
                parser.inspect(text, line);
            }
        }
    }

    private void inspect(TypedCell cell, long line) {
        var currency = cell.currency();
        if (currency != null && parser instanceof NumberParser numbers) {
            numbers.currency(currency, new Sighting(currency + " " + cell.asText(), line));
        }
        try {
            inspect(cell.as(field.shape()), false, line);
        } catch (CellFormatException _) {
            // Its row is refused in the second pass.
        }
    }

    /** Returns the most characters of a cell; a longer one is refused unread. */
    private int longest() {
        return switch (field.shape()) {
            case Shape.Text _, Shape.Any _, Shape.ListOf _, Shape.MapOf _, Shape.Struct _ -> Limits.ENTITY;
            default -> Amount.MAX_LENGTH;
        };
    }

    /** Parses a cell, or throws {@link CellFormatException}. */
    JsonNode value(JsonNode cell, boolean escaped) {
        if (cell instanceof TypedCell typed) {
            return read(typed.as(field.shape()), false);
        }
        refuseLostDigits(cell, escaped);
        return read(cell, escaped);
    }

    private JsonNode read(JsonNode cell, boolean escaped) {
        if (!isRead(cell)) {
            return cell;
        }
        var text = text(cell, escaped);
        if (text.length() > longest()) {
            throw new CellFormatException(
                    "it has " + text.length() + " characters; at most " + longest() + " are taken");
        }
        return text.isEmpty() && !isText() ? NullNode.getInstance() : parser.parse(text);
    }

    private void refuseLostDigits(JsonNode cell, boolean escaped) {
        if (cell.isBigDecimal()
                && (field.shape() instanceof Shape.Text || field.shape() instanceof Shape.Whole)
                && LostDigits.isShortened(cell.decimalValue())) {
            throw LostDigits.refusal(cell.decimalValue().toString());
        }
        if (escaped && cell.isTextual()) {
            var text = cell.textValue();
            if (LostDigits.isShortened(Cells.trimmed(text), false) || lostDigits.isZeroed(text)) {
                throw LostDigits.refusal(text);
            }
        }
    }

    /** Returns the guesses and omissions in reading the column. */
    List<Note> notes() {
        var notes = new ArrayList<>(parser.notes());
        notes.addAll(lostDigits.notes());
        if (wholeAmount != null) {
            notes.add(new Note(
                    Note.Kind.NUMBERS,
                    name,
                    "the field holds whole numbers, and " + wholeAmount + " is not converted to cents"));
        }
        if (marked != null) {
            notes.add(new Note(
                    Note.Kind.MARKS,
                    name,
                    "the apostrophe or other mark that protects text is removed: " + marked + " is read as "
                            + Cells.quoted(Cells.plain(marked.cell()))));
        }
        return notes;
    }

    // A JSON value that already has the field's type needs no parsing.
    private boolean isRead(JsonNode cell) {
        return switch (cell.getNodeType()) {
            case STRING -> true;
            case NUMBER -> !(field.shape() instanceof Shape.Any) && !(parser instanceof NumberParser);
            case BOOLEAN -> field.shape() instanceof Shape.Text;
            default -> false;
        };
    }

    private String text(JsonNode cell, boolean escaped) {
        var text = cell.isNumber() ? Json.text(cell) : cell.asText();
        var plain = escaped ? Cells.plain(text) : text;
        return isText() ? plain : Cells.trimmed(plain);
    }

    /** Returns whether an empty cell means an empty list, because the field is required. */
    boolean isListWhereEmpty() {
        return field.required() && field.shape() instanceof Shape.ListOf;
    }
}
