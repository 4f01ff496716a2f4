package kontor.store.content;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.InputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** The keys of a store without personal data. */
final class NoKeys implements FileKeys {
    @Override
    public boolean areUsed() {
        return false;
    }

    @Override
    public JsonNode seal(String id, JsonNode description) {
        return description;
    }

    @Override
    public JsonNode open(JsonNode sealed) {
        return sealed;
    }

    @Override
    public boolean isDestroyed(String id) {
        return false;
    }

    @Override
    public @Nullable String nextDestroyed() {
        return null;
    }

    @Override
    public OutputStream encrypting(byte[] secret, OutputStream target) {
        return target;
    }

    @Override
    public InputStream decrypting(byte[] secret, InputStream source) {
        return source;
    }
}
