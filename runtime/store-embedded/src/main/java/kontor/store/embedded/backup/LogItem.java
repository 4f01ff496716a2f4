package kontor.store.embedded.backup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * An item that holds the changes from {@code first} to {@code last}.
 *
 * @param writer the number of the claim under which its last piece was shipped
 * @param level how often its pieces were merged
 */
record LogItem(String name, long first, long last, long writer, int level, long size) {
    private static final Comparator<LogItem> BETTER =
            Comparator.comparingLong(LogItem::writer).thenComparingLong(LogItem::last);

    /**
     * Returns the items that count, in order. Items overlap after an interrupted merge, and when a writer shipped a piece that its
     * successor did not see: the later writer counts, and then the longer item.
     */
    static List<LogItem> chosen(List<LogItem> items) {
        var sorted = items.stream()
                .sorted(Comparator.comparingLong(LogItem::first).thenComparing(BETTER.reversed()))
                .toList();
        var chosen = new ArrayList<LogItem>();
        for (var item : sorted) {
            if (chosen.isEmpty() || BETTER.compare(item, chosen.getLast()) > 0) {
                chosen.add(item);
            }
        }
        return chosen;
    }
}
