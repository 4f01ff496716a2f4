/**
 * The routes by which messages enter and leave a node: {@code /events} with its stream, {@code /api}, {@code /webhooks}
 * and {@code /subscriptions}. Begin with {@link kontor.ingress.routes.messages.EventsRoutes}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.ingress.routes.messages;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
