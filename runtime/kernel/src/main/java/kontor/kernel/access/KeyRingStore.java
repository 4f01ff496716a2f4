package kontor.kernel.access;

import kontor.sdk.KontorException;

/** The durable place of the key ring, shared by all nodes of a cluster. Calls block. */
public interface KeyRingStore {
    /** For an HTTP side that has no place for keys. */
    KeyRingStore NONE = new KeyRingStore() {
        @Override
        public Version read(Version known) {
            return known;
        }

        @Override
        public boolean replace(Version before, KeyRing next) {
            throw new KontorException("KON-1501", "this node stores no keys; configure them with KONTOR_HTTP_KEYS");
        }
    };

    /** A ring, and how often it has been written. */
    record Version(long number, KeyRing ring) {
        public static final Version FIRST = new Version(0, KeyRing.EMPTY);
    }

    /** The newest version; the known one where there is no newer. */
    Version read(Version known);

    /** Writes the next version durably. Returns false where somebody else has written it first. */
    boolean replace(Version before, KeyRing next);
}
