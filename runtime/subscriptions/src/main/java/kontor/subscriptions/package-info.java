/**
 * Subscription billing, as a library on the public SDK. Begin with {@link kontor.subscriptions.Subscriptions}.
 *
 * <p>An operation changes the account's one row in a transaction, and leaves what must follow in that row. {@code Worker} then creates the invoices and
 * sends the events. All arithmetic is in the package {@code ledger}.
 */
@PublicApi
@NullMarked
@Vocabulary
@KontorEdition(2)
package kontor.subscriptions;

import kontor.sdk.KontorEdition;
import kontor.sdk.Vocabulary;
import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
