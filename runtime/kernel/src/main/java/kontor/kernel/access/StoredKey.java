package kontor.kernel.access;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A key that {@code kontor keys} has created. The secret itself is never stored.
 *
 * @param secrets the current secret last; none after a revocation
 * @param expiresAt the time of expiry; null for never
 * @param changes the first and the latest changes, oldest first
 * @param claims the values with which policies compare rows
 */
public record StoredKey(
        String name,
        List<String> roles,
        List<Secret> secrets,
        @Nullable Instant expiresAt,
        List<Change> changes,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, List<String>> claims) {
    private static final int MAX_CHANGES = 10;

    public StoredKey {
        // The JSON omits an empty map.
        claims = claims == null ? Map.of() : claims;
    }

    /** A key without claims. */
    public StoredKey(
            String name, List<String> roles, List<Secret> secrets, @Nullable Instant expiresAt, List<Change> changes) {
        this(name, roles, secrets, expiresAt, changes, Map.of());
    }

    /**
     * One secret of a key.
     *
     * @param hash its SHA-256, hexadecimal
     * @param until the end of its grace period after a rotation, null for the current one
     */
    public record Secret(String hash, @Nullable Instant until) {}

    /**
     * An entry of a key's history.
     *
     * @param operation {@code add}, {@code rotate} or {@code revoke}
     * @param by the caller; null if unknown
     */
    public record Change(String operation, @Nullable String by, Instant at) {}

    /** {@code active}, {@code expired} or {@code revoked}. */
    public String state(Instant now) {
        return secrets.isEmpty() ? "revoked" : isActive(now) ? "active" : "expired";
    }

    public boolean isActive(Instant now) {
        return !secrets.isEmpty() && (expiresAt == null || now.isBefore(expiresAt));
    }

    StoredKey with(List<Secret> next, Change change) {
        return new StoredKey(name, roles, next, expiresAt, changesWith(change), claims);
    }

    List<Change> changesWith(Change change) {
        var all = new ArrayList<>(changes);
        all.add(change);
        if (all.size() > MAX_CHANGES) {
            all.remove(1);
        }
        return List.copyOf(all);
    }
}
