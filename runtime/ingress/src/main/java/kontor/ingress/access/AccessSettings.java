package kontor.ingress.access;

import kontor.kernel.access.Roles;
import org.jspecify.annotations.Nullable;

/**
 * The roles, and the identity providers that assign them.
 *
 * @param jwtRolesClaim the claim of a JSON Web Token that lists its roles; null if tokens are valid only at
 *     {@code /api}
 * @param oidc the identity provider for the console; null for none
 */
public record AccessSettings(
        Roles roles,
        @Nullable String jwtRolesClaim,
        @Nullable OidcSettings oidc) {
    /** The built-in roles, for keys only. */
    public static final AccessSettings USUAL = new AccessSettings(Roles.USUAL, null, null);

    /** Whether an identity provider is configured, which closes the node even if it has no key. */
    public boolean hasProvider() {
        return jwtRolesClaim != null || oidc != null;
    }
}
