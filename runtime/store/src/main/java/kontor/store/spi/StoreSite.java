package kontor.store.spi;

import java.nio.file.Path;

/**
 * The settings of a node that every kind of store is given when it is opened.
 *
 * @param data the node's data folder
 * @param shards the number of shards, fixed for the store's life
 * @param acceptLoss whether to open a store that has lost acknowledged writes
 */
public record StoreSite(Path data, int shards, boolean acceptLoss) {
    /** Returns a copy with another data folder. */
    public StoreSite in(Path folder) {
        return new StoreSite(folder, shards, acceptLoss);
    }
}
