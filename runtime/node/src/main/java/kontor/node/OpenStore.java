package kontor.node;

import java.util.List;
import kontor.kernel.model.Model;
import kontor.kernel.port.Meters;
import kontor.node.config.NodeConfig;
import kontor.store.journal.JournalStore;
import kontor.store.personal.KeyMirror;
import kontor.store.personal.PersonalStore;
import kontor.store.place.Places;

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
    static PersonalStore ofNode(NodeConfig config, Meters meters) {
        var mirror = Places.ofBackup(config.source())
                .map(place -> new KeyMirror(config.personalKeys(), place))
                .orElse(null);
        var store = PersonalStore.ofNode(withoutNouns(config, meters), config.personalKeys(), mirror);
        if (mirror != null) {
            mirror.keepUp();
        }
        return store;
    }
}
