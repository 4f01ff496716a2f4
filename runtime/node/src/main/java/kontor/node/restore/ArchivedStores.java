package kontor.node.restore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import kontor.node.config.NodeConfig;
import kontor.node.move.Filling;
import kontor.store.cut.ArchiveReader;
import kontor.store.cut.Archives;
import kontor.store.cut.Manifest;
import kontor.store.journal.JournalStore;
import kontor.store.spi.ConfiguredStore;
import kontor.store.spi.StoreSite;

/** Fills stores from a cluster's archives, with a working folder. */
record ArchivedStores(NodeConfig config, Archives archives, Path work, RestoreProgress progress) {
    /** Returns the kind of store that needs nothing but a folder. */
    static ConfiguredStore scratchStore() {
        return NodeConfig.load(null, Map.of()).store();
    }

    static JournalStore open(ConfiguredStore kind, Path folder, int shards) {
        return kind.asTarget(new StoreSite(folder, shards, false));
    }

    /** Builds the store of an archive in an empty folder, only to read it. */
    JournalStore scratchCopy(Manifest manifest, Path folder) throws IOException {
        var store = open(scratchStore(), folder, manifest.shards());
        try (var filling = Filling.of(config, store, manifest.shards())) {
            fill(filling, manifest);
            return store;
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    void fill(Filling filling, Manifest manifest) throws IOException {
        progress.done("reading " + archives.address(manifest));
        ArchiveReader.read(archives, manifest, Files.createDirectories(work), filling::put, progress::update);
        filling.finish();
    }
}
