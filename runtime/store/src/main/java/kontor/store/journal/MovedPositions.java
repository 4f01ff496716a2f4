package kontor.store.journal;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import kontor.kernel.archive.ItemWriter.Renumbered;
import kontor.store.journal.PlainJournal.Bounds;
import kontor.store.journal.PlainJournal.Packed;
import kontor.store.journal.PlainJournal.Snapshot;
import kontor.store.spi.JournalName;

/**
 * Internal: the positions that one move has given to the messages of the log, for those who still hold the earlier ones. Each snapshot is
 * a run of pairs, filed under the first of its earlier positions.
 *
 * @param move the number of moves before this one
 */
public record MovedPositions(PlainJournal journal, int move) {
    /** Returns the name in the journal of the positions of a move. */
    public static String name(int move) {
        return JournalName.POSITIONS.of(Integer.toString(move));
    }

    /** Records the positions of some messages, which follow all that are recorded. */
    public CompletionStage<Void> add(List<Renumbered> messages) {
        var pairs = ByteBuffer.allocate(messages.size() * 2 * Long.BYTES);
        messages.forEach(message -> pairs.putLong(message.source()).putLong(message.target()));
        return journal.save(
                new Snapshot(name(move), messages.getFirst().source(), 0, new Packed(0, "", pairs.array()), null));
    }

    /** Returns the new position of the last message up to an earlier position, or 0 if there is none. */
    public CompletionStage<Long> of(long position) {
        return upTo(position).thenApply(Renumbered::target);
    }

    /** Returns both positions of the last message up to an earlier position. */
    public CompletionStage<Renumbered> upTo(long position) {
        return journal.load(name(move), new Bounds(0, position, 0, Long.MAX_VALUE))
                .thenApply(found -> {
                    var last = Renumbered.NONE;
                    var pairs = ByteBuffer.wrap(
                            found.map(one -> one.payload().bytes()).orElse(new byte[0]));
                    while (pairs.hasRemaining()) {
                        var next = new Renumbered(pairs.getLong(), pairs.getLong());
                        last = next.source() <= position ? next : last;
                    }
                    return last;
                });
    }
}
