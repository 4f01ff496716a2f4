package kontor.node.transfer;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The elements of a list in one cell. An element may be in quotes, and then contain separators and doubled quotes.
 *
 * @param elements those that are not empty, without surrounding whitespace
 * @param separators the separators that occur between them
 */
record ListCell(List<String> elements, Set<Character> separators) {
    private static final String QUOTES = "\"“”„";

    /** Splits a cell at any of these characters. */
    static ListCell of(String cell, String separators) {
        var list = new ListCell(new ArrayList<>(), new TreeSet<>());
        for (int start = 0; start <= cell.length(); ) {
            int end = next(cell, start, separators);
            var text = Cells.trimmed(cell.substring(start, end));
            int closing = text.isEmpty() || !isQuote(text.charAt(0))
                    ? -1
                    : closingQuote(cell, cell.indexOf(text.charAt(0), start));
            int after = closing < 0 ? end : next(cell, closing + 1, separators);
            if (closing >= 0
                    && Cells.trimmed(cell.substring(closing + 1, after)).isEmpty()) {
                text = cell.substring(cell.indexOf(text.charAt(0), start) + 1, closing)
                        .replace("\"\"", "\"");
                end = after;
            }
            if (!text.isEmpty()) {
                list.elements.add(text);
            }
            if (end < cell.length()) {
                list.separators.add(cell.charAt(end));
            }
            start = end + 1;
        }
        return list;
    }

    private static boolean isQuote(char character) {
        return QUOTES.indexOf(character) >= 0;
    }

    private static int next(String cell, int from, String separators) {
        int i = from;
        while (i < cell.length() && separators.indexOf(cell.charAt(i)) < 0) {
            i++;
        }
        return i;
    }

    private static int closingQuote(String cell, int opening) {
        for (int i = opening + 1; i < cell.length(); i++) {
            if (cell.startsWith("\"\"", i)) {
                i++;
            } else if (isQuote(cell.charAt(i))) {
                return i;
            }
        }
        return -1;
    }
}
