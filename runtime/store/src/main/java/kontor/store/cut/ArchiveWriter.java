package kontor.store.cut;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import kontor.kernel.archive.Items;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cut.Manifest.Piece;
import kontor.store.place.Place;

/** Writes the pieces of one archive, and then its manifest. */
final class ArchiveWriter {
    /** The size of a piece's rows before compression. */
    static final int PIECE_BYTES = 16 * 1024 * 1024;

    private final Place folder;
    private final String name;
    private final int pieceBytes;
    private final List<Piece> pieces = new ArrayList<>();
    private final List<Row> rows = new ArrayList<>();
    private long bytes;
    private boolean again;

    ArchiveWriter(Place folder, String name, int pieceBytes) {
        this.folder = folder;
        this.name = name;
        this.pieceBytes = pieceBytes;
    }

    /** Adds a row of the first reading. All of those come before the first {@link #replace}. */
    void add(Row row) {
        rows.add(row);
        bytes += row.key().length() + row.value().length;
        if (bytes >= pieceBytes) {
            flush();
        }
    }

    /** Adds a row that replaces all earlier ones with its key. */
    void replace(Row row) {
        if (!again) {
            flush();
            again = true;
        }
        add(row);
    }

    void flush() {
        if (rows.isEmpty()) {
            return;
        }
        var content = Row.pack(rows);
        var file = String.format(Locale.ROOT, "%06d.gz", pieces.size() + 1);
        folder.put(file, content);
        pieces.add(new Piece(file, content.length, Manifest.sha256(content), rows.size(), again));
        rows.clear();
        bytes = 0;
    }

    /** Makes the archive count. Refused with KON-3723 if the place has lost a piece. */
    Manifest complete(String store, Instant moment, int shards) {
        flush();
        var sizes = new HashMap<String, Long>();
        folder.list("").forEach(item -> sizes.put(item.name(), item.size()));
        for (var piece : pieces) {
            if (sizes.getOrDefault(piece.name(), -1L) != piece.bytes()) {
                throw new KontorException(
                        Code.BACKUP_DAMAGED,
                        "no backup was made: " + piece.name() + " was written to " + folder.address()
                                + ", and is missing or cut; check who else deletes there");
            }
        }
        var manifest = new Manifest(Manifest.FORMAT, Items.VERSION, name, store, moment, shards, List.copyOf(pieces));
        folder.put(Manifest.FILE, manifest.encode());
        return manifest;
    }

    String name() {
        return name;
    }
}
