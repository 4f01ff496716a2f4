package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.node.workbook.NumberFormat.Kind;
import kontor.node.workbook.Value;
import kontor.node.workbook.Value.Amount;
import kontor.node.workbook.Value.Time;
import org.jspecify.annotations.Nullable;

/** A workbook's cell that is not text, and its meaning for each type of field. */
final class SheetCell extends TypedCell {
    private static final long serialVersionUID = 1L;

    private final transient Value value;

    private SheetCell(Value value) {
        super(text(value));
        this.value = value;
    }

    /** Returns the cell of a table for a value. Text is parsed like that of any other file. */
    static JsonNode of(@Nullable Value value) {
        return switch (value) {
            case null -> NullNode.getInstance();
            case Value.Text(var text) -> TextNode.valueOf(text);
            default -> new SheetCell(value);
        };
    }

    /** Reverses {@link #of}. */
    static @Nullable Value valueOf(JsonNode cell) {
        return cell instanceof SheetCell typed ? typed.value : cell.isNull() ? null : new Value.Text(cell.asText());
    }

    // --- as text

    private static String text(Value value) {
        return switch (value) {
            case Value.Text(var text) -> text;
            case Value.Truth(var truth) -> String.valueOf(truth);
            case Value.Unusable unusable -> unusable.shown();
            case Amount amount -> text(amount);
            case Time time -> text(time);
        };
    }

    private static String text(Amount amount) {
        var number = amount.exact();
        if (number == null) {
            return String.format(Locale.ROOT, "%E", amount.stored());
        }
        if (amount.format().isPercentage()) {
            return number.movePointRight(2).toPlainString() + "%";
        }
        var masked = amount.format().masked(number);
        return masked == null ? number.toPlainString() : masked;
    }

    private static String text(Time time) {
        var date = time.date();
        if (time.format().kind() != Kind.ELAPSED && isTimeOfDay(time)) {
            return LocalTime.MIDNIGHT.plus(time.length()).toString();
        }
        if (date == null || time.format().kind() != Kind.DATE) {
            return time.length().toString();
        }
        return date.toLocalTime().equals(LocalTime.MIDNIGHT) && !time.isUtc()
                ? date.toLocalDate().toString()
                : DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(date) + (time.isUtc() ? "Z" : "");
    }

    // Day 0 of the 1904 system is a date too.
    private static boolean isTimeOfDay(Time time) {
        return !time.length().isNegative()
                && time.length().toDays() == 0
                && (time.format().kind() != Kind.DATE || time.date() == null);
    }

    // --- as a field

    @Override
    JsonNode as(Shape shape) {
        return switch (value) {
            case Value.Unusable unusable -> throw new CellFormatException(unusable.reason());
            case Value.Truth(var truth)
            when shape instanceof Shape.Bool || shape instanceof Shape.Any -> Json.of(truth);
            case Amount amount -> number(amount, shape);
            case Time time -> time(time, shape);
            default -> TextNode.valueOf(textValue());
        };
    }

    private JsonNode number(Amount amount, Shape shape) {
        var number = amount.exact();
        if (number == null) {
            throw new CellFormatException(
                    "a spreadsheet keeps only " + Value.DIGITS + " digits of a number, so those at the end of "
                            + amount.stored().toPlainString()
                            + " are lost; format the column as text, and enter the values again");
        }
        return switch (shape) {
            case Shape.Whole _ -> json(number.stripTrailingZeros());
            case Shape.Decimal _, Shape.Floating _, Shape.Any _ -> json(number);
            case Shape.ListOf(var element) when isNumber(element) -> Json.list().add(number(amount, element));
            case Shape.ListOf(Shape.Text _) -> Json.list().add(textValue());
            case Shape.Bool _ -> TextNode.valueOf(number.stripTrailingZeros().toPlainString());
            default -> TextNode.valueOf(textValue());
        };
    }

    private static JsonNode json(BigDecimal number) {
        return number.scale() <= 0 ? Json.of(number.toBigIntegerExact()) : Json.of(number);
    }

    private static boolean isNumber(Shape shape) {
        return shape instanceof Shape.Whole || shape instanceof Shape.Decimal || shape instanceof Shape.Floating;
    }

    private JsonNode time(Time time, Shape shape) {
        var type = shape instanceof Shape.Time field ? field.type() : null;
        var isDate = time.format().kind() == Kind.DATE;
        if (isNumber(shape)) {
            throw new CellFormatException("expected a number, got the " + (isDate ? "date " : "time ") + textValue()
                    + "; a spreadsheet turns entries such as 1.5 into dates unless their column has a format");
        }
        if (type == Duration.class && !isDate) {
            return Json.of(time.length());
        }
        if (type == LocalTime.class
                && !time.length().isNegative()
                && time.length().toDays() == 0) {
            return Json.of(LocalTime.MIDNIGHT.plus(time.length()));
        }
        if (isDate && time.date() == null && (type != null || !isTimeOfDay(time))) {
            throw new CellFormatException("it is formatted as a date, but the workbook's calendar has no day "
                    + time.length().toDays() + "; enter the date as text, such as 1899-12-31");
        }
        return TextNode.valueOf(textValue());
    }

    @Override
    @Nullable
    String currency() {
        return value instanceof Amount amount ? amount.format().unit() : null;
    }
}
