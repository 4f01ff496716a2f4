package kontor.node.restore;

import static kontor.kernel.port.Futures.await;

import java.time.Instant;
import java.util.function.Consumer;
import kontor.kernel.port.NodePause.Item;
import kontor.kernel.port.NodePause.Repeats;
import kontor.node.restore.AbandonedList.Row;
import kontor.store.journal.JournalStore;

/**
 * Carries the list of an earlier restore into that of a later one. A person who restores a second time, to try another
 * moment, leaves a timeline that has done nothing yet; the calls of the one before it are only in its list.
 */
final class EarlierList {
    private EarlierList() {}

    /**
     * Passes on the items of the last store's list, unless the restored store has been resumed with that list. Blocks.
     *
     * @param wasPaused whether the restored store was paused at its moment
     */
    static void carry(
            JournalStore restored, boolean wasPaused, JournalStore last, Instant moment, Consumer<Row> found) {
        var list = new AbandonedList(last);
        var head = list.head();
        if (head == null || (!wasPaused && head.equals(new AbandonedList(restored).head()))) {
            return;
        }
        list.rows(head).forEach(row -> {
            var item = row.item();
            if (item.repeats() == Repeats.BACK) {
                found.accept(row);
            } else if (item.run() != null && !isKnown(restored, item.run(), item, moment)) {
                found.accept(new Row(item.repeating(repeats(restored, item)), row.request(), row.answer()));
            }
        });
    }

    private static boolean isKnown(JournalStore restored, String run, Item item, Instant moment) {
        return item.time() != null
                && item.time().isBefore(moment)
                && await(restored.run(run))
                        .filter(own -> own.run().state().ended())
                        .isPresent();
    }

    // The chain of causes is gone, so only an open origin is certain.
    private static Repeats repeats(JournalStore restored, Item item) {
        var origin = item.origin();
        var isOpen = origin != null
                && await(restored.run(origin.run()))
                        .filter(own -> !own.run().state().ended())
                        .isPresent();
        if (isOpen) {
            return Repeats.RUN;
        }
        return item.repeats() == Repeats.RUN ? Repeats.UNKNOWN : item.repeats();
    }
}
