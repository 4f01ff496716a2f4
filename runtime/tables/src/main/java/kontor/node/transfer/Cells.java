package kontor.node.transfer;

/** Trims the text of cells, and escapes text that a spreadsheet would treat as a formula. */
final class Cells {
    private static final String FORMULAS = "=+-@\t\r\n";
    private static final char TEXT = '\'';
    private static final int MAX_QUOTED = 60;

    private Cells() {}

    /** Removes surrounding whitespace of any kind. */
    static String trimmed(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && isSpace(text.charAt(from))) {
            from++;
        }
        while (to > from && isSpace(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    private static boolean isSpace(char character) {
        return Character.isWhitespace(character)
                || Character.isSpaceChar(character)
                || character == '\ufeff'
                || character == '\u200b';
    }

    /**
     * Prefixes an apostrophe to text that a spreadsheet would treat as a formula, and to empty text, which would read
     * as null. Text that already looks escaped gets another apostrophe, so that {@link #plain} can restore any text.
     */
    static String escaped(String text) {
        var guarded = InnerFormulas.guarded(text);
        return isSpecial(text) ? TEXT + guarded : guarded;
    }

    /** Reverses {@link #escaped}, and removes the {@linkplain TextMarks marks} of other programs. */
    static String plain(String cell) {
        var text = InnerFormulas.plain(cell);
        return !text.isEmpty() && text.charAt(0) == TEXT && isSpecial(text.substring(1))
                ? text.substring(1)
                : TextMarks.without(text);
    }

    private static boolean isSpecial(String text) {
        int i = 0;
        while (i < text.length() && text.charAt(i) == TEXT) {
            i++;
        }
        return i == text.length()
                || FORMULAS.indexOf(text.charAt(i)) >= 0
                || isMisread(text.substring(i))
                || (i > 0 && isMisread(text.substring(i - 1)));
    }

    // Without an apostrophe, an import would remove a part of this text, or refuse it.
    private static boolean isMisread(String text) {
        return TextMarks.without(text).length() != text.length() || LostDigits.isShortened(text, false);
    }

    /** Quotes a cell or a name for a message: briefly, and on one line. */
    static String quoted(String text) {
        return "'" + brief(text) + "'";
    }

    /** Like {@link #quoted}, without the quotes. */
    static String brief(String text) {
        var brief = text.length() <= MAX_QUOTED ? text : text.substring(0, MAX_QUOTED - 3) + "...";
        return brief.replace("\r\n", " ").replace('\n', ' ');
    }
}
