package kontor.node;

import java.util.List;
import java.util.stream.Stream;
import kontor.kernel.model.Model;
import kontor.kernel.port.Meters;
import kontor.node.config.NodeConfig;
import kontor.node.move.NodePresence;
import kontor.node.move.ShippedParts;
import kontor.node.ownership.StorageOwnership;
import kontor.store.cut.WatchedWrites;
import kontor.store.journal.JournalStore;
import kontor.store.personal.KeyMirror;
import kontor.store.personal.PersonalStore;

/** Opens the configured store. */
public final class OpenStore {
    private OpenStore() {}

    /** Opens the store, which the caller must close. Refused with KON-30xx. */
    public static JournalStore of(NodeConfig config, Model model, Meters meters) {
        return config.store().open(config.site(), model.nouns(), meters);
    }

    /**
     * Opens the store without nouns, which leaves their tables unchanged: only the stored releases show which names
     * belong to the same noun.
     */
    public static JournalStore withoutNouns(NodeConfig config, Meters meters) {
        return config.store().open(config.site(), List.of(), meters);
    }

    /** Opens the store of a node without nouns, with its persons' keys, which are mirrored if it has a backup. */
    static PersonalStore ofNode(NodeConfig config, Meters meters, NodeFiles files, StorageOwnership ownership) {
        var site = config.site();
        if (site.backup() == null) {
            return PersonalStore.ofNode(identified(withoutNouns(config, meters), ownership), ownership.keys());
        }
        var mirror = new KeyMirror(
                config.personalKeys(), ownership.backup(site.backup().place()));
        var flush = new ShippedParts(config, mirror::flush, files::flush);
        var mirrors = Stream.concat(files.mirror().stream(), Stream.of(mirror)).toList();
        var rows = config.store().open(site.beforeShipping(flush).inspecting(mirrors), List.of(), meters);
        var store = PersonalStore.ofNode(identified(rows, ownership), ownership.keys(), mirror);
        if (config.cluster() != null) {
            mirror.keepUp();
        }
        return store;
    }

    // Before the encryption starts, which would miss the keys of a half-filled store, and may destroy keys.
    private static JournalStore identified(JournalStore store, StorageOwnership ownership) {
        try {
            NodePresence.requireUnmarked(store);
            ownership.identify(store);
            return WatchedWrites.ofNode(store);
        } catch (RuntimeException e) {
            store.close();
            throw e;
        }
    }
}
