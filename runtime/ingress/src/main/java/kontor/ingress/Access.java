package kontor.ingress;

import io.helidon.http.HeaderNames;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import kontor.ingress.access.Keys;
import kontor.ingress.access.Principal;
import kontor.kernel.access.KeyRingStore;
import kontor.kernel.access.Policy;
import kontor.kernel.access.Rights;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Authenticates the caller of a request, by a stored key, a session, a configured key or a JSON Web Token, and finds its rights. */
final class Access {
    private static final Logger LOG = LoggerFactory.getLogger(Access.class);
    private static final String BEARER = "bearer ";

    private final IngressSettings settings;
    private final Map<Principal, byte[]> configured = new HashMap<>();
    private final Keys keys;
    private final @Nullable JwtRoles jwts;
    private volatile Function<List<String>, Rights> policy = _ -> Rights.NONE;

    /** With configured keys only. */
    Access(IngressSettings settings) {
        this(settings, new Keys(KeyRingStore.NONE, InstantSource.system()), null, InstantSource.system());
    }

    Access(IngressSettings settings, Keys keys, @Nullable Jwts jwts, InstantSource clock) {
        this.settings = settings;
        this.keys = keys;
        var claim = settings.access().jwtRolesClaim();
        this.jwts = jwts == null || claim == null
                ? null
                : new JwtRoles(jwts, claim, settings.access().roles(), clock);
        settings.keys()
                .forEach((name, key) ->
                        configured.put(Principal.configured(name), key.getBytes(StandardCharsets.UTF_8)));
    }

    /** Resolves roles against another release from now on, and returns its policy. */
    Policy serve(Deployed deployed) {
        var roles = settings.access().roles();
        var next = new Policy(roles, deployed.model(), deployed.does());
        for (var role : roles.configured()) {
            for (var permission : role.permissions()) {
                var unknown = next.unknownTarget(permission);
                if (unknown != null) {
                    LOG.warn("{} of the role {} allows nothing: {}", permission, role.name(), unknown);
                }
            }
        }
        policy = next::rights;
        return next;
    }

    Keys keys() {
        return keys;
    }

    /** Whether a caller on this machine needs no credential. */
    boolean open() {
        return settings.open() && !keys.ring().closed();
    }

    /** Notes the caller and its rights in a call; refused with KON-1401. */
    void identify(Call call, boolean open) {
        var principal = principal(token(call), open);
        var all = principal.kind() == Principal.Kind.LOCAL || principal.kind() == Principal.Kind.CONFIGURED;
        call.caller(principal, all ? Rights.ALL : policy.apply(principal.roles()));
    }

    /** Whether the credential of a call that began earlier is still valid. */
    boolean isStillValid(Call call) {
        try {
            principal(token(call), open());
            return true;
        } catch (KontorException e) {
            return false;
        }
    }

    /** The bearer token, null where there is none. */
    static @Nullable String token(Call call) {
        var given = call.header(HeaderNames.AUTHORIZATION);
        return given != null && given.regionMatches(true, 0, BEARER, 0, BEARER.length())
                ? given.substring(BEARER.length()).strip()
                : null;
    }

    // An open node holds a stored key to its roles, so that roles can be tried out. It ignores any other token.
    private Principal principal(@Nullable String token, boolean open) {
        var stored = token != null && token.startsWith(Keys.PREFIX);
        if (open && !stored) {
            return Principal.LOCAL;
        }
        if (token == null) {
            throw new KontorException("KON-1401", "a key is needed; send Authorization: Bearer <key>");
        }
        var found = configured(token);
        if (found == null && stored) {
            found = storedHolder(token);
        } else if (found == null && jwts != null) {
            found = jwts.principal(token);
        }
        if (found == null) {
            throw new KontorException(
                    "KON-1401",
                    stored
                            ? "the key or session is unknown, revoked or expired; ask an administrator for a key, or sign in again"
                            : "the key is not one of this node's (./kontor keys, KONTOR_HTTP_KEYS or http.keys-file)"
                                    + (jwts == null ? "" : ", and no valid JSON Web Token with roles"));
        }
        return found;
    }

    // Sessions end with the configuration of their provider.
    private @Nullable Principal storedHolder(String token) {
        var holder = keys.holder(token);
        var orphaned = holder != null
                && holder.kind() == Principal.Kind.PERSON
                && settings.access().oidc() == null;
        return orphaned ? null : holder;
    }

    private @Nullable Principal configured(String token) {
        var given = token.getBytes(StandardCharsets.UTF_8);
        Principal found = null;
        // Every key is compared, in constant time, so that the time tells nothing about any of them.
        for (var entry : configured.entrySet()) {
            if (MessageDigest.isEqual(entry.getValue(), given)) {
                found = entry.getKey();
            }
        }
        return found;
    }
}
