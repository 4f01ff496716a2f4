package kontor.ingress.access;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An authenticated caller.
 *
 * @param name the name in histories ({@code by}); null on an open node
 * @param expiresAt the expiry of its credential; null if it has none
 */
public record Principal(
        @Nullable String name,
        Kind kind,
        List<String> roles,
        @Nullable Instant expiresAt) {
    private static final List<String> ADMIN = List.of("admin");

    /** Any caller of an open node. */
    public static final Principal LOCAL = new Principal(null, Kind.LOCAL, ADMIN, null);

    /** The kinds of credential. */
    public enum Kind {
        LOCAL,
        CONFIGURED,
        KEY,
        JWT,
        PERSON
    }

    /** The holder of a key from the configuration. */
    public static Principal configured(String name) {
        return new Principal(name, Kind.CONFIGURED, ADMIN, null);
    }

    public boolean isValidAt(Instant now) {
        return expiresAt == null || now.isBefore(expiresAt);
    }
}
