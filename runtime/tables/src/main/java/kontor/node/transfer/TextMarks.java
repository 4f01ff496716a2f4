package kontor.node.transfer;

import java.util.regex.Pattern;

/** The ways in which programs keep a spreadsheet from reading digits as a number. None is part of the value. */
final class TextMarks {
    private static final int MAX_LENGTH = 200;

    /** A postal code, an article's or a telephone number, a date; not {@code '90s} or {@code 't Hooft}. */
    private static final String DIGITS = "([+(-]?\\d[\\d ().,/:+-]*|\\d[\\dA-Z.,/+-]*)";

    private static final String APOSTROPHES = "'’‘`´";

    private static final String BLANK = "[\\t\\u200b-\\u200f\\u202a-\\u202e\\u2060\\ufeff]";

    private static final Pattern MARKED = Pattern.compile("[" + APOSTROPHES + "]" + DIGITS + "['’]?"
            + "|" + BLANK + "+" + DIGITS + BLANK + "*"
            + "|" + DIGITS + BLANK + "+"
            + "|=\"([^\"]*)\"|=T\\(\"([^\"]*)\"\\)");

    private TextMarks() {}

    /** Returns the text inside the marks, or the cell itself if it has none. */
    static String without(String cell) {
        if (cell.length() < 2 || cell.length() > MAX_LENGTH || !mayBeMarked(cell)) {
            return cell;
        }
        var found = MARKED.matcher(cell);
        if (found.matches()) {
            for (int i = 1; i <= found.groupCount(); i++) {
                if (found.group(i) != null) {
                    return found.group(i);
                }
            }
        }
        return cell;
    }

    // Most cells, such as telephone numbers and negative amounts, are spared the pattern.
    private static boolean mayBeMarked(String cell) {
        char first = cell.charAt(0);
        return first == '='
                || APOSTROPHES.indexOf(first) >= 0
                || mayBeBlank(first)
                || mayBeBlank(cell.charAt(cell.length() - 1));
    }

    private static boolean mayBeBlank(char character) {
        return character == '\t' || Character.getType(character) == Character.FORMAT;
    }
}
