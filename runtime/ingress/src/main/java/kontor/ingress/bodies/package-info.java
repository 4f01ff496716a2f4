/**
 * The bodies of the API as records, from which both the JSON and the OpenAPI schemas are derived. A record that only one
 * class of routes uses is declared there. Begin with {@link kontor.ingress.bodies.Schema}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.ingress.bodies;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
