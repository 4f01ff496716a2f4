package kontor.node.workbook;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import kontor.node.workbook.NumberFormat.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the type and the text with which a sheet stores a cell.
 *
 * @param epoch how the workbook counts days
 * @param stale whether the program that wrote it left the formulas to the next one that opens it
 */
record CellValues(Epoch epoch, boolean stale) {
    static final BigDecimal DAY = BigDecimal.valueOf(Duration.ofDays(1).toMillis());

    private static final int LONGEST_NUMBER = 400;
    private static final int MOST_DAYS = 3_000_000;
    private static final Value UNCOMPUTED = new Value.Unusable(
            "(formula)",
            "its formula has not been computed; open the workbook in a spreadsheet, recalculate, and save it");

    /** Returns the value of a cell, or null if it is empty. */
    @Nullable
    Value of(String type, @Nullable String stored, boolean formula, NumberFormat format) {
        if (formula && !isComputed(type, stored)) {
            return UNCOMPUTED;
        }
        if (stored == null || stored.isEmpty()) {
            var exported = stored != null && !formula && type.equals("inlineStr");
            return exported && format.code().equals(Formats.TEXT) ? new Value.Text("") : null;
        }
        if (stored.length() > XmlPart.LONGEST_TEXT) {
            return new Value.Unusable("(text)", "it has more than " + XmlPart.LONGEST_TEXT + " characters");
        }
        try {
            return switch (type) {
                case "s", "str", "inlineStr" -> new Value.Text(Escapes.decoded(stored));
                case "b" -> truth(stored.strip());
                case "e" -> new Value.Unusable(stored, "it holds the error " + stored + "; correct or empty it");
                case "d" -> date(stored.strip(), format);
                case "n" -> number(stored.strip(), formula, format);
                default -> malformed(stored);
            };
        } catch (NumberFormatException | DateTimeException e) {
            return malformed(stored);
        }
    }

    // Libraries that compute nothing leave the result out, or write 0 and ask for a recalculation.
    private boolean isComputed(String type, @Nullable String stored) {
        if (stored == null || stored.isEmpty()) {
            return stored != null && !stale && (type.equals("str") || type.equals("inlineStr"));
        }
        return !(stale && stored.equals("0") && (type.equals("n") || type.equals("str")));
    }

    private static Value malformed(String stored) {
        var brief = stored.length() > 40 ? stored.substring(0, 40) + "…" : stored;
        return new Value.Unusable(brief, "'" + brief + "' is not a value of the cell's type; enter it again");
    }

    private static Value truth(String stored) {
        return switch (stored) {
            case "1", "true" -> new Value.Truth(true);
            case "0", "false" -> new Value.Truth(false);
            default -> malformed(stored);
        };
    }

    private Value number(String stored, boolean formula, NumberFormat format) {
        if (stored.length() > LONGEST_NUMBER) {
            return malformed(stored);
        }
        var number = new BigDecimal(stored);
        if (Math.abs((long) number.scale()) > LONGEST_NUMBER) {
            return malformed(stored);
        }
        if (format.kind() == Kind.NUMBER) {
            return new Value.Amount(formula ? withoutRemainder(number) : number, format);
        }
        if (Math.abs(number.doubleValue()) > MOST_DAYS) {
            return new Value.Unusable(stored, "it is formatted as a date or time, and " + stored + " is none");
        }
        var length = Duration.ofMillis(
                number.multiply(DAY).setScale(0, RoundingMode.HALF_UP).longValue());
        return new Value.Time(length, epoch.after(length), format);
    }

    // A difference moves the noise of its operands forward: 100.1 - 100 is 0.0999999999999943.
    private static BigDecimal withoutRemainder(BigDecimal result) {
        var rounded = result.setScale(6, RoundingMode.HALF_UP);
        var remainder = rounded.subtract(result, MathContext.DECIMAL64).abs().doubleValue();
        return remainder < (rounded.signum() == 0 ? 1e-12 : 1e-10) ? rounded : result;
    }

    // The strict form of the standard has dates in ISO 8601, without a meaningful zone.
    private Value date(String stored, NumberFormat format) {
        var text = stored.replaceFirst("^T|Z$", "");
        if (text.startsWith("P")) {
            return new Value.Time(Duration.parse(text), null, Formats.elapsed(false));
        }
        var typed = format.kind() != Kind.NUMBER;
        if (!text.contains("-")) {
            var time = LocalTime.parse(text.replaceFirst("(\\.\\d{9})\\d+", "$1"));
            return new Value.Time(millis(Duration.ofNanos(time.toNanoOfDay())), null, Formats.time(false));
        }
        var date = text.contains("T")
                ? LocalDateTime.parse(text.replaceFirst("(\\.\\d{9})\\d+", "$1"))
                : LocalDate.parse(text).atStartOfDay();
        var length = millis(Duration.between(epoch.start(), date));
        return new Value.Time(length, epoch.start().plus(length), typed ? format : Formats.DATE);
    }

    private static Duration millis(Duration length) {
        return Duration.ofSeconds(length.getSeconds()).plusMillis(Math.round(length.getNano() / 1e6));
    }
}
