/**
 * Authentication: stored and configured keys, JSON Web Tokens, and sign-in with OpenID Connect. Begin with
 * {@link kontor.ingress.access.Authenticator}.
 */
@NullMarked
package kontor.ingress.access;

import org.jspecify.annotations.NullMarked;
