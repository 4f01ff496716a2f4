package kontor.kernel.builtin;

import static kontor.kernel.builtin.BuiltInVersion.BALANCES;
import static kontor.sdk.Do.api;
import static kontor.sdk.Do.db;

import java.util.Optional;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.StripeCustomer;
import kontor.sdk.spi.Run;

/** Says whom Stripe is to charge for an account. */
final class Payers {
    private Payers() {}

    /** Returns what the account has named, or else the account itself, which Stripe is then searched for. */
    static StripeCustomer of(String account) {
        return named(account).orElseGet(() -> new StripeCustomer(account, account, null));
    }

    private static Optional<StripeCustomer> named(String account) {
        return Run.current().declares($.StripeCustomer) && BALANCES.applies()
                ? db.find($.StripeCustomer, account)
                : Optional.empty();
    }

    static boolean canPay(String account) {
        var payer = of(account);
        return payer.paymentMethod() != null || api.stripe.hasPaymentMethod(payer.customer());
    }

    /** Lets the default payment method count, because the customer has just chosen it. */
    static void useDefault(String account) {
        if (named(account).map(StripeCustomer::paymentMethod).isPresent()) {
            db.update($.StripeCustomer, account, $.StripeCustomer.paymentMethod.clear());
        }
    }
}
