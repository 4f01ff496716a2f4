package kontor.node;

import static kontor.kernel.port.Futures.await;

import java.security.SecureRandom;
import java.util.function.Supplier;
import kontor.connectors.OnFirstUse;
import kontor.node.internal.Journals;
import kontor.store.journal.PlainJournal;

/**
 * The secret that signs links. It is in the store's journal, so that every node and backup has it, but no row, run or
 * message does. The first node that needs it makes it.
 */
final class LinkSecret {
    private static final String NAME = "kontor|link-secret";
    private static final int BYTES = 32;

    private LinkSecret() {}

    static Supplier<byte[]> of(PlainJournal journal) {
        return OnFirstUse.of(() -> read(journal));
    }

    private static byte[] read(PlainJournal journal) {
        var stored = await(journal.read(NAME, 1, 1, 1));
        if (stored.isEmpty()) {
            var fresh = new byte[BYTES];
            new SecureRandom().nextBytes(fresh);
            if (Journals.tryAppend(journal, NAME, 1, fresh)) {
                return fresh;
            }
            stored = await(journal.read(NAME, 1, 1, 1));
        }
        return stored.getFirst().payload().bytes();
    }
}
