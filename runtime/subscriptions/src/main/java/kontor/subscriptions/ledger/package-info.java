/**
 * The stored state of a subscription, and the pure functions that change it. Begin with {@link kontor.subscriptions.ledger.Book}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.subscriptions.ledger;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
