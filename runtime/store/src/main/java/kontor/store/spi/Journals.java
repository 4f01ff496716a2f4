package kontor.store.spi;

import static kontor.kernel.port.Futures.await;

import java.util.List;
import java.util.UUID;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.PlainJournal;
import kontor.store.journal.PlainJournal.Entry;
import kontor.store.journal.PlainJournal.Packed;

/** Writes the node's own documents (keys, releases, secrets) to a store's journal. */
public final class Journals {
    /** The id of Pekko's serializer of byte arrays. */
    private static final int BYTE_ARRAY_SERIALIZER = 4;

    private Journals() {}

    /** Appends an entry and waits for it. Refused with KON-3009 if the sequence number is taken. */
    public static void append(PlainJournal journal, String name, long sequence, byte[] bytes) {
        var entry = new Entry(name, sequence, 0, UUID.randomUUID().toString(), "", packed(bytes), null);
        await(journal.append(List.of(entry)));
    }

    /** Like {@link #append}, but returns false if the sequence number is taken. */
    public static boolean tryAppend(PlainJournal journal, String name, long sequence, byte[] bytes) {
        try {
            append(journal, name, sequence, bytes);
            return true;
        } catch (KontorException e) {
            if (Code.WRITE_CONFLICT.is(e.code())) {
                return false;
            }
            throw e;
        }
    }

    /** Wraps bytes as a journal's payload. */
    public static Packed packed(byte[] bytes) {
        return new Packed(BYTE_ARRAY_SERIALIZER, "", bytes);
    }
}
