package kontor.store.spi;

import java.util.Optional;

/** Keeps a copy of something that a store's rows depend on, such as keys or files, in its backup. Calls may come from several threads. */
public interface Mirror {
    /** Returns when the backup has all that existed at the call. Refused with KON-370x; the next call continues. */
    void flush();

    /** Makes the next flush compare both sides completely. Does not block. */
    void doubt();

    /**
     * Compares the next part of both sides, with few requests, and returns the address of an item that the backup has lost. The next flush
     * sends the lost items of that part again.
     */
    Optional<String> findLoss();
}
