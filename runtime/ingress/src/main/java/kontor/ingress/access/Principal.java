package kontor.ingress.access;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * An authenticated caller.
 *
 * @param name the name in histories ({@code by}); null on an open node
 * @param expiresAt the expiry of its credential; null if it has none
 * @param claims the values with which policies compare rows
 */
public record Principal(
        @Nullable String name,
        Kind kind,
        List<String> roles,
        @Nullable Instant expiresAt,
        Map<String, List<String>> claims) {
    private static final List<String> ADMIN = List.of("admin");

    /** Any caller of an open node. */
    public static final Principal LOCAL = new Principal(null, Kind.LOCAL, ADMIN, null);

    /** A caller of a closed node without a credential. */
    public static final Principal ANONYMOUS = new Principal(null, Kind.ANONYMOUS, List.of(), null);

    /** The kinds of credential. */
    public enum Kind {
        LOCAL,
        CONFIGURED,
        KEY,
        JWT,
        PERSON,
        CUSTOMER,
        ANONYMOUS
    }

    /** A caller without claims. */
    public Principal(@Nullable String name, Kind kind, List<String> roles, @Nullable Instant expiresAt) {
        this(name, kind, roles, expiresAt, Map.of());
    }

    /** Returns the refusal (KON-1401) of a request that needs a credential and has none. */
    public static KontorException missingCredential() {
        return new KontorException(Code.NOT_AUTHENTICATED, "a key is needed; send Authorization: Bearer <key>");
    }

    /** The holder of a key from the configuration. */
    public static Principal configured(String name) {
        return new Principal(name, Kind.CONFIGURED, ADMIN, null);
    }

    public boolean isValidAt(Instant now) {
        return expiresAt == null || now.isBefore(expiresAt);
    }
}
