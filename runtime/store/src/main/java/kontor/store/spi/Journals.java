package kontor.store.spi;

import static kontor.kernel.port.Futures.await;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.PlainJournal;
import kontor.store.journal.PlainJournal.Entry;
import kontor.store.journal.PlainJournal.Packed;

/** Reads and writes the node's own documents (keys, releases, secrets) to a store's journal. */
public final class Journals {
    /** The id of Pekko's serializer of byte arrays. */
    private static final int BYTE_ARRAY_SERIALIZER = 4;

    private static final int PAGE = 500;

    private Journals() {}

    /** Appends an entry and waits for it. Refused with KON-3009 if the sequence number is taken. */
    public static void append(PlainJournal journal, String name, long sequence, byte[] bytes) {
        append(journal, name, sequence, 0, packed(bytes));
    }

    private static void append(PlainJournal journal, String name, long sequence, long time, Packed payload) {
        // By the writer's id a store recognizes its own write after a lost answer.
        var entry = new Entry(name, sequence, time, UUID.randomUUID().toString(), "", payload, null);
        await(journal.append(List.of(entry)));
    }

    /** Like {@link #append}, but returns false if the sequence number is taken. */
    public static boolean tryAppend(PlainJournal journal, String name, long sequence, byte[] bytes) {
        return tryAppend(journal, name, sequence, 0, packed(bytes));
    }

    /** Appends a payload of any format with its time in milliseconds. Returns false if the sequence number is taken. */
    public static boolean tryAppend(PlainJournal journal, String name, long sequence, long time, Packed payload) {
        try {
            append(journal, name, sequence, time, payload);
            return true;
        } catch (KontorException e) {
            if (Code.WRITE_CONFLICT.is(e.code())) {
                return false;
            }
            throw e;
        }
    }

    /** Returns the newest entry of a name if its number is above this one. */
    public static Optional<Entry> newest(PlainJournal journal, String name, long after) {
        return newestFrom(journal, name, Math.max(after + 1, await(journal.highest(name))));
    }

    // On Cassandra a very late write can lower the highest number, so the entries after it are read, too.
    static Optional<Entry> newestFrom(PlainJournal journal, String name, long from) {
        return await(journal.read(name, from, Long.MAX_VALUE, PAGE)).stream().reduce((_, later) -> later);
    }

    /** Wraps bytes as a journal's payload. */
    public static Packed packed(byte[] bytes) {
        return new Packed(BYTE_ARRAY_SERIALIZER, "", bytes);
    }
}
