/**
 * The OpenAPI document, which is generated from the routes and the business's nouns and verbs. Begin with
 * {@link kontor.ingress.openapi.OpenApi}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.ingress.openapi;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
