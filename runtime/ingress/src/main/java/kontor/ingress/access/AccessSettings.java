package kontor.ingress.access;

import kontor.kernel.access.Roles;
import org.jspecify.annotations.Nullable;

/**
 * Roles, and how callers get them besides keys.
 *
 * @param jwtRolesClaim the claim of a JSON Web Token that lists its roles; null where tokens count at {@code /api} only
 * @param oidc the identity provider for the console, null for none
 */
public record AccessSettings(
        Roles roles,
        @Nullable String jwtRolesClaim,
        @Nullable OidcSettings oidc) {
    /** The built-in roles, for keys only. */
    public static final AccessSettings USUAL = new AccessSettings(Roles.USUAL, null, null);

    /** Whether an identity provider lets callers in, so that the node is closed without any key. */
    public boolean hasProvider() {
        return jwtRolesClaim != null || oidc != null;
    }
}
