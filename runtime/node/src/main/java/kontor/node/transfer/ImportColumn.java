package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.node.transfer.DateTimeParser.Kind;
import kontor.node.transfer.NounFields.Field;

/**
 * A column of an imported file that maps to a field.
 *
 * @param index the column's index in a row
 * @param name the column's name in the file
 * @param field the field that it maps to
 * @param parser the parser for its cells
 */
record ImportColumn(int index, String name, Field field, CellParser parser) {
    static ImportColumn of(int index, String name, Field field, ImportOptions options) {
        return new ImportColumn(index, name, field, parser(name, field.shape(), options));
    }

    private static CellParser parser(String column, Shape shape, ImportOptions options) {
        return switch (shape) {
            case Shape.Text _ -> SimpleParser.text();
            case Shape.Bool _ -> SimpleParser.truth();
            case Shape.Choice choice -> SimpleParser.choice(choice.names());
            case Shape.Whole _, Shape.Decimal _, Shape.Floating _ -> new NumberParser(column, options.decimal());
            case Shape.Time time -> time(column, time.type(), options);
            case Shape.ListOf(Shape.Struct _), Shape.ListOf(Shape.ListOf _), Shape.ListOf(Shape.MapOf _) ->
                SimpleParser.json();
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
        return new DateTimeParser(column, kind, options.times());
    }

    private boolean isText() {
        return field.shape() instanceof Shape.Text || field.shape() instanceof Shape.Any;
    }

    // --- cells

    /** Inspects a cell in the first pass, before any is parsed. */
    void inspect(JsonNode cell, boolean escaped) {
        if (cell instanceof TypedCell typed) {
            inspect(typed);
        } else if (isRead(cell)) {
            var text = text(cell, escaped);
            if (!text.isEmpty()) {
                parser.inspect(text);
            }
        }
    }

    private void inspect(TypedCell cell) {
        try {
            inspect(cell.as(field.shape()), false);
        } catch (CellFormatException _) {
            // Its row is refused in the second pass.
        }
    }

    /** Parses a cell, or throws {@link CellFormatException}. */
    JsonNode value(JsonNode cell, boolean escaped) {
        if (cell instanceof TypedCell typed) {
            return value(typed.as(field.shape()), false);
        }
        if (!isRead(cell)) {
            return cell;
        }
        var text = text(cell, escaped);
        return text.isEmpty() && !isText() ? NullNode.getInstance() : parser.parse(text);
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
