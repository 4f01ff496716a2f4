package kontor.sdk.spi;

/** The number from which a subject's shard follows, for nodes and clients. Stored data depends on it, so it never changes. */
public final class SubjectHash {
    private SubjectHash() {}

    /** Returns FNV-1a over the UTF-16 code units, with its bits mixed. */
    public static int of(String subject) {
        int h = 0x811c9dc5;
        for (int i = 0; i < subject.length(); i++) {
            h = (h ^ subject.charAt(i)) * 0x01000193;
        }
        h ^= h >>> 16;
        h *= 0x85ebca6b;
        h ^= h >>> 13;
        return h;
    }
}
