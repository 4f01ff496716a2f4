package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.node.transfer.NounFields.Field;
import kontor.node.transfer.TimeReading.Kind;

/**
 * A column of an imported file that maps to a field.
 *
 * @param place the column's index in a row
 * @param name the column's name in the file
 * @param field the field that it maps to
 * @param reading the parser for its cells
 */
record Column(int place, String name, Field field, Reading reading) {
    static Column of(int place, String name, Field field, ImportOptions options) {
        return new Column(place, name, field, reading(name, field.shape(), options));
    }

    private static Reading reading(String column, Shape shape, ImportOptions options) {
        return switch (shape) {
            case Shape.Text _ -> PlainReading.text();
            case Shape.Bool _ -> PlainReading.truth();
            case Shape.Choice choice -> PlainReading.choice(choice.names());
            case Shape.Whole _, Shape.Decimal _, Shape.Floating _ -> new NumberReading(column, options.decimal());
            case Shape.Time time -> time(column, time.type(), options);
            case Shape.ListOf(Shape.Struct _), Shape.ListOf(Shape.ListOf _), Shape.ListOf(Shape.MapOf _) ->
                PlainReading.json();
            case Shape.ListOf(var element) ->
                new ListReading(column, reading(column, element, options), options.lists());
            case Shape.MapOf _, Shape.Struct _ -> PlainReading.json();
            case Shape.Any _ -> PlainReading.any();
        };
    }

    private static Reading time(String column, Class<?> type, ImportOptions options) {
        if (type == Duration.class) {
            return new TimeReading.Length();
        }
        if (type == LocalTime.class) {
            return new TimeReading.OfDay();
        }
        var kind = type == LocalDate.class ? Kind.DATE : type == LocalDateTime.class ? Kind.LOCAL : Kind.MOMENT;
        return new TimeReading(column, kind, options.times());
    }

    private boolean isText() {
        return field.shape() instanceof Shape.Text || field.shape() instanceof Shape.Any;
    }

    // --- cells

    /** Inspects a cell in the first pass, before any is parsed. */
    void see(JsonNode cell, boolean escaped) {
        if (isRead(cell)) {
            var text = text(cell, escaped);
            if (!text.isEmpty()) {
                reading.see(text);
            }
        }
    }

    /** Parses a cell, or throws {@link Unreadable}. */
    JsonNode value(JsonNode cell, boolean escaped) {
        if (!isRead(cell)) {
            return cell;
        }
        var text = text(cell, escaped);
        return text.isEmpty() && !isText() ? NullNode.getInstance() : reading.read(text);
    }

    // A JSON value that already has the field's type needs no parsing.
    private boolean isRead(JsonNode cell) {
        return switch (cell.getNodeType()) {
            case STRING -> true;
            case NUMBER -> !(field.shape() instanceof Shape.Any) && !(reading instanceof NumberReading);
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
