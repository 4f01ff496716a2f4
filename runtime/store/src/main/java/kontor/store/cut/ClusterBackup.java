package kontor.store.cut;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.archive.StoreArchive;
import kontor.store.journal.JournalStore;
import kontor.store.place.Place;
import kontor.store.spi.Timing;

/**
 * Writes an archive of a shared store into a place, whether or not its nodes are running.
 *
 * @param store the store, without a wrapper
 * @param id the id that all copies of the store share; empty if no node has been started on it
 * @param retention afterwards, the archives that no moment of this period needs are deleted
 */
public record ClusterBackup(JournalStore store, int shards, String id, Place place, Duration retention) {
    /**
     * A complete archive.
     *
     * @param nodes the number of nodes that were running
     * @param held the longest time for which their writes were held back
     * @param dropped the number of old archives that were deleted
     */
    public record Result(Manifest manifest, int nodes, Duration held, int dropped) {}

    /**
     * Blocks until the archive is complete. Refused with KON-3721 if the place has the archives of another store, KON-3770 if another backup
     * is running, and KON-3771 if no copy could be proved consistent.
     *
     * @param keys sends what the rows depend on; it runs before the copy, to fail early, and before the archive counts
     * @param progress receives the state of the copy, often
     * @param notice receives a sentence when the backup waits or begins again
     */
    public Result make(Runnable keys, Consumer<String> progress, Consumer<String> notice) {
        return make(keys, () -> true, progress, notice);
    }

    /** Like the other method. If the last run of {@code keys} could not send everything, no older archive is deleted. */
    public Result make(Runnable keys, BooleanSupplier isComplete, Consumer<String> progress, Consumer<String> notice) {
        var archives = new Archives(place);
        requireOwnPlace(archives);
        keys.run();
        var made = cut(archives, progress, notice);
        keys.run();
        var manifest = made.copy().writer().complete(id, made.moment(), shards);
        if (!isComplete.getAsBoolean()) {
            return new Result(manifest, made.nodes(), made.held(), 0);
        }
        return new Result(
                manifest,
                made.nodes(),
                made.held(),
                archives.dropBefore(made.moment().minus(retention), manifest));
    }

    private void requireOwnPlace(Archives archives) {
        if (archives.store().filter(other -> !other.equals(id)).isPresent()) {
            throw new KontorException(
                    Code.BACKUP_OF_ANOTHER,
                    place.address()
                            + " holds the backups of another store; restore from it, or name an empty backup destination");
        }
    }

    private Cut.Made<StoreCopy> cut(Archives archives, Consumer<String> progress, Consumer<String> notice) {
        var timing = Timing.SYSTEM;
        var board = new Board(store.plain());
        var source = StoreArchive.of(store, shards);
        try (var lead = Lead.take(board, timing)) {
            return new Cut(new Shards.Of(store), board, shards, timing, notice)
                    .make(
                            lead,
                            () -> new StoreCopy(
                                    source,
                                    store.plain(),
                                    archives,
                                    archives.begin(timing.now(), ArchiveWriter.PIECE_BYTES),
                                    progress));
        }
    }
}
