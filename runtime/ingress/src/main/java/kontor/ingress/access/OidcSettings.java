package kontor.ingress.access;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The OpenID Connect provider at which people sign in to the console.
 *
 * @param clientSecret null for a public client
 * @param redirectUrl the console's address as it is registered at the provider; null for an address of the browser's
 *     own machine
 * @param session the lifetime of a session
 */
public record OidcSettings(
        URI issuer,
        String clientId,
        @Nullable String clientSecret,
        @Nullable URI redirectUrl,
        List<String> scopes,
        Claims claims,
        Duration session) {
    /** The claims that hold a person's name, roles and groups; empty for one that is not read. */
    public record Claims(String name, String roles, String groups) {}

    @Override
    public String toString() {
        return "OidcSettings[issuer=" + issuer + ", clientId=" + clientId + "]";
    }
}
