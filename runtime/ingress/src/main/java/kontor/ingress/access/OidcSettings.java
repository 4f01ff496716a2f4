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
    private static final char STAMP = '.';
    private static final int STAMP_DIGITS = 12;

    /**
     * The claims that hold a person's name, roles and groups; empty for one that is not read.
     *
     * @param isNameTrusted whether only the provider's administrators can set the name
     */
    public record Claims(String name, String roles, String groups, boolean isNameTrusted) {
        /** Claims whose name counts only where the provider vouches for it. */
        public Claims(String name, String roles, String groups) {
            this(name, roles, groups, false);
        }
    }

    /** Returns the end of a session's token, which ties it to the settings that have said who its holder is. */
    String stamp() {
        var settings = List.of(issuer, clientId, claims.name(), claims.isNameTrusted());
        return STAMP + Keys.hash(settings.toString()).substring(0, STAMP_DIGITS);
    }

    /** Whether a session with this token still counts. One without a stamp is from a version that trusted any name claim. */
    boolean honours(String token) {
        return token.indexOf(STAMP) < 0
                ? claims.isNameTrusted() || Identity.isVouchable(claims.name())
                : token.endsWith(stamp());
    }

    @Override
    public String toString() {
        return "OidcSettings[issuer=" + issuer + ", clientId=" + clientId + "]";
    }
}
