package kontor.ingress.access;

import java.time.InstantSource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kontor.ingress.access.AccessSettings.Issuer;
import org.jspecify.annotations.Nullable;

/** Recognizes customers by the tokens of {@code http.issuers}. */
final class CustomerTokens {
    private static final String SUB = "sub";

    private final Map<Issuer, VerifiedTokens> issuers = new LinkedHashMap<>();

    CustomerTokens(List<Issuer> configured, InstantSource clock) {
        for (var issuer : configured) {
            issuers.put(issuer, new VerifiedTokens(new JwtVerifier(issuer.tokens(), clock), clock));
        }
    }

    boolean isEmpty() {
        return issuers.isEmpty();
    }

    /** Returns the holder of a token with those of its claims that are wanted, or null if no issuer has signed it. */
    @Nullable
    Principal holder(String text, Collection<String> wanted) {
        for (var entry : issuers.entrySet()) {
            var issuer = entry.getKey();
            var token = entry.getValue().verify(text);
            if (token != null) {
                var claims = new TreeMap<>(token.claims().forPolicies(wanted));
                claims.computeIfPresent(SUB, (_, values) -> prefixed(issuer, values));
                return new Principal(
                        "customer:" + issuer.name() + ":" + token.account(),
                        Principal.Kind.CUSTOMER,
                        List.of(issuer.role()),
                        token.expiresAt(),
                        claims);
            }
        }
        return null;
    }

    // An empty sub must stay without rows, and some issuers let people choose a sub that begins with another issuer's
    // prefix.
    private List<String> prefixed(Issuer issuer, List<String> values) {
        return values.stream()
                .filter(value -> !value.isEmpty())
                .map(issuer.subPrefix()::concat)
                .filter(value -> issuers.keySet().stream()
                        .map(Issuer::subPrefix)
                        .noneMatch(other -> other.length() > issuer.subPrefix().length() && value.startsWith(other)))
                .toList();
    }
}
