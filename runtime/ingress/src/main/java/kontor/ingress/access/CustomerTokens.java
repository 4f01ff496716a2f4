package kontor.ingress.access;

import java.time.InstantSource;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import kontor.ingress.access.AccessSettings.Issuer;
import kontor.kernel.policy.Policies;
import org.jspecify.annotations.Nullable;

/** Recognizes customers by the tokens of {@code http.issuers}, and keeps the callers of other providers from passing for them. */
final class CustomerTokens {
    private static final String SUB = "sub";

    private final Map<Issuer, VerifiedTokens> issuers = new LinkedHashMap<>();
    private final Keys keys;

    CustomerTokens(List<Issuer> configured, Keys keys, InstantSource clock) {
        this.keys = keys;
        for (var issuer : configured) {
            issuers.put(issuer, new VerifiedTokens(new JwtVerifier(issuer.tokens(), clock), clock));
        }
    }

    boolean isEmpty() {
        return issuers.isEmpty();
    }

    /**
     * Returns the holder of a token with those of its claims that are wanted, or null if no issuer has signed it. Refused with KON-1203 if
     * another node has meanwhile given its issuer's prefix to other customers.
     */
    @Nullable
    Principal holder(String text, Collection<String> wanted) {
        for (var entry : issuers.entrySet()) {
            var issuer = entry.getKey();
            var token = entry.getValue().verify(text);
            if (token != null) {
                return new Principal(
                        "customer:" + issuer.name() + ":" + token.account(),
                        Principal.Kind.CUSTOMER,
                        List.of(issuer.role()),
                        token.expiresAt(),
                        withSub(token.claims().forPolicies(wanted), values -> prefixed(issuer, values)));
            }
        }
        return null;
    }

    /** Returns the roles whose policies tie {@code sub} to a field that holds the {@code sub} of customers. */
    Set<String> rolesAmongCustomers(Policies policies) {
        return policies.rolesSharing(
                SUB, issuers.keySet().stream().map(Issuer::role).toList());
    }

    /** Returns a caller of {@code http.jwt} or {@code http.oidc}. In one of these roles, its {@code sub} counts only as a customer's. */
    Principal keptApart(Principal caller, String provider, Set<String> rolesAmongCustomers) {
        if (Collections.disjoint(caller.roles(), rolesAmongCustomers)) {
            return caller;
        }
        var same = issuers.keySet().stream()
                .filter(issuer ->
                        List.of(issuer.tokens().issuer(), issuer.accounts()).contains(provider))
                .findFirst();
        var claims = withSub(
                caller.claims(),
                values -> same.map(issuer -> prefixed(issuer, values)).orElse(List.of()));
        return new Principal(caller.name(), caller.kind(), caller.roles(), caller.expiresAt(), claims);
    }

    private static Map<String, List<String>> withSub(
            Map<String, List<String>> claims, UnaryOperator<List<String>> change) {
        var changed = new TreeMap<>(claims);
        changed.computeIfPresent(SUB, (_, values) -> change.apply(values));
        return changed;
    }

    // The prefix is recorded at its first use, so that a mistyped issuer, which has no valid token, takes none.
    private List<String> prefixed(Issuer issuer, List<String> values) {
        if (!issuer.accounts().equals(keys.ring().issuers().get(issuer.subPrefix()))) {
            var _ = keys.change(ring -> SubPrefixes.claim(issuer, ring));
        }
        // An empty sub must stay without rows, and some issuers let people choose one that begins with another issuer's
        // prefix.
        return values.stream()
                .filter(value -> !value.isEmpty() && !passesForAnother(issuer, value))
                .map(issuer.subPrefix()::concat)
                .toList();
    }

    private boolean passesForAnother(Issuer issuer, String sub) {
        var beginning = SubPrefixes.beginning(sub);
        if (!issuer.subPrefix().isEmpty() || beginning.isEmpty()) {
            return false;
        }
        var configured = List.copyOf(issuers.keySet());
        if (!SubPrefixes.hasLookalikes(keys.ring()) && !SubPrefixes.isTaken(beginning, configured, keys.ring())) {
            var _ = keys.change(ring -> SubPrefixes.withLookalikes(issuer, configured, ring));
        }
        // The change may have read a prefix that another node has just recorded.
        return SubPrefixes.isTaken(beginning, configured, keys.ring());
    }
}
