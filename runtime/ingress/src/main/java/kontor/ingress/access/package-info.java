/**
 * Authentication: stored and configured keys, JSON Web Tokens, and sign-in with OpenID Connect. Begin with
 * {@link kontor.ingress.access.Authenticator}.
 *
 * <p>Nimbus JOSE verifies the tokens. Nimbus's OpenID Connect SDK (11.39; five jars, 1.1 MB) is not used: it could
 * replace only the 55 of the flow's 500 lines that build two requests, and needs about half as many for its own types.
 * Its check of ID tokens reads the system's clock, and its parsers refuse providers that work here, for a missing
 * {@code subject_types_supported} or {@code token_type}. The rest are bounded calls, the vendors' claims and the causes
 * of refusals. {@code CertifiedProviderTest} holds the flow to the standard.
 */
@PublicApi
@NullMarked
package kontor.ingress.access;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
