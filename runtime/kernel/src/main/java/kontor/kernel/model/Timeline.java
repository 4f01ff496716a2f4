package kontor.kernel.model;

import java.time.Instant;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/**
 * The restores that a store has been through. Versions and log positions count on from the backup, so they repeat those
 * of the history that was abandoned. An id that is made of one therefore carries the random mark of the last restore.
 *
 * @param since when the store began to record its timeline
 * @param restores oldest first
 * @param moves how often the data was moved into another store, which gives the log other positions
 */
public record Timeline(Instant since, List<Restore> restores, int moves) {
    /** The timeline of code without a store. */
    public static final Timeline NONE = new Timeline(Instant.MAX, List.of());

    private static final char SEPARATOR = '~';
    private static final int MAX_RESTORES = 100;

    /**
     * A restore.
     *
     * @param mark random letters and digits
     * @param position the last position of the restored message log
     * @param at when it was noticed
     */
    public record Restore(String mark, long position, Instant at) {}

    /** Creates the timeline of data that was never moved. */
    public Timeline(Instant since, List<Restore> restores) {
        this(since, restores, 0);
    }

    /** Returns the timeline after a move, which is no restore: only the positions change. */
    public Timeline moved(LongUnaryOperator positions) {
        return new Timeline(
                since,
                restores.stream()
                        .map(one -> new Restore(one.mark(), positions.applyAsLong(one.position()), one.at()))
                        .toList(),
                moves + 1);
    }

    /** Returns the timeline that a restore begins. */
    public Timeline after(Restore restore) {
        var earlier = restores.stream().skip(Math.max(0, restores.size() + 1 - MAX_RESTORES));
        return new Timeline(since, Stream.concat(earlier, Stream.of(restore)).toList(), moves);
    }

    /** Marks a new id that ends with a number. */
    public String marked(String id) {
        return marked(id, Long.MAX_VALUE);
    }

    /** Marks the id of a message at a log position. A message of the backup keeps the id that it had. */
    public String marked(String id, long position) {
        for (var restore : restores.reversed()) {
            if (restore.position() < position) {
                return id + SEPARATOR + restore.mark();
            }
        }
        return id;
    }

    /** Removes the mark, if there is one, from an id that ended with a number after a slash. */
    public static String unmarked(String id) {
        int mark = id.lastIndexOf(SEPARATOR);
        return mark > id.lastIndexOf('/') ? id.substring(0, mark) : id;
    }

    /**
     * Returns the last position that this timeline shares with the one in which an id was marked. Its holder has seen
     * nothing of this timeline beyond that.
     */
    public long sharedWith(String id) {
        int index = 0;
        if (id.indexOf(SEPARATOR) >= 0) {
            var mark = id.substring(id.lastIndexOf(SEPARATOR) + 1);
            int known = restores.stream().map(Restore::mark).toList().indexOf(mark);
            // An unknown mark is of a restore that was itself abandoned.
            index = known < 0 ? Math.max(0, restores.size() - 1) : known + 1;
        }
        return index < restores.size() ? restores.get(index).position() : Long.MAX_VALUE;
    }
}
