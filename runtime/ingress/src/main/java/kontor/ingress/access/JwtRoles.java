package kontor.ingress.access;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kontor.kernel.access.Roles;
import org.jspecify.annotations.Nullable;

/**
 * Accepts JSON Web Tokens with a roles claim as credentials for the node's own API. A verification is cached for a
 * minute.
 */
final class JwtRoles {
    private static final Duration CACHE_TTL = Duration.ofMinutes(1);
    private static final int MAX_CACHED = 10_000;

    private final JwtVerifier verifier;
    private final String claim;
    private final Roles roles;
    private final InstantSource clock;
    private final Map<String, Verification> byHash = new ConcurrentHashMap<>();

    private record Verification(Principal principal, Instant until) {}

    JwtRoles(JwtVerifier verifier, String claim, Roles roles, InstantSource clock) {
        this.verifier = verifier;
        this.claim = claim;
        this.roles = roles;
        this.clock = clock;
    }

    /** Returns the token's subject with its roles; null if the token is invalid or lacks the claim. */
    @Nullable
    Principal principal(String token) {
        var hash = Keys.hash(token);
        var now = clock.instant();
        var known = byHash.get(hash);
        if (known != null && now.isBefore(known.until())) {
            return known.principal();
        }
        var verified = verifier.claims(token);
        var name = verified == null ? null : verifier.account(verified);
        if (verified == null || name == null) {
            return null;
        }
        var claims = new JwtClaims(verified.getClaims());
        if (!claims.has(claim) || !JwtClaims.isName(name)) {
            return null;
        }
        var expires = verified.getExpirationTime().toInstant();
        // The prefix keeps a token from passing for a key in histories, and from sharing its idempotency keys.
        var principal = new Principal("jwt:" + name, Principal.Kind.JWT, roles.known(claims.words(claim)), expires);
        if (byHash.size() >= MAX_CACHED) {
            byHash.clear();
        }
        var later = now.plus(CACHE_TTL);
        byHash.put(hash, new Verification(principal, expires.isBefore(later) ? expires : later));
        return principal;
    }
}
