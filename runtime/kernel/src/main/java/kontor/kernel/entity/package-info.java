/**
 * Event-sourced entities as pure functions: deciding and applying commands, triggers, unique values, and the hash chain
 * of a history. Begin with {@link kontor.kernel.entity.EntityMachine}.
 */
@PublicApi
@NullMarked
package kontor.kernel.entity;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
