package kontor.subscriptions.ledger;

import java.time.Instant;
import java.util.List;
import kontor.subscriptions.SubscriptionAccount.Changed;
import org.jspecify.annotations.Nullable;

/**
 * The library's own part of a subscription's row.
 *
 * @param asOf the time up to which it has been brought
 * @param events those that have yet to be sent
 * @param charges the invoices that have yet to be charged again
 * @param wakeAt the time for which a message has been sent
 */
public record Ledger(
        Instant asOf,
        Service.State service,
        Invoices.State invoices,
        Arrears arrears,
        List<Changed> events,
        List<String> charges,
        @Nullable Instant wakeAt) {
    public static Ledger begun(Instant now) {
        return new Ledger(now, Service.State.NONE, Invoices.State.NONE, Arrears.NONE, List.of(), List.of(), null);
    }
}
