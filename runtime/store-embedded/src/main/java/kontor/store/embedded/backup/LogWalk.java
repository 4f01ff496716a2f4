package kontor.store.embedded.backup;

import java.io.IOException;
import java.util.List;

/** Passes on the changes of a timeline after a position, and throws {@link Damage} unless they lead to its head without a gap. */
final class LogWalk {
    /** A running node merges items while they are read, so a missing one is looked for again. */
    private static final int LISTINGS = 3;

    private final Catalog catalog;
    private final Recording recording;
    private final Pieces pieces;
    private long position;

    @FunctionalInterface
    interface Sink {
        /** Returns false to end the walk before this change. */
        boolean accept(Change change, String item);
    }

    LogWalk(Catalog catalog, Recording recording, long after) {
        this.catalog = catalog;
        this.recording = recording;
        this.pieces = new Pieces(catalog, recording.timeline());
        this.position = after;
    }

    /** Returns false if the sink has ended the walk. */
    boolean run(Sink sink) throws IOException {
        long stuckAt = -1;
        int listings = 0;
        while (true) {
            try {
                if (!walk(LogItem.chosen(catalog.log(recording.timeline().number())), sink)) {
                    return false;
                }
                break;
            } catch (Damage e) {
                listings = position == stuckAt ? listings + 1 : 1;
                stuckAt = position;
                if (listings == LISTINGS || !e.isMissing()) {
                    throw e;
                }
            }
        }
        if (recording.headless() != null) {
            throw recording.headless();
        }
        return true;
    }

    private boolean walk(List<LogItem> items, Sink sink) throws IOException {
        for (var item : items) {
            if (item.first() > position + 1) {
                throw missing(item.first() - 1);
            }
            if (item.last() > position && !pieces.ofLog(item, piece -> pass(piece, item.name(), sink))) {
                return false;
            }
        }
        if (position < recording.head().end().position()) {
            throw missing(recording.head().end().position());
        }
        return true;
    }

    private Damage missing(long last) {
        var name = Catalog.logName(recording.timeline().number(), position + 1, last);
        return Damage.missing(name + " (changes " + (position + 1) + " to " + last + ")");
    }

    private boolean pass(Piece piece, String item, Sink sink) {
        var end = recording.head().end();
        if (piece.last() == end.position() && !piece.hash().equals(end.chain())) {
            throw Damage.altered(item, "it is not the piece that the head names");
        }
        if (piece.last() <= position) {
            return true;
        }
        var content = piece.content(item);
        for (long expected = piece.first(); expected <= piece.last(); expected++) {
            var change = Change.read(content);
            if (change == null || change.position() != expected) {
                throw Damage.altered(item, "it lacks change " + expected);
            }
            if (expected > position) {
                if (!sink.accept(change, item)) {
                    return false;
                }
                position = expected;
            }
        }
        return true;
    }
}
