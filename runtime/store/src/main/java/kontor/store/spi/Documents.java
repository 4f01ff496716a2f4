package kontor.store.spi;

import java.util.List;
import java.util.concurrent.CompletionStage;
import kontor.store.journal.PlainJournal.Entry;
import org.jspecify.annotations.Nullable;

/**
 * The port for rows that belong to no shard: bytes under a name and a sequence number. {@link DocumentJournal} makes a journal of it. A write
 * is durable when its stage completes, and all bounds are inclusive.
 */
public interface Documents {
    /** The two tables of documents. */
    enum Table {
        /** Rows that are inserted once, and scanned in ascending order. */
        EVENTS,
        /** Rows that can be replaced, and are scanned in descending order. They keep no writer and no manifest: both are read as empty. */
        SNAPSHOTS
    }

    /**
     * Inserts events of one name, all or none, and raises its {@link #highest}. Returns false if one of their numbers is taken, under any
     * concurrency of nodes.
     */
    CompletionStage<Boolean> insert(List<Entry> events);

    /** Puts a snapshot. */
    CompletionStage<Void> put(Entry snapshot);

    /** Returns the first rows of a name within a range of numbers, in the order of the table. */
    CompletionStage<List<Entry>> scan(Table table, String name, long from, long to, int limit);

    /** Deletes the rows of a name within a range of numbers. */
    CompletionStage<Void> delete(Table table, String name, long from, long to);

    /** Returns the highest number of an event that a name has ever had, or 0. */
    CompletionStage<Long> highest(String name);

    /** Returns the names after this one that have had events, in order. */
    CompletionStage<List<String>> names(String after, int limit);

    /** Returns the next names that have snapshots, after one, in any order that stays the same. */
    CompletionStage<List<String>> snapshotNames(@Nullable String after, int limit);
}
