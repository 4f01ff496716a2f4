package kontor.store.embedded.backup;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Reads the pieces of a timeline's items, and throws {@link Damage} unless each is intact and follows the one before. */
final class Pieces {
    private final Catalog catalog;
    private final Head.Timeline timeline;
    /** The last piece of the log that was passed on. */
    private @Nullable Piece before;

    @FunctionalInterface
    interface Sink {
        /** Returns whether to continue. */
        boolean accept(Piece piece) throws IOException;
    }

    Pieces(Catalog catalog, Head.Timeline timeline) {
        this.catalog = catalog;
        this.timeline = timeline;
    }

    /** Reads a base to its end. */
    void ofBase(Head.Base base, Sink sink) throws IOException {
        var name = Catalog.baseName(timeline.number(), base);
        var chain = Piece.seed(name);
        var isWhole = false;
        try (var in = open(name)) {
            for (var piece = next(in, name); piece != null; piece = next(in, name)) {
                if (!piece.previous().equals(chain)) {
                    throw Damage.altered(name, "its pieces do not follow each other");
                }
                sink.accept(piece);
                chain = piece.hash();
                isWhole = piece.first() == piece.last();
            }
        }
        if (!isWhole) {
            throw Damage.cut(name);
        }
    }

    /** Reads an item of the log, without the pieces that an earlier one has had. Returns false if the sink has stopped it. */
    boolean ofLog(LogItem item, Sink sink) throws IOException {
        long reached = item.first() - 1;
        try (var in = open(item.name())) {
            for (var piece = next(in, item.name()); piece != null; piece = next(in, item.name())) {
                if (piece.first() != reached + 1 || piece.last() > item.last()) {
                    throw Damage.altered(item.name(), "it holds other changes than its name says");
                }
                reached = piece.last();
                if (before == null || reached > before.last()) {
                    if (before != null && !piece.previous().equals(before.hash())) {
                        throw Damage.altered(item.name(), "it does not follow the piece before it");
                    }
                    before = piece;
                    if (!sink.accept(piece)) {
                        return false;
                    }
                }
            }
        }
        if (reached < item.last()) {
            throw Damage.cut(item.name());
        }
        return true;
    }

    private InputStream open(String name) {
        return new BufferedInputStream(catalog.place().open(name).orElseThrow(() -> Damage.missing(name)));
    }

    private @Nullable Piece next(InputStream in, String name) throws IOException {
        return Piece.read(in, name, timeline.id());
    }
}
