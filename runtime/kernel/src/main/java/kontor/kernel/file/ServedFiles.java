package kontor.kernel.file;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The files as the HTTP API needs them: with those who may read them, and with the check of their links. */
public interface ServedFiles extends FileStore {
    /**
     * The origin of a file, and everything that has ever declared it as a component.
     *
     * @param uploader the caller that has uploaded it; null for any other file
     * @param nouns the names of nouns, as they were at the time
     * @param verbs the types of messages, as they were at the time
     */
    record Referrers(@Nullable String uploader, Set<String> nouns, Set<String> verbs) {}

    /** Returns the size of the largest file, in bytes. */
    long maxBytes();

    Referrers referrers(String id);

    @Override
    default @Nullable String uploader(String id) {
        return referrers(id).uploader();
    }

    /** Keeps a file to which a reference is about to be stored. */
    void expectReference(String id);

    /** Refuses (KON-1806) the last part of a link unless it is this file's, and has not expired. */
    void checkLink(String id, String token);
}
