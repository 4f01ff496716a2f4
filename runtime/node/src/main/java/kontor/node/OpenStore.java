package kontor.node;

import java.util.Collection;
import java.util.List;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Meters;
import kontor.node.config.NodeConfig;
import kontor.store.cassandra.CassandraStore;
import kontor.store.embedded.EmbeddedStore;
import kontor.store.embedded.Settings;
import kontor.store.journal.JournalStore;

/** Opens the configured store. */
public final class OpenStore {
    private OpenStore() {}

    /** Opens the store, which the caller must close. Refused with KON-30xx. */
    public static JournalStore of(NodeConfig config, Model model, Meters meters) {
        return of(config, model.nouns(), meters);
    }

    /**
     * Opens the store without nouns, which leaves their tables unchanged: only the stored releases show which names
     * belong to the same noun.
     */
    public static JournalStore withoutNouns(NodeConfig config, Meters meters) {
        return of(config, List.of(), meters);
    }

    private static JournalStore of(NodeConfig config, Collection<NounModel> nouns, Meters meters) {
        int shards = config.node().shards();
        if (config.cassandra() != null) {
            return CassandraStore.open(config.cassandra(), nouns, shards, meters);
        }
        var settings = config.acceptLoss() ? Settings.standard().acceptingLoss() : Settings.standard();
        return EmbeddedStore.open(config.data(), nouns, shards, settings, meters);
    }
}
