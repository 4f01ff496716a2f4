package kontor.node.internal;

import kontor.store.journal.PlainJournal;

/**
 * Writes documents to a store's journal.
 *
 * @deprecated The node uses {@link kontor.store.spi.Journals}.
 */
@Deprecated
@SuppressWarnings("InlineMeSuggester") // The replacement is internal.
public final class Journals {
    private Journals() {}

    public static void append(PlainJournal journal, String name, long sequence, byte[] bytes) {
        kontor.store.spi.Journals.append(journal, name, sequence, bytes);
    }

    public static boolean tryAppend(PlainJournal journal, String name, long sequence, byte[] bytes) {
        return kontor.store.spi.Journals.tryAppend(journal, name, sequence, bytes);
    }

    public static PlainJournal.Packed packed(byte[] bytes) {
        return kontor.store.spi.Journals.packed(bytes);
    }
}
