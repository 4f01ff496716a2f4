package kontor.node.transfer;

/** Trims the text of cells, and escapes text that a spreadsheet would treat as a formula. */
final class Cells {
    private static final String FORMULAS = "=+-@\t\r\n";
    private static final char TEXT = '\'';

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

    /** Reverses {@link #escaped}. */
    static String plain(String cell) {
        return InnerFormulas.plain(
                !cell.isEmpty() && cell.charAt(0) == TEXT && isSpecial(cell) ? cell.substring(1) : cell);
    }

    private static boolean isSpecial(String text) {
        int i = 0;
        while (i < text.length() && text.charAt(i) == TEXT) {
            i++;
        }
        return i == text.length() || FORMULAS.indexOf(text.charAt(i)) >= 0;
    }
}
