package kontor.node.move;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.UUID;
import kontor.kernel.archive.Bookmark;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.DocumentVersions;
import kontor.store.spi.JournalName;
import org.jspecify.annotations.Nullable;

/**
 * The part that a store has in its last move, as its journal records it.
 *
 * @param number counts the marks of this store
 * @param id the same in both stores of a move
 * @param other where the other store is
 * @param reached in a target, the place in the source's walk before which it has all items
 * @param moves in a target, the number of the data's earlier moves; null until it is known
 */
record Mark(
        long number,
        State state,
        String id,
        String other,
        Instant at,
        Bookmark reached,
        @Nullable Integer moves) {
    private static final int RETAINED = 64;

    /** The names are stored. */
    enum State {
        /** A target that lacks items, or has not been compared. */
        FILLING,
        /** A target that has everything, and whose source does not know so yet. */
        COMPARED,
        /** A target on which nodes may start. */
        FILLED,
        /** A source during its move. */
        LEAVING,
        /** A source after its move. */
        LEFT,
        /** A source on which nodes may start again. */
        LIFTED
    }

    /** Returns a mark that is not written yet, and may follow those of a store. */
    static Mark next(PlainJournal journal, State state, @Nullable String id, String other) {
        return new Mark(
                of(journal).map(Mark::number).orElse(0L),
                state,
                id == null ? UUID.randomUUID().toString() : id,
                other,
                Instant.now().truncatedTo(ChronoUnit.SECONDS),
                Bookmark.START,
                null);
    }

    static Optional<Mark> of(PlainJournal journal) {
        return versions(journal).value();
    }

    private static DocumentVersions<Mark> versions(PlainJournal journal) {
        return new DocumentVersions<>(journal, JournalName.MOVE, Mark.class);
    }

    Mark in(State next) {
        return new Mark(number, next, id, other, at, reached, moves);
    }

    Mark reaching(Bookmark place) {
        return new Mark(number, state, id, other, at, place, moves);
    }

    Mark after(int earlier) {
        return new Mark(number, state, id, other, at, reached, earlier);
    }

    /** Writes this as the store's next mark, and returns that. Refused with KON-3753 if another command has written one. */
    Mark write(PlainJournal journal) {
        var next = new Mark(number + 1, state, id, other, at, reached, moves);
        if (!versions(journal).tryWrite(next.number, next)) {
            throw new KontorException(
                    Code.SOURCE_IN_USE, "another command is moving or filling the same store; let that one finish");
        }
        if (next.number % RETAINED == 0) {
            versions(journal).deleteUpTo(next.number - RETAINED / 2);
        }
        return next;
    }

    boolean isOfSource() {
        return state == State.LEAVING || state == State.LEFT;
    }

    boolean isFilled() {
        return state == State.FILLED;
    }

    boolean isUnfinished() {
        return state == State.FILLING || state == State.COMPARED;
    }

    /** Returns why no node may run on the store, or empty if one may. */
    Optional<KontorException> refusal() {
        var lift = "./kontor move --unmark with this store's --data or --conf";
        return switch (state) {
            case FILLED, LIFTED -> Optional.empty();
            case FILLING, COMPARED ->
                Optional.of(new KontorException(
                        Code.STORE_HALF_FILLED,
                        "this store has been filled from " + other + " since " + at + ", and that has not finished."
                                + " Repeat a ./kontor move to continue it; for a restore, empty the store first"));
            case LEAVING ->
                Optional.of(new KontorException(
                        Code.STORE_MOVED,
                        "this store is being moved to " + other + " since " + at + ". Repeat the ./kontor move to"
                                + " finish that, or give it up: " + lift));
            case LEFT ->
                Optional.of(new KontorException(
                        Code.STORE_MOVED,
                        "this store was moved to " + other + " at " + at + "; start the node there. Here it would"
                                + " repeat whatever has happened there since. If you want that, lift the mark: "
                                + lift));
        };
    }
}
