package kontor.kernel.builtin;

import static kontor.sdk.Do.days;
import static kontor.sdk.Do.send;
import static kontor.sdk.Do.sleep;

import kontor.sdk.builtin.$;
import kontor.sdk.builtin.CheckoutLink.Advance;
import kontor.sdk.builtin.CheckoutLink.Reason;
import kontor.sdk.builtin.Payment;
import kontor.sdk.builtin.Refund;

/** Tells a rule that does not collect a payment how far it has come. */
final class PaymentProgress {
    private static final int DAYS = 90;

    private PaymentProgress() {}

    /** Lets its checkout link find that it has been paid, or stop asking for what is not owed. */
    static Payment current(Payment payment) {
        return payment.link() == null || payment.status() == Payment.Status.SUCCEEDED
                ? payment
                : send($.CheckoutLink.advance, Advance.of(payment.id(), Reason.LOOK))
                        .payment();
    }

    /** Also waits while money is on its way through its link. */
    static Payment decided(Payment payment) {
        var seen = current(payment);
        for (int day = 0;
                day < DAYS && seen.link() != null && seen.status() == Payment.Status.DUE && mayBeTaken(seen);
                day++) {
            sleep(days(1));
            seen = current(seen);
        }
        return seen;
    }

    /** Whether a refund has succeeded, is pending at the provider, or is in flight. */
    static boolean mayBeGiven(Refund refund) {
        return refund.status() == Refund.Status.SUCCEEDED
                || (refund.status() == Refund.Status.DUE && (refund.reference() != null || refund.error() == null));
    }

    /** Whether a payment has succeeded, is pending at the provider, or is in flight. */
    static boolean mayBeTaken(Payment payment) {
        return payment.status() == Payment.Status.SUCCEEDED
                || (payment.status() == Payment.Status.DUE && (payment.intent() != null || payment.error() == null));
    }
}
