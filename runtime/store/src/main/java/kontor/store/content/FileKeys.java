package kontor.store.content;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The encryption of files. Each file has a key among the persons' keys, which is destroyed with that of any person whose file it is. All
 * calls block.
 */
public interface FileKeys {
    /** Whether new files are encrypted. Nobody knows yet whose a new file is, so that holds for all once the store has personal data. */
    boolean areUsed();

    /** Encrypts the description of a file with the file's key, which is created if necessary. */
    JsonNode seal(String id, JsonNode description);

    /** Decrypts the description of a file; returns null if its key is destroyed. */
    @Nullable
    JsonNode open(JsonNode sealed);

    boolean isDestroyed(String id);

    /** Returns an id whose key was destroyed, and that this method has not returned since the start; null if there is none. It may name no file. */
    @Nullable
    String nextDestroyed();

    /** Returns a stream that encrypts with a secret of 32 bytes. Closing it closes the target. */
    OutputStream encrypting(byte[] secret, OutputStream target) throws IOException;

    /** Returns a stream that decrypts, and fails for bytes that were altered. */
    InputStream decrypting(byte[] secret, InputStream source) throws IOException;
}
