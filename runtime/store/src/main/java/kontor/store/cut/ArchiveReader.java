package kontor.store.cut;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import kontor.kernel.archive.Item;
import kontor.kernel.archive.Items;
import kontor.kernel.archive.Key;
import kontor.store.cut.Manifest.Piece;

/**
 * Reads the last version of each item of an archive, in an order in which a store can take them. The items that were read again wait in a
 * file, and only their keys in memory.
 */
public final class ArchiveReader {
    // A lane deletes the envelopes that were delivered, so it follows them.
    private static final Comparator<Later> ORDER = Comparator.comparing(Later::key, Key.ORDER)
            .thenComparingLong(Later::position)
            .thenComparing(later -> later.key() instanceof Key.Slotted slot && slot.kind() == Key.Slotted.Kind.LANE);

    private final Archives archives;
    private final Manifest manifest;
    private final RandomAccessFile spool;
    private final Consumer<Item> target;
    private final Map<String, Later> replaced = new HashMap<>();
    private final ArrayDeque<Later> waiting = new ArrayDeque<>();

    /**
     * An item that was read again.
     *
     * @param position the position of a message
     * @param offset the place of its bytes in the spool
     */
    private record Later(Key key, long position, boolean gone, long offset, int length) {}

    private ArchiveReader(Archives archives, Manifest manifest, RandomAccessFile spool, Consumer<Item> target) {
        this.archives = archives;
        this.manifest = manifest;
        this.spool = spool;
        this.target = target;
    }

    /** Passes on all items, with a scratch folder. Refused with KON-3723 at a damaged piece. */
    public static void read(
            Archives archives, Manifest manifest, Path scratch, Consumer<Item> target, Consumer<String> progress)
            throws IOException {
        var file = Files.createTempFile(scratch, "archive", ".spool");
        try (var spool = new RandomAccessFile(file.toFile(), "rw")) {
            new ArchiveReader(archives, manifest, spool, target).read(progress);
        } finally {
            Files.delete(file);
        }
    }

    private void read(Consumer<String> progress) throws IOException {
        for (var piece : pieces(true)) {
            for (var row : archives.rows(manifest, piece)) {
                keep(row);
            }
        }
        replaced.values().stream().filter(later -> !later.gone()).sorted(ORDER).forEach(waiting::add);
        long rows = manifest.pieces().stream().mapToLong(Piece::rows).sum();
        long done = 0;
        for (var piece : pieces(false)) {
            for (var row : archives.rows(manifest, piece)) {
                if (counts(row)) {
                    var item = row.item();
                    passWhile(later -> precedes(later, item));
                    target.accept(item);
                }
                if (done++ % 500 == 0) {
                    progress.accept("restoring: " + 100 * done / rows + " %");
                }
            }
        }
        passWhile(_ -> true);
    }

    // An event of the journal never changes, and must be put before those that follow it.
    private boolean counts(Row first) {
        var later = replaced.get(first.key());
        return later == null || (later.key() instanceof Key.Document document && !document.snapshot());
    }

    private List<Piece> pieces(boolean again) {
        return manifest.pieces().stream()
                .filter(piece -> piece.again() == again)
                .toList();
    }

    private void keep(Row row) throws IOException {
        var item = row.item();
        long position = item instanceof Item.Logged logged ? logged.position() : 0;
        replaced.put(
                row.key(),
                new Later(item.key(), position, item instanceof Item.Gone, spool.getFilePointer(), row.value().length));
        spool.write(row.value());
    }

    // Tables need the newest release, messages keep the order of the log, and slots need their runs. All else can come
    // last.
    private static boolean precedes(Later later, Item first) {
        int toTables = Key.ORDER.compare(later.key(), Key.Tables.ALL);
        return switch (first) {
            case Item.Document _, Item.Journal _, Item.Snapshots _, Item.Run _ -> false;
            case Item.Table _ -> toTables <= 0;
            case Item.Logged logged ->
                toTables <= 0 || (later.key() instanceof Key.Logged && later.position() < logged.position());
            default -> toTables <= 0 || later.key() instanceof Key.Logged || later.key() instanceof Key.Run;
        };
    }

    private void passWhile(Predicate<Later> due) throws IOException {
        while (!waiting.isEmpty() && due.test(waiting.getFirst())) {
            var later = waiting.removeFirst();
            var value = new byte[later.length()];
            spool.seek(later.offset());
            spool.readFully(value);
            target.accept(Items.item(value));
        }
    }
}
