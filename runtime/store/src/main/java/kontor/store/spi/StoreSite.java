package kontor.store.spi;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a node that every kind of store is given when it is opened.
 *
 * @param data the node's data folder
 * @param shards the number of shards, fixed for the store's life
 * @param acceptLoss whether to open a store that has lost acknowledged writes
 * @param backup where the store is backed up, or null
 */
public record StoreSite(
        Path data, int shards, boolean acceptLoss, @Nullable BackupTarget backup) {
    /** Creates a site without a backup. */
    public StoreSite(Path data, int shards, boolean acceptLoss) {
        this(data, shards, acceptLoss, null);
    }

    /** Returns a copy whose backup, if it has one, has this {@link BackupTarget#before}. */
    public StoreSite beforeShipping(Runnable before) {
        return backup == null ? this : new StoreSite(data, shards, acceptLoss, backup.preceded(before));
    }

    /** Returns a copy whose backup, if it has one, has these {@link BackupTarget#mirrors}. */
    public StoreSite inspecting(List<Mirror> mirrors) {
        return backup == null ? this : new StoreSite(data, shards, acceptLoss, backup.inspecting(mirrors));
    }

    /** Returns a copy with another data folder. It has no backup, which belongs to the node's own folder. */
    public StoreSite in(Path folder) {
        return new StoreSite(folder, shards, acceptLoss);
    }
}
