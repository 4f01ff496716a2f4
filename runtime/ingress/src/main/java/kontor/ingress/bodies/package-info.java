/**
 * The bodies of the API as records, from which both the JSON and the OpenAPI schemas are derived. A record that only one
 * class of routes uses is declared there. Begin with {@link kontor.ingress.bodies.Schema}.
 */
@NullMarked
package kontor.ingress.bodies;

import org.jspecify.annotations.NullMarked;
