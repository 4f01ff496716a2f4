package kontor.kernel.access;

import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** The durable storage of the key ring, shared by all nodes of a cluster. Calls block. */
public interface KeyRingStore {
    /** For an HTTP server without storage for keys. */
    KeyRingStore NONE = new KeyRingStore() {
        @Override
        public Version read(Version known) {
            return known;
        }

        @Override
        public boolean replace(Version before, KeyRing next) {
            throw new KontorException(
                    Code.NOT_SUPPORTED, "this node stores no keys; configure them with KONTOR_HTTP_KEYS");
        }
    };

    /** A ring, and the number of times that it has been written. */
    record Version(long number, KeyRing ring) {
        public static final Version FIRST = new Version(0, KeyRing.EMPTY);
    }

    /** Returns the newest version, or the known one if there is none newer. */
    Version read(Version known);

    /** Writes the next version durably. Returns false if another writer got there first. */
    boolean replace(Version before, KeyRing next);
}
