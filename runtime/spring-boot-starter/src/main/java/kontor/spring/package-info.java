/**
 * Provides a {@link kontor.client.KontorClient} as a Spring bean. Applications use its properties, and none of its classes. Begin with
 * {@link kontor.spring.KontorAutoConfiguration}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.spring;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
