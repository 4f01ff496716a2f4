package kontor.store.journal;

import static kontor.kernel.port.Futures.await;

import java.security.SecureRandom;
import kontor.kernel.access.Signer;
import kontor.store.spi.JournalName;
import kontor.store.spi.Journals;
import org.jspecify.annotations.Nullable;

/**
 * The secret that signs links and the ids of files. It is in the store's journal, so that every node and backup has it, but no row, run or
 * message does. The first node that needs it makes it. Internal.
 */
public final class StoreSecret {
    private static final String NAME = JournalName.LINK_SECRET.text();
    private static final int BYTES = 32;

    private final PlainJournal journal;
    private volatile byte @Nullable [] known;

    private StoreSecret(PlainJournal journal) {
        this.journal = journal;
    }

    /** Returns the signer of a store. Its first use blocks. */
    public static Signer signer(PlainJournal journal) {
        return new Signer(new StoreSecret(journal)::get);
    }

    private byte[] get() {
        var secret = known;
        while (secret == null) {
            var stored = await(journal.read(NAME, 1, 1, 1));
            if (stored.isEmpty()) {
                propose();
            } else {
                secret = stored.getFirst().payload().bytes();
                known = secret;
            }
        }
        return secret;
    }

    // Of several nodes, the first wins.
    private void propose() {
        var fresh = new byte[BYTES];
        new SecureRandom().nextBytes(fresh);
        // If another node was faster, its secret counts.
        Journals.tryAppend(journal, NAME, 1, 0, new PlainJournal.Packed(0, "", fresh));
    }
}
