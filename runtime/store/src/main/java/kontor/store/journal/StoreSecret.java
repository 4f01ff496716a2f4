package kontor.store.journal;

import static kontor.kernel.port.Futures.await;

import java.security.SecureRandom;
import java.util.List;
import java.util.UUID;
import kontor.kernel.access.Signer;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The secret that signs links and the ids of files. It is in the store's journal, so that every node and backup has it, but no row, run or
 * message does. The first node that needs it makes it. Internal.
 */
public final class StoreSecret {
    private static final String NAME = "kontor|link-secret";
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
        var entry = new PlainJournal.Entry(
                NAME, 1, 0, UUID.randomUUID().toString(), "", new PlainJournal.Packed(0, "", fresh), null);
        try {
            await(journal.append(List.of(entry)));
        } catch (KontorException e) {
            if (!Code.WRITE_CONFLICT.is(e.code())) {
                throw e;
            }
        }
    }
}
