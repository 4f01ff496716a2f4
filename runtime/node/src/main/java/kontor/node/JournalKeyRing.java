package kontor.node;

import kontor.ingress.access.Keys;
import kontor.kernel.access.KeyRing;
import kontor.kernel.access.KeyRingStore;
import kontor.node.config.NodeConfig;
import kontor.pekko.PekkoNode;
import kontor.sdk.KontorException;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.DocumentVersions;
import kontor.store.spi.JournalName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the key ring in the store's journal, so that both stores and their backups contain it, and no rule, noun or
 * message can reach it. Each version is an event, which only one node can append.
 */
public final class JournalKeyRing implements KeyRingStore {
    private static final Logger LOG = LoggerFactory.getLogger(JournalKeyRing.class);

    /** This many versions are retained, so that a slow node finds its sequence number taken. */
    private static final int RETAINED_VERSIONS = 16;

    private final PlainJournal journal;

    public JournalKeyRing(PlainJournal journal) {
        this.journal = journal;
    }

    /** Returns the keys in a store. */
    public static Keys keys(JournalStore store) {
        return new Keys(new JournalKeyRing(store.plain()), PekkoNode.CLOCK);
    }

    /** Returns the keys for a starting node. Refused with KON-1231 if the node would be open in production. */
    static Keys keysOfNode(NodeConfig config, JournalStore store) {
        var keys = keys(store);
        if (!keys.ring().closed()) {
            config.refuseOpenProduction();
        }
        return keys;
    }

    @Override
    public Version read(Version known) {
        return versions()
                .newerThan(known.number())
                .map(last -> new Version(last.number(), last.value()))
                .orElse(known);
    }

    @Override
    public boolean replace(Version before, KeyRing next) {
        long number = before.number() + 1;
        if (!versions().tryWrite(number, next)) {
            return false;
        }
        // The sequence number may have been free only because that version was deleted long ago.
        if (versions().newerThan(number + RETAINED_VERSIONS - 1).isPresent()) {
            return false;
        }
        if (number > RETAINED_VERSIONS) {
            deleteUpTo(number - RETAINED_VERSIONS);
        }
        return true;
    }

    private void deleteUpTo(long number) {
        try {
            versions().deleteUpTo(number);
        } catch (KontorException e) {
            LOG.info("old versions of the keys will be deleted with the next change: {}", e.toString());
        }
    }

    private DocumentVersions<KeyRing> versions() {
        return new DocumentVersions<>(journal, JournalName.KEYS, KeyRing.class);
    }
}
