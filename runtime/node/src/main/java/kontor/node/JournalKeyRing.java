package kontor.node;

import static kontor.kernel.port.Futures.await;

import kontor.ingress.access.Keys;
import kontor.kernel.access.KeyRing;
import kontor.kernel.access.KeyRingStore;
import kontor.kernel.message.Wire;
import kontor.node.config.NodeConfig;
import kontor.pekko.PekkoNode;
import kontor.sdk.KontorException;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.Journals;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the key ring in the store's journal, so that both stores and their backups contain it, and no rule, noun or
 * message can reach it. Each version is an event, which only one node can append.
 */
public final class JournalKeyRing implements KeyRingStore {
    private static final Logger LOG = LoggerFactory.getLogger(JournalKeyRing.class);
    private static final String NAME = "kontor|keys";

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
        // On Cassandra a very late write can lower the highest number, so the versions after it are read, too.
        long from = Math.max(known.number() + 1, await(journal.highest(NAME)));
        var later = await(journal.read(NAME, from, Long.MAX_VALUE, 2 * RETAINED_VERSIONS));
        if (later.isEmpty()) {
            return known;
        }
        var last = later.getLast();
        return new Version(last.sequence(), Wire.read(last.payload().bytes(), KeyRing.class));
    }

    @Override
    public boolean replace(Version before, KeyRing next) {
        long number = before.number() + 1;
        if (!Journals.tryAppend(journal, NAME, number, Wire.write(next, KeyRing.class))) {
            return false;
        }
        // The sequence number may have been free only because that version was deleted long ago.
        if (!await(journal.read(NAME, number + RETAINED_VERSIONS, Long.MAX_VALUE, 1))
                .isEmpty()) {
            return false;
        }
        if (number > RETAINED_VERSIONS) {
            deleteUpTo(number - RETAINED_VERSIONS);
        }
        return true;
    }

    private void deleteUpTo(long number) {
        try {
            await(journal.delete(NAME, number));
        } catch (KontorException e) {
            LOG.info("old versions of the keys will be deleted with the next change: {}", e.toString());
        }
    }
}
