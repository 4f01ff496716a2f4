package kontor.kernel.text;

import java.math.BigDecimal;
import java.util.regex.Pattern;

/**
 * Parses numbers exactly: JSON's syntax, and also {@code +5}, {@code 05} and {@code .5}. A comma is refused, because it
 * separates thousands in one country and decimals in the next.
 */
public final class NumberText {
    /** The maximum number of digits before or after the decimal point. */
    public static final int MOST_DIGITS = 400;

    private static final Pattern NUMBER =
            Pattern.compile("[+-]?(?:\\d{1,400}(?:\\.\\d{0,400})?|\\.\\d{1,400})(?:[eE][+-]?\\d{1,3})?");

    private NumberText() {}

    /**
     * Parses a number with all its digits.
     *
     * @throws NumberFormatException if the text is not a number; the message says what is expected
     */
    public static BigDecimal decimal(String text) {
        var number = text.strip();
        if (!NUMBER.matcher(number).matches()) {
            throw new NumberFormatException(
                    number.indexOf(',') < 0
                            ? "expected a number as 29.90"
                            : "expected a number as 29.90, with a point and without separators");
        }
        return new BigDecimal(number);
    }

    /**
     * Parses an integer; {@code 10.0} counts as one.
     *
     * @throws NumberFormatException if the text is not an integer of 64 bits; the message says what is expected
     */
    public static long whole(String text) {
        try {
            return decimal(text).longValueExact();
        } catch (ArithmeticException | NumberFormatException e) {
            var expected = new NumberFormatException("expected a whole number as 10");
            expected.initCause(e);
            throw expected;
        }
    }
}
