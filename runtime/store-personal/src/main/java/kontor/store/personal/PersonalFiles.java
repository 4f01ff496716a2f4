package kontor.store.personal;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.crypto.tink.StreamingAead;
import com.google.crypto.tink.subtle.AesGcmHkdfStreaming;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import kontor.kernel.model.FileForm;
import kontor.store.content.FileKeys;
import org.jspecify.annotations.Nullable;

/** The keys of files. A file's key is named by the digits of its id, and is linked to its persons like the key of a message. */
final class PersonalFiles implements FileKeys {
    private static final int SEGMENT_BYTES = 64 * 1024;

    private final EncryptionState encryption;

    PersonalFiles(EncryptionState encryption) {
        this.encryption = encryption;
    }

    /** Links a file to the keys of a personal value, unless it has another owner. */
    static void link(KeyCache keys, Set<String> persons, String file) {
        if (!persons.isEmpty()) {
            keys.fileOwners().link(file, persons).forEach(person -> keys.link(person, keyOf(file)));
        }
    }

    /** Links a file to the key of a message that does not say whose data it has. That key does not become its owner. */
    static void linkToMessage(KeyCache keys, String message, String file) {
        if (!keys.fileOwners().isOwned(file)) {
            keys.link(message, keyOf(file));
        }
    }

    static String keyOf(String id) {
        return id.substring(FileForm.PREFIX.length());
    }

    @Override
    public boolean areUsed() {
        return encryption.seals() != null;
    }

    @Override
    public JsonNode seal(String id, JsonNode description) {
        return seals().seal(List.of(keyOf(id)), description);
    }

    @Override
    public @Nullable JsonNode open(JsonNode sealed) {
        return seals().open(sealed.textValue());
    }

    @Override
    public boolean isDestroyed(String id) {
        return areUsed() && seals().keys().isForgotten(keyOf(id));
    }

    @Override
    public @Nullable String nextDestroyed() {
        var name = encryption.keys().nextForgotten();
        return name == null ? null : FileForm.PREFIX + name;
    }

    private Seals seals() {
        encryption.keys().requireLease();
        return Objects.requireNonNull(encryption.seals(), "the store has personal data");
    }

    @Override
    public OutputStream encrypting(byte[] secret, OutputStream target) throws IOException {
        try {
            return cipher(secret).newEncryptingStream(target, new byte[0]);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM encrypts any bytes", e);
        }
    }

    @Override
    public InputStream decrypting(byte[] secret, InputStream source) throws IOException {
        try {
            return cipher(secret).newDecryptingStream(source, new byte[0]);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a file's secret has 32 bytes", e);
        }
    }

    private static StreamingAead cipher(byte[] secret) throws GeneralSecurityException {
        return new AesGcmHkdfStreaming(secret, "HmacSha256", secret.length, SEGMENT_BYTES, 0);
    }
}
