package kontor.node.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/**
 * Parses numbers as people and spreadsheets write them: with a decimal point or comma, thousands separators and a
 * currency symbol. If all cells of a column are ambiguous, like {@code 1.234}, the user must decide.
 */
final class NumberParser implements CellParser {
    private static final String OPTION = "say --decimal , or --decimal .";
    private static final String GROUPS = "'’ \u00a0\u202f_";
    private static final Pattern NUMBER = Pattern.compile("-?(\\d+(\\.\\d*)?|\\.\\d+)([eE][+-]?\\d{1,3})?");
    /**
     * Three decimals followed by zeros, one of which was added so that the mark is not read as a thousands separator.
     */
    private static final Pattern MARKED = Pattern.compile("-?[1-9]\\d{0,2}\\.\\d{3}0+");

    private static final Pattern AMBIGUOUS = Pattern.compile("-?[1-9]\\d{0,2}\\.\\d{3}0*");

    private final String column;
    private @Nullable Character mark;
    private boolean point;
    private boolean comma;
    private @Nullable String ambiguous;

    NumberParser(String column, @Nullable Character mark) {
        this.column = column;
        this.mark = mark;
    }

    /** Formats a number for a cell, so that it is unambiguous. */
    static String written(BigDecimal number, char mark) {
        var text = number.toPlainString();
        var safe = AMBIGUOUS.matcher(text).matches() ? text + "0" : text;
        return mark == '.' ? safe : safe.replace('.', mark);
    }

    @Override
    public void inspect(String cell) {
        if (mark != null || isPlain(cell)) {
            return;
        }
        var one = parsed(cell, '.');
        var other = parsed(cell, ',');
        if (one != null && other != null) {
            if (ambiguous == null && one.compareTo(other) != 0) {
                ambiguous = cell;
            }
        } else {
            point |= one != null;
            comma |= other != null;
        }
    }

    // Plain digits mean the same with either decimal mark.
    private static boolean isPlain(String cell) {
        for (int i = 0; i < cell.length(); i++) {
            if (cell.charAt(i) < '0' || cell.charAt(i) > '9') {
                return false;
            }
        }
        return true;
    }

    @Override
    public void settle(Questions questions) {
        if (mark == null && point != comma) {
            mark = point ? '.' : ',';
        }
        if (mark != null || ambiguous == null) {
            return;
        }
        var answers = List.of(text(ambiguous, '.'), text(ambiguous, ','));
        var question =
                "column '" + column + "': '" + ambiguous + "' may mean " + answers.get(0) + " or " + answers.get(1);
        mark = questions.choose(question, answers, OPTION) == 0 ? '.' : ',';
    }

    private static String text(String cell, char mark) {
        var number = parsed(cell, mark);
        return number == null ? cell : number.toPlainString();
    }

    @Override
    public JsonNode parse(String cell) {
        BigDecimal number;
        if (mark == null) {
            var one = parsed(cell, '.');
            number = one == null ? parsed(cell, ',') : one;
        } else {
            number = parsed(cell, mark);
        }
        if (number == null) {
            throw CellFormatException.expected(
                    mark == null ? "a number" : "a number with a decimal " + name(mark), cell);
        }
        return number.scale() == 0 ? Json.of(number.toBigIntegerExact()) : Json.of(number);
    }

    private static String name(char mark) {
        return mark == ',' ? "comma" : mark == '.' ? "point" : "'" + mark + "'";
    }

    @Override
    public String description() {
        return mark == null ? "number" : "number, decimal " + name(mark);
    }

    // --- one number

    /** Parses a cell with this decimal mark, or returns null. */
    static @Nullable BigDecimal parsed(String cell, char mark) {
        var text = bare(cell);
        var digits = new StringBuilder(text.length());
        int at = 0;
        if (at < text.length() && "+-−".indexOf(text.charAt(at)) >= 0) {
            digits.append(text.charAt(at) == '+' ? "" : "-");
            at++;
        }
        int end = end(text, at, mark);
        if (!whole(text.substring(at, end), mark, digits)) {
            return null;
        }
        if (end < text.length() && text.charAt(end) == mark) {
            digits.append('.').append(text, end + 1, text.length());
        } else {
            digits.append(text, end, text.length());
        }
        return number(digits.toString());
    }

    // Returns the index at which the decimals or the exponent begin.
    private static int end(String text, int from, char mark) {
        for (int i = from; i < text.length(); i++) {
            if (text.charAt(i) == mark || text.charAt(i) == 'e' || text.charAt(i) == 'E') {
                return i;
            }
        }
        return text.length();
    }

    private static @Nullable BigDecimal number(String plain) {
        if (!NUMBER.matcher(plain).matches()) {
            return null;
        }
        var number = new BigDecimal(MARKED.matcher(plain).matches() ? plain.substring(0, plain.length() - 1) : plain);
        return number.scale() < 0 ? number.setScale(0) : number;
    }

    /** Appends the digits of the integer part. Returns false if their grouping is invalid. */
    private static boolean whole(String text, char mark, StringBuilder digits) {
        char group = 0;
        int since = 0;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            if (next >= '0' && next <= '9') {
                digits.append(next);
                since++;
                continue;
            }
            var groups = next != mark && (next == '.' || next == ',' || GROUPS.indexOf(next) >= 0);
            var first = group == 0 && since >= 1 && since <= 3 && text.charAt(0) != '0';
            if (!groups || !(first || (group == next && since == 3))) {
                return false;
            }
            group = next;
            since = 0;
        }
        return group == 0 || since == 3;
    }

    // Removes a leading or trailing currency symbol.
    private static String bare(String cell) {
        var text = Cells.trimmed(cell);
        if (text.isEmpty()) {
            return text;
        }
        if (isCurrency(text.charAt(text.length() - 1))) {
            text = Cells.trimmed(text.substring(0, text.length() - 1));
        } else if (isCurrency(text.charAt(0))) {
            text = Cells.trimmed(text.substring(1));
        }
        return text;
    }

    private static boolean isCurrency(char character) {
        return Character.getType(character) == Character.CURRENCY_SYMBOL;
    }
}
