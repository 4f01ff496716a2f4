package kontor.harness.report;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Numbers and tables for people. */
public final class Text {
    private static final MathContext THREE_DIGITS = new MathContext(3);

    private Text() {}

    /** A measured number: three digits, or all before the point; empty for NaN. */
    public static String number(double value) {
        if (!Double.isFinite(value)) {
            return "";
        }
        return Math.abs(value) >= 100
                ? count(Math.round(value))
                : BigDecimal.valueOf(value)
                        .round(THREE_DIGITS)
                        .stripTrailingZeros()
                        .toPlainString();
    }

    /** A whole number, with commas between its thousands. */
    public static String count(long value) {
        return String.format(Locale.ROOT, "%,d", value);
    }

    /** A count with its noun: {@code 1 node}, {@code 2 nodes}. */
    public static String count(long value, String noun) {
        return count(value) + " " + noun + (value == 1 ? "" : "s");
    }

    /** A Markdown table that is also readable as it is. The first line has the headings; the columns after the labels are numbers. */
    static String table(List<List<String>> lines, int labels) {
        var widths = IntStream.range(0, lines.getFirst().size())
                .map(column -> lines.stream()
                        .mapToInt(line -> line.get(column).length())
                        .max()
                        .orElse(0))
                .toArray();
        var text = new StringBuilder();
        for (int i = 0; i < lines.size(); i++) {
            for (int column = 0; column < widths.length; column++) {
                var cell = lines.get(i).get(column);
                var padding = " ".repeat(widths[column] - cell.length());
                text.append("| ")
                        .append(column < labels ? cell + padding : padding + cell)
                        .append(' ');
            }
            text.append("|\n");
            for (int column = 0; i == 0 && column < widths.length; column++) {
                text.append('|').append("-".repeat(widths[column] + 1)).append(column < labels ? '-' : ':');
            }
            text.append(i == 0 ? "|\n" : "");
        }
        return text.toString();
    }
}
