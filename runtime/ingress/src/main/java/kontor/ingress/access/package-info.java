/** The stored keys of a running node, and the settings of roles and sign-in. Begin with {@link kontor.ingress.access.Keys}. */
@NullMarked
package kontor.ingress.access;

import org.jspecify.annotations.NullMarked;
