package kontor.store.embedded.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Joins small items of the log, so that a backup has few. A byte is sent again once for each level. */
final class Merging {
    private static final int ITEMS = 30;
    private static final long BYTES = 8L << 20;

    private Merging() {}

    /** Returns the runs of consecutive items of one level that are many or large enough to be merged. */
    static List<List<LogItem>> groups(List<LogItem> items) {
        var runs = new ArrayList<List<LogItem>>();
        long bytes = 0;
        for (var item : items) {
            if (runs.isEmpty() || bytes >= BYTES || !follows(runs.getLast().getLast(), item)) {
                runs.add(new ArrayList<>());
                bytes = 0;
            }
            runs.getLast().add(item);
            bytes += item.size();
        }
        return runs.stream().filter(Merging::isRipe).toList();
    }

    private static boolean follows(LogItem before, LogItem item) {
        return item.first() == before.last() + 1 && item.level() == before.level() && item.size() < BYTES;
    }

    private static boolean isRipe(List<LogItem> run) {
        return run.size() >= ITEMS
                || (run.size() > 1 && run.stream().mapToLong(LogItem::size).sum() >= BYTES);
    }

    /** Replaces the items with one, unless one of them is damaged. */
    static void merge(Catalog catalog, Head.Timeline timeline, List<LogItem> group) throws IOException {
        var joined = new ByteArrayOutputStream();
        var pieces = new Pieces(catalog, timeline);
        for (var item : group) {
            pieces.ofLog(item, piece -> {
                joined.writeBytes(piece.bytes());
                return true;
            });
        }
        var last = group.getLast();
        var name = Catalog.logName(
                timeline.number(), group.getFirst().first(), last.last(), last.writer(), last.level() + 1);
        catalog.place().put(name, joined.toByteArray());
        group.forEach(item -> catalog.place().delete(item.name()));
    }
}
