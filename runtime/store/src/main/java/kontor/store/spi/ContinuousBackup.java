package kontor.store.spi;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import kontor.store.place.Place;
import org.jspecify.annotations.Nullable;

/** Reads the backup that a kind of store writes to its {@link StoreSite#backup} while it is open. All calls block. */
public interface ContinuousBackup {
    /** The folder inside a data folder in which a restore works. No store is opened beside it. */
    String UNFINISHED = "restoring";

    /**
     * The result of a restore.
     *
     * @param moment the store is as it was at this time
     * @param timeline the number of the timeline that was restored
     * @param isNewest whether the backup holds nothing later
     * @param shards the store's number of shards
     * @param bypassed the damaged items that the restore could do without
     */
    record Restored(Instant moment, long timeline, boolean isNewest, int shards, List<String> bypassed) {}

    /**
     * Builds the store in an empty folder, as it was at a moment or else last. Refused with KON-3722 if the place has no backup, KON-3723 if
     * a piece that is needed is damaged, KON-3724 if the backup does not cover the moment, KON-3003 if a newer version wrote it.
     */
    Restored restore(Place from, Path folder, @Nullable Instant at, Consumer<String> progress);

    /** Returns the latest moment that the place has, or the latest that is not after an instant. */
    Optional<Instant> lastUpTo(Place from, @Nullable Instant at);

    /** Returns the last moment of each retained timeline that a restore has abandoned. */
    List<Instant> abandonedAt(Place from);

    /** Builds the newest store that the intact pieces allow. */
    Restored salvage(Place from, Path folder, Consumer<String> progress);

    /** Reads everything that is retained, and returns a line for each item that is missing, cut or altered. */
    List<String> audit(Place from, Consumer<String> progress);

    /** Checks the backup for {@code ./kontor doctor}, whether or not a node is running. */
    Diagnosis examine(StoreSite site);

    /** Allows the store in a folder to begin a new timeline in the backup of the store that it was restored from. */
    void declareRestore(Path folder);

    /** Watches a backup for as long as its writer may be silent, and returns whether a node is writing it. */
    boolean isBeingWritten(Place place);
}
