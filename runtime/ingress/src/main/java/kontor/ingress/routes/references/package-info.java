/** Reads that follow references: expansions and conditions. Begin with {@link ReferenceField}. */
@ApiStatus.Internal
@NullMarked
package kontor.ingress.routes.references;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
