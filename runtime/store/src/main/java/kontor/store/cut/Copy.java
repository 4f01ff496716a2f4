package kontor.store.cut;

import java.util.Collection;

/** One attempt's copy of a store. A later reading of a key replaces the earlier one. */
interface Copy {
    /** Reads the whole store, and calls back between pages. Whatever is written meanwhile may be read torn, or not at all. */
    void readAll(Runnable betweenPages);

    /** Reads these keys again. */
    void readAgain(Collection<String> keys);

    /** Reads again what commands have written without a node, and returns whether there was anything. */
    boolean readUnreported();

    /** Stores what has been read, so that callers need not wait for that. */
    void flush();

    /** Deletes the copy. */
    void discard();
}
