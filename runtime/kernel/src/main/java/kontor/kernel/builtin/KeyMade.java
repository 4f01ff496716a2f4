package kontor.kernel.builtin;

import kontor.sdk.Secret;
import org.jspecify.annotations.Nullable;

/**
 * The result of the connector {@code keys}: a new key.
 *
 * @param key the key; it is not recorded, so it is null when a run is replayed
 * @param hash the SHA-256 of the key, in hexadecimal
 */
public record KeyMade(@Secret @Nullable String key, String hash) {}
