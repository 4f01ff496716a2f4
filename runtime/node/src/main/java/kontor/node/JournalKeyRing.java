package kontor.node;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import kontor.ingress.access.Keys;
import kontor.kernel.access.KeyRing;
import kontor.kernel.access.KeyRingStore;
import kontor.kernel.message.Wire;
import kontor.node.config.NodeConfig;
import kontor.pekko.PekkoNode;
import kontor.sdk.KontorException;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import kontor.store.journal.PlainJournal.Entry;
import kontor.store.journal.PlainJournal.Packed;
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
    private static final int KEPT = 16;

    /** The id of Pekko's serializer of byte arrays. */
    private static final int BYTES = 4;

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
        var later = await(journal.read(NAME, from, Long.MAX_VALUE, 2 * KEPT));
        if (later.isEmpty()) {
            return known;
        }
        var last = later.getLast();
        return new Version(last.sequence(), Wire.read(last.payload().bytes(), KeyRing.class));
    }

    @Override
    public boolean replace(Version before, KeyRing next) {
        long number = before.number() + 1;
        var payload = new Packed(BYTES, "", Wire.write(next, KeyRing.class));
        try {
            await(journal.append(
                    List.of(new Entry(NAME, number, 0, UUID.randomUUID().toString(), "", payload, null))));
        } catch (KontorException e) {
            if (e.code().equals("KON-3009")) {
                return false;
            }
            throw e;
        }
        // The sequence number may have been free only because that version was deleted long ago.
        if (!await(journal.read(NAME, number + KEPT, Long.MAX_VALUE, 1)).isEmpty()) {
            return false;
        }
        if (number > KEPT) {
            deleteUpTo(number - KEPT);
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

    private static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof KontorException refused ? refused : e;
        }
    }
}
